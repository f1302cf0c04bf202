package cluster

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// demoRun steers a session with ordinary actions, such as "timeout s2", and records them as the steps of a Demo. Notes
// between the actions explain them:
//
//	run.do("heal")
//	run.addToCaption("The network heals.")
//	run.endCaption("S2 times out.") // shows both sentences in one caption
type demoRun struct {
	session     *Session
	budget      *int // number of events left; several runs may share it
	steps       []script.Step
	nextCaption []string // sentences for the next caption

	// failed is set permanently when an action is refused or a required condition isn't met. Time then stands still, so
	// callers can carry on and check it once at the end.
	failed bool
}

// act performs an action, and adds it to the steps.
func (run *demoRun) act(a script.Action) {
	run.steps = append(run.steps, script.Step{At: run.session.Now(), Event: run.session.Events(), Action: a})
	if _, err := run.session.Act(a); err != nil {
		run.failed = true
	}
}

// do formats an action line, parses it and calls act.
func (run *demoRun) do(format string, args ...any) {
	a, err := script.ParseAction(fmt.Sprintf(format, args...))
	if err != nil {
		run.failed = true
		return
	}
	run.act(a)
}

func (run *demoRun) name(id raft.ID) string { return run.session.labels().Name(id) }

func (run *demoRun) names(ids []raft.ID) string { return run.session.labels().Names(ids) }

func (run *demoRun) addToCaption(format string, args ...any) {
	run.nextCaption = append(run.nextCaption, fmt.Sprintf(format, args...))
}

func (run *demoRun) captionSoFar() string { return strings.Join(run.nextCaption, " ") }

// endCaption adds a final sentence to those collected by addToCaption, and emits them as one note.
func (run *demoRun) endCaption(format string, args ...any) {
	run.addToCaption(format, args...)
	run.act(script.Note{Text: run.captionSoFar()})
	run.nextCaption = nil
}

// runUntil runs until holds returns true, for at most limit, and reports whether it did.
func (run *demoRun) runUntil(limit time.Duration, holds func() bool) bool {
	end := run.session.Now().Add(limit)
	for !holds() {
		if stepped := run.step(end); !stepped {
			return false
		}
	}
	return true
}

// step runs the next event. It returns false if the run has failed, or the time or event budget is used up.
func (run *demoRun) step(end netsim.Time) bool {
	if run.failed || *run.budget <= 0 {
		return false
	}
	if !run.session.step(end) {
		run.session.Wait(end)
		return false
	}
	*run.budget--
	return true
}

// runUntilOrFail is like runUntil, but sets failed if the condition isn't met.
func (run *demoRun) runUntilOrFail(limit time.Duration, holds func() bool) {
	if !run.runUntil(limit, holds) {
		run.failed = true
	}
}

func (run *demoRun) wait(length time.Duration) {
	run.runUntil(length, func() bool { return false })
}

// roundTrip returns the worst-case time for a request and its reply.
func (run *demoRun) roundTrip() time.Duration {
	return 2 * (run.session.sim.MaxLatency() + run.session.sim.MaxDisk())
}

func (run *demoRun) serversWhere(meets func(*server) bool) []raft.ID {
	return slices.DeleteFunc(run.session.servers.ids(), func(id raft.ID) bool { return !meets(run.session.servers.byID(id)) })
}

// applyVerb applies verb to the servers that satisfy meets. one and many are the caption's singular and plural format
// strings.
func (run *demoRun) applyVerb(verb, one, many string, meets func(*server) bool) {
	if ids := run.serversWhere(meets); len(ids) > 0 {
		run.do("%s %v", verb, script.Target{IDs: ids})
		run.addToCaption(words.ByCount(len(ids), one, many), run.names(ids))
	}
}

// connectOnly connects the servers in group and isolates all others.
func (run *demoRun) connectOnly(group []raft.ID) {
	var parts []string
	if len(group) > 0 {
		parts = append(parts, script.Target{IDs: group}.String())
	}
	for _, id := range run.serversWhere(func(s *server) bool { return !slices.Contains(group, s.id) }) {
		parts = append(parts, id.String())
	}
	if len(parts) > 1 {
		run.do("partition %s", strings.Join(parts, " | "))
	} else if len(run.session.Cuts()) > 0 {
		run.do("heal")
	}
}

// isReproducible reports whether replaying the recorded steps as a plan gives the same run.
func (run *demoRun) isReproducible(from *Session, faults []script.Step) bool {
	s := from.Checkpoint()
	s.plan.ahead, _ = Plan(run.steps, faults)
	for s.Events() < run.session.Events() && s.Step() {
	}
	return s.Digest() == run.session.Digest()
}

// demo returns the steps so far as a Demo, leaving out the session's first earlierStops stops.
func (run *demoRun) demo(title string, earlierStops int) *Demo {
	s := run.session
	sc := s.Scenario()
	length := s.Now().Duration()
	if sc.Config.Loss == 0 {
		sc.Config.For = length.Truncate(time.Millisecond) + time.Millisecond // end just after the last step
	} else {
		// Random loss ends at HealAt(For), which is at least For/2 here, so the loss lasts through every step.
		sc.Config.For = 2 * (length.Truncate(time.Second) + ProgressBound)
	}
	return &Demo{Title: title, Steps: run.steps, Stops: s.Stops()[earlierStops:], Scenario: sc, Digest: s.Digest()}
}
