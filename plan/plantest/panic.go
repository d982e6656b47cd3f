package plantest

import (
	"fmt"
	"runtime"
	"strings"
)

// catchPanic turns a panic of a planner or a rule into an error. So the panic is reported with the
// history that leads to it, like any other problem.
func catchPanic(run func() error) (err error) {
	defer func() {
		if value := recover(); value != nil {
			err = panicError(value)
		}
	}()
	return run()
}

// panicError has the innermost calls of a panic. Call it in the deferred function that recovers.
// The text has no addresses, because rapid takes a failure whose text changes for a flaky one.
func panicError(value any) error {
	const maxCalls = 8
	var calls []string
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers)])
	for more := true; more && len(calls) < maxCalls; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if strings.HasSuffix(frame.Function, "plantest.catchPanic") { // the rest differs in a replay
			break
		}
		if !strings.HasPrefix(frame.Function, "runtime.") {
			calls = append(calls, fmt.Sprintf("%s:%d", frame.File, frame.Line))
		}
	}
	return fmt.Errorf("panic: %v\n  at %s", value, strings.Join(calls, "\n  at "))
}

// try is happen, with a panic as the error.
func (e event) try() (next state, log []logged, err error) {
	err = catchPanic(func() (err error) {
		next, log, err = e.happen()
		return err
	})
	return next, log, err
}
