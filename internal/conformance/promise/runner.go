package promise

import (
	"cmp"
	"slices"

	"raftarium/raft"
)

// combination plays one row of a table from the start, and reports whether the code got into the planned situation. It
// panics with a *Failure if a promise is broken. The runner may call it again at any time.
type combination func() (reached bool)

// runner plays a table's combinations on one implementation, and collects the result.
type runner struct {
	code       raft.Implementation
	hooks      Hooks
	stopsEarly bool // the first failure ends the table

	attempt attempt
	result  Result
	failed  combination // the one that gave result.Failure
}

// attempt is one execution of a combination. All its servers point to it.
type attempt struct {
	newMachine func() raft.Machine
	onStep     func(raft.ID) (done func())
	isReplay   bool   // the combination has failed before
	diary      *diary // nil unless the steps are recorded
	events     int    // given to any server so far

	// An event is optional if a run without it is legal too, such as a message, which the network could lose. optional
	// counts these events, and omitted lists the numbers of those to leave out, starting at 1.
	optional int
	omitted  []int
}

// omitsNext counts an optional event, and reports whether to leave it out.
func (a *attempt) omitsNext() bool {
	a.optional++
	return slices.Contains(a.omitted, a.optional)
}

// catch runs play, and returns the Failure that ends it, if any. Other panics propagate.
func catch(play func()) (f *Failure) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case *Failure:
			f = cause
		default:
			panic(cause)
		}
	}()
	play()
	return nil
}

// execute plays c once, with the options in a.
func (r *runner) execute(c combination, a attempt) (reached bool, f *Failure) {
	a.newMachine = r.code.New
	if a.isReplay && r.hooks.NewForReplay != nil {
		a.newMachine = r.hooks.NewForReplay
	}
	a.onStep = r.hooks.OnStep
	r.attempt = a

	f = catch(func() { reached = c() })
	if f != nil {
		f.events = r.attempt.events
	}
	return reached, f
}

// try plays c, and reports whether the code got into the planned situation and passed.
func (r *runner) try(c combination) bool {
	reached, f := r.execute(c, attempt{})
	switch {
	case f == nil:
	case r.stopsEarly:
		_, again := r.execute(c, attempt{isReplay: true})
		panic(cmp.Or(again, f))
	case r.result.Failure == nil || f.isClearerThan(r.result.Failure):
		r.result.Failure = f
		r.failed = c
	}
	return reached
}

// count is like try, but adds the combination to the result.
func (r *runner) count(c combination) {
	if r.try(c) {
		r.result.Combinations++
	}
}

// explainIfEmpty sets the result's Gap if no combination has counted.
func (r *runner) explainIfEmpty(gap string) {
	if r.result.Combinations == 0 {
		r.result.Gap = gap
	}
}

// explainFailure replays the failed combination without its needless events, and fills in the failure's situation.
func (r *runner) explainFailure(scriptsPeers bool) {
	steps := new(diary)
	_, f := r.execute(r.failed, attempt{isReplay: true, diary: steps, omitted: r.needlessEvents()})
	switch {
	case f == nil:
		f = r.result.Failure
		f.Situation = []Line{
			{Text: "The same events gave a different result when the test repeated them, so your code isn't deterministic."},
			{Text: "The server had " + f.Had + ". It got " + f.Got + "."},
		}
	case scriptsPeers:
		f.Situation = steps.ofTrial(f)
	default:
		f.Situation = steps.ofNetwork(f)
	}
	r.result.Failure = f
}

// needlessEvents returns optional events without which the failed combination breaks the same promise sooner. It works
// from front to back, because leaving an event out can renumber the later ones.
func (r *runner) needlessEvents() (omitted []int) {
	best := r.result.Failure
	r.execute(r.failed, attempt{})
	optional := r.attempt.optional
	for number := 1; number <= optional; number++ {
		candidate := append(slices.Clip(omitted), number)
		_, f := r.execute(r.failed, attempt{omitted: candidate})
		if f != nil && f.Mistake == best.Mistake && f.events < best.events {
			omitted = candidate
			best = f
			optional = r.attempt.optional
		}
	}
	return omitted
}

// obstacle says why scripted peers can't test the code, or returns "". The checker would accuse such code wrongly. A
// panic is left for the table to report.
func (r *runner) obstacle() (gap string) {
	r.execute(func() bool {
		s := server{attempt: &r.attempt, id: self, initialVoters: allServers()}
		if s.step(s.boot()) != nil {
			return false
		}
		if snapshotIndex, entries := s.memory(); snapshotIndex > 0 || len(entries) > 0 || s.status.Term > 0 {
			gap = "all situations, because they assume that a server with an empty disk starts in term 0 with an empty log"
			return false
		}

		heartbeat := &raft.Deliver{From: plannedTerms[1].leader, Msg: &raft.AppendEntries{Term: 1}}
		for _, ev := range []raft.Event{heartbeat, &raft.TimerFired{Key: raft.TimerElection}} {
			if s.step(ev) != nil {
				return false
			}
			for i := 0; i < maxWrites && len(s.writes) > 0; i++ {
				if save := s.completeWrite(); !save.Quiet && s.step(&raft.Saved{Seq: save.Seq}) != nil {
					return false
				}
			}
			if s.status.Term > 0 {
				return true
			}
		}
		gap = "all situations, because Inspect still showed Term 0 after a heartbeat of term 1 and an election timeout"
		return false
	}, attempt{})
	return gap
}
