// Package repeat checks that machines are deterministic: two runs with the same seed are identical, and a clone behaves
// like its original without affecting it. [Twins] compares whole runs. It also watches each step of a machine
// (watch.go), because that names the event at which the runs part.
package repeat

import (
	"bytes"
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Machines selects some of a run's three kinds of machine.
type Machines struct{ Raft, Server, Client bool }

// Plan describes a comparison.
type Plan struct {
	// Actions lists action lines to perform at 300 ms intervals. An action may fail, provided it fails in all the runs.
	Actions []string
	// Advance advances the original run. An error ends the comparison.
	Advance func(time.Duration) error
	// Watched selects the machines whose steps are checked one by one.
	Watched Machines
	// Wrap, if set, wraps the rerun's machines. The wrappers go around the checks of single steps, so they never see the
	// altered events that those checks give to a clone.
	Wrap func(cluster.Code) cluster.Code
	// SkipsClones omits the clones of the whole run.
	SkipsClones bool
}

// stepDuration is the virtual time between comparisons of the runs.
const stepDuration = 100 * time.Millisecond

// stepsPerAction is the number of steps in a round. Each round takes a new clone after its second step, and performs an
// action before its third.
const stepsPerAction = 3

// Twins advances a run, a rerun and a clone in lockstep, and checks that they stay identical.
type Twins struct {
	plan  Plan
	steps int // performed so far
	run   *cluster.Session
	// rerun uses the same seed, but sees different garbage in memory and a different map iteration order.
	rerun *cluster.Session
	found firstFault       // reported by rerun's watched machines
	clone *cluster.Session // the latest clone of run, or nil
}

// Start opens a rerun of run, which must use code (inside [Plan.Wrap]) and [cluster.Options.VerifyMessages], and must
// not have advanced yet.
func Start(run *cluster.Session, code cluster.Code, plan Plan) (t *Twins, err error) {
	t = &Twins{plan: plan, run: run}
	code = watch(code, plan.Watched, &t.found)
	if plan.Wrap != nil {
		code = plan.Wrap(code)
	}
	options := cluster.Options{Trace: -1, VerifyMessages: true}
	t.rerun, err = cluster.Open(code, &script.Scenario{Config: run.Config()}, options)
	return t, err
}

// plannedSteps leaves two rounds after the last action.
func (t *Twins) plannedSteps() int { return stepsPerAction * (len(t.plan.Actions) + 2) }

// Length returns the virtual time that the plan takes.
func (t *Twins) Length() time.Duration { return time.Duration(t.plannedSteps()) * stepDuration }

// Done reports whether the plan is complete. Further steps are allowed.
func (t *Twins) Done() bool { return t.steps >= t.plannedSteps() }

// Step advances all the runs by 100 ms. An error either comes from [Plan.Advance], or wraps a *[Fault].
func (t *Twins) Step() error {
	round, phase := t.steps/stepsPerAction, t.steps%stepsPerAction
	t.steps++
	if phase == 2 && round < len(t.plan.Actions) {
		if err := t.do(t.plan.Actions[round]); err != nil {
			return err
		}
	}

	if err := t.plan.Advance(stepDuration); err != nil {
		return err
	}
	if err := t.advanceRerun(); err != nil {
		return err
	}
	if err := t.advanceClone(); err != nil {
		return err
	}

	if phase == 1 && !t.plan.SkipsClones {
		return t.renewClone()
	}
	return nil
}

// do performs action in all the runs.
func (t *Twins) do(action string) error {
	succeeds := func(s *cluster.Session) bool {
		_, err := s.Do(action)
		return err == nil
	}
	succeeded := succeeds(t.run)
	if succeeds(t.rerun) != succeeded {
		return t.runsDiffer()
	}
	if t.clone != nil && succeeds(t.clone) != succeeded {
		return t.cloneDiffers()
	}
	return nil
}

// advanceRerun brings the rerun level with the original, and compares them.
func (t *Twins) advanceRerun() error {
	r := t.run
	CatchUp(t.rerun, r.Now())
	if t.found.fault != nil {
		return fmt.Errorf("at or before %v, %w", r.Now(), t.found.fault)
	}
	if r.Digest() != t.rerun.Digest() || !bytes.Equal(r.AppendState(nil), t.rerun.AppendState(nil)) {
		return t.runsDiffer()
	}
	return nil
}

// advanceClone brings the clone, if any, level with the original, and compares them.
func (t *Twins) advanceClone() error {
	if t.clone == nil {
		return nil
	}
	r := t.run
	before := r.AppendState(nil)
	CatchUp(t.clone, r.Now())
	if !bytes.Equal(before, r.AppendState(nil)) {
		return faultf(ClonesPart, "running a clone changed its original, at or before %v", r.Now())
	}
	if t.clone.Digest() != r.Digest() || !bytes.Equal(t.clone.AppendState(nil), before) {
		return t.cloneDiffers()
	}
	return nil
}

func (t *Twins) renewClone() error {
	r := t.run
	before := r.AppendState(nil)
	t.clone = r.Clone()
	if !bytes.Equal(t.clone.AppendState(nil), before) {
		return faultf(ClonesPart, "a clone made at %v differed from its original: AppendState returned different bytes for them", r.Now())
	}
	if !bytes.Equal(before, r.AppendState(nil)) {
		return faultf(RunsPart, "at %v, two calls to AppendState returned different bytes, although nothing happened in between", r.Now())
	}
	return nil
}

func (t *Twins) runsDiffer() error {
	what := "behaved differently"
	if t.run.Digest() == t.rerun.Digest() {
		what = "returned different bytes from AppendState"
	}
	return faultf(RunsPart, "two runs with the same seed %s, at or before %v", what, t.run.Now())
}

func (t *Twins) cloneDiffers() error {
	return faultf(ClonesPart, "a clone and its original got the same events but behaved differently, at or before %v", t.run.Now())
}

// CatchUp advances s to end. A single AdvanceTo would stop at the first violation.
func CatchUp(s *cluster.Session, end netsim.Time) {
	for s.Now() < end {
		s.AdvanceTo(end)
	}
}
