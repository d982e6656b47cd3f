package cronjob

import (
	"cmp"
	"time"

	"github.com/kubeplan/kubeplan/plan"
)

// Schedule says at which times a CronJob is due. [ParseSchedule] returns a Schedule in UTC, and
// [Schedule.In] moves the Schedule to another time zone. The zero Schedule is never due.
type Schedule struct {
	// Bit n stands for the value n, and Sunday is 0. See also anyValue.
	minutes, hours, days, months, weekdays uint64
	// every is the interval of "@every" in seconds. It is 0 for all other schedules.
	every int64

	zone           *time.Location
	daylightSaving DaylightSaving
}

// DaylightSaving says when a CronJob is due on the days when daylight saving time begins or ends.
type DaylightSaving string

const (
	// EveryMatch is the rule of Kubernetes: a CronJob is due whenever the clock shows a time of the
	// schedule. If the clock skips 2:30, the run of 2:30 is skipped. If the clock shows 2:30 twice,
	// the run starts twice.
	EveryMatch DaylightSaving = ""
	// OncePerSlot makes a CronJob due exactly once for each time of the schedule, as calendars do
	// (RFC 5545). If the clock skips from 2:00 to 3:00, the run of 2:30 is due at 3:30. If the
	// clock shows 2:30 twice, the run is due the first time. If the schedule also has 3:30, only
	// one Job starts then.
	OncePerSlot DaylightSaving = "OncePerSlot"
)

// In returns the schedule in another time zone. A nil zone is UTC.
func (s Schedule) In(zone *time.Location, saving DaylightSaving) Schedule {
	s.zone, s.daylightSaving = zone, saving
	return s
}

// horizon is how far Next and Latest look. The rarest date is February 29, which occurs at least
// every 8 years.
const horizon = 9 * 366 * day

const day = 24 * time.Hour

// Next returns the first scheduled time after the given time, or zero if there is none. "@every"
// counts its interval from the given time.
func (s Schedule) Next(after time.Time) time.Time {
	from := after.Truncate(time.Second).Add(time.Second)
	if s.every > 0 {
		return time.Unix(after.Unix()+s.every, 0).In(s.location())
	}
	for end := from.Add(horizon); from.Before(end); {
		current, former := s.clocksAt(from)
		if next := plan.Earliest(s.first(current, from), s.first(former, from)); !next.IsZero() {
			return next
		}
		from = current.end
	}
	return time.Time{}
}

// Latest returns the last scheduled time in the interval (anchor, now], or zero if there is none.
// "@every" counts its intervals from the anchor.
func (s Schedule) Latest(anchor, now time.Time) time.Time {
	if s.every > 0 {
		elapsed := now.Unix() - anchor.Unix()
		if elapsed < s.every {
			return time.Time{}
		}
		return time.Unix(now.Unix()-elapsed%s.every, 0).In(s.location())
	}
	start := later(anchor, now.Add(-horizon))
	for until := now; until.After(start); {
		current, former := s.clocksAt(until)
		if last := later(s.last(current, until), s.last(former, until)); last.After(start) {
			return last
		}
		until = former.start.Add(-1)
	}
	return time.Time{}
}

// A time zone may change its UTC offset a few times a year. Between two changes, the offset is
// fixed. Next and Latest search these periods one after the other.
//
// clock is one such period with a fixed offset. It lasts from start until just before end.
type clock struct {
	offset     time.Duration
	start, end time.Time
}

