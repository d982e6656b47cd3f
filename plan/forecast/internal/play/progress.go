package play

// progress counts the pods of a batch or a drain that have been simulated. It goes through them in
// parts, one for each scene.
type progress struct {
	tell                func(done, total int) // may be nil
	total, before, part int
}

func (p *progress) begin(total int) { p.total, p.before, p.part = total, 0, 0 }

func (p *progress) next(part int) { p.before, p.part = p.before+p.part, part }

// reach says how many pods the scene has created. A pod that fails may be created again and again.
func (p *progress) reach(created int) {
	if p.tell != nil {
		p.tell(p.before+min(created, p.part), p.total)
	}
}

// podsOf returns about how many pods a rollout of the members creates.
func podsOf(members []*member) (count int) {
	for _, m := range members {
		count += max(m.Replicas(), len(m.Pods()))
	}
	return count
}
