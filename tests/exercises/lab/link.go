package lab

import (
	"context"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/internal/failedtest"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/web/link"
)

// addFinding gives a result the points of a finding, and its run if it has one.
func (res *Result) addFinding(f *Finding) {
	res.Points = f.Points
	res.Seed = 0
	if f.Scenario == nil {
		return
	}
	res.Seed = f.Scenario.Config.Seed
	var text strings.Builder
	if _, err := f.Scenario.WriteTo(&text); err != nil {
		return
	}
	res.Scenario = text.String()
	res.At = f.At
	at, _ := time.ParseDuration(f.At) // a finding without a time opens at the start
	res.Link = failure.Link(link.Start{Scenario: res.Scenario, At: at})
}

// addRun gives a result its report, and the scenario and the link that open at the failure. code is that of the
// student's program.
func (f *failedTest) addRun(res *Result, code cluster.Code) {
	var text strings.Builder
	if _, err := f.scenario.WriteTo(&text); err != nil {
		return
	}
	d := f.describe()
	res.report = f.runReport(res, d)

	shown := failedtest.Failure{Test: res.Name, Message: d.text, Advice: d.hint, Server: d.place.Server, Index: d.place.Index}
	session, violation, err := f.replay(code)
	if err != nil {
		return
	}
	shown.At = session.Now()
	shown.Events = session.Events()
	shown.Violation = violation
	shown.State = "unknown"
	_ = guarded(f.run, func(*Run) error { // a student's machines may report an impossible state
		var view cluster.View
		session.View(&view)
		shown.State = failedtest.StateOf(&view)
		return nil
	})

	at := shown.At.Duration()
	res.Scenario = shown.Annotate(text.String())
	res.At = strings.Replace(at.String(), "µ", "u", 1)
	res.Violation = violation
	res.Link = failure.Link(link.Start{Scenario: res.Scenario, At: at, Events: uint64(shown.Events), Digest: failure.Digest(session)})
	if violation > 0 {
		res.Pictures, _ = failure.Draw(context.Background(), code, f.scenario, violation, at) // the result is complete without them
	}
}

// replay repeats the scenario as the student's program does, and stops at the failure. It also returns the number
// of the violation, or 0 if that program finds none.
func (f *failedTest) replay(code cluster.Code) (s *cluster.Session, violation int, err error) {
	options := cluster.Options{Trace: -1, Memory: -1}
	until := netsim.Time(f.at)
	if f.violation != nil {
		if s, err = cluster.Open(code, f.scenario, options); err != nil {
			return nil, 0, err
		}
		end := netsim.Time(f.scenario.Config.For)
		for ended := false; !ended; {
			ended = s.AdvanceTo(end) // it stops after each violation
			if n := f.numberIn(s.Judge().Violations()); n > 0 {
				return s, n, nil
			}
		}
		// The checkers find some violations only at the end. That changes the digest, so s cannot be the result.
		if violation = f.numberIn(s.Final().Violations); violation > 0 {
			until = end
		}
	}

	if s, err = cluster.Open(code, f.scenario, options); err != nil {
		return nil, 0, err
	}
	for !s.AdvanceTo(until) {
	}
	return s, violation, nil
}

// numberIn returns the position of the failure's violation in a list, from 1, or 0.
func (f *failedTest) numberIn(list []check.Violation) int {
	return slices.IndexFunc(list, func(v check.Violation) bool { return v.Property == f.violation.Property }) + 1
}