// clocksAt returns the clock that the time zone shows at a time, and the clock from before the last
// change of the offset. With EveryMatch, the period of the former clock is empty. With OncePerSlot,
// the former clock continues after the change, until it has shown the times that the change
// skipped.
//
// For example, in Berlin the clock goes from 02:00 to 03:00 in spring. With OncePerSlot the winter
// clock continues for an hour: it shows 02:30 when the summer clock shows 03:30, and a run at 02:30
// starts then. In autumn the clock goes from 03:00 back to 02:00. The winter clock counts only from
// 03:00 on, so a run at 02:30 does not start twice.
func (s Schedule) clocksAt(at time.Time) (current, former clock) {
	current = clockOf(at.In(s.location()))
	former = clockOf(current.start.Add(-1))
	former.start, former.end = current.start, current.start
	if s.daylightSaving == OncePerSlot {
		forward := current.offset - former.offset
		former.end = former.end.Add(max(forward, 0))
		// If the clock was set back, skip the times that it shows for the second time.
		current.start = current.start.Add(max(-forward, 0))
	}
	return current, former
}

// clockOf returns the clock that the time zone of a time shows at that time.
func clockOf(at time.Time) clock {
	_, seconds := at.Zone()
	start, end := at.ZoneBounds()
	if !end.IsZero() && !end.After(at) { // ZoneBounds can be a day short in leap years
		end = at.Add(time.Hour)
	}
	return clock{
		offset: time.Duration(seconds) * time.Second,
		start:  later(start, at.Add(-horizon)),
		end:    plan.Earliest(end, at.Add(horizon)),
	}
}

// first returns the first time, not before from, at which the clock shows a time of the schedule.
func (s Schedule) first(c clock, from time.Time) time.Time {
	shown := later(from, c.start).UTC().Add(c.offset + time.Minute - 1).Truncate(time.Minute)
	for shown.Before(c.end.Add(c.offset)) {
		unit := s.mismatch(shown)
		if unit == 0 {
			return shown.Add(-c.offset).In(s.location())
		}
		if unit == time.Minute {
			shown = s.skipMinutes(shown, 1)
		} else {
			shown = shown.Truncate(unit).Add(unit)
		}
	}
	return time.Time{}
}

// last returns the last time, not after until, at which the clock shows a time of the schedule.
func (s Schedule) last(c clock, until time.Time) time.Time {
	shown := plan.Earliest(until, c.end.Add(-1)).UTC().Add(c.offset).Truncate(time.Minute)
	for !shown.Before(c.start.Add(c.offset)) {
		unit := s.mismatch(shown)
		if unit == 0 {
			return shown.Add(-c.offset).In(s.location())
		}
		if unit == time.Minute {
			shown = s.skipMinutes(shown, -1)
		} else {
			shown = shown.Truncate(unit).Add(-time.Minute)
		}
	}
	return time.Time{}
}

// skipMinutes moves forward (1) or backward (-1) to the nearest minute of the schedule, or until it
// leaves the hour. That is much faster than to ask mismatch for each minute.
func (s Schedule) skipMinutes(shown time.Time, direction int) time.Time {
	minute := shown.Minute()
	for 0 <= minute && minute < 60 && !contains(s.minutes, minute) {
		minute += direction
	}
	return shown.Add(time.Duration(minute-shown.Minute()) * time.Minute)
}

// mismatch returns the largest unit of the shown time that does not match the schedule: a day, an
// hour or a minute. It returns 0 if the time matches. The caller skips the rest of that unit. For
// example, "0 5 * * *" at 03:20 returns an hour, so first continues at 04:00.
func (s Schedule) mismatch(shown time.Time) time.Duration {
	isDay, isWeekday := contains(s.days, shown.Day()), contains(s.weekdays, int(shown.Weekday()))
	isDate := isDay && isWeekday
	if (s.days|s.weekdays)&anyValue == 0 { // if both are restricted, one of them is enough
		isDate = isDay || isWeekday
	}
	switch {
	case !isDate || !contains(s.months, int(shown.Month())):
		return day
	case !contains(s.hours, shown.Hour()):
		return time.Hour
	case !contains(s.minutes, shown.Minute()):
		return time.Minute
	}
	return 0
}

func contains(set uint64, value int) bool { return set>>value&1 == 1 }

func (s Schedule) location() *time.Location {
	return cmp.Or(s.zone, time.UTC)
}

func later(a, b time.Time) time.Time {
	if a.Before(b) {
		return b
	}
	return a
}
