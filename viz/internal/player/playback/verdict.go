package playback

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/rule"
)

// The checkers find some violations only at the end of a run: a stall that lasts to the end, or a history that needs the
// full search for linearizability. Two kinds of runs therefore get a final verdict: one that is expected to fail, and the
// lesson of a rule, which is the scenario that shows what goes wrong without that rule. The verdict comes from a copy,
// so that the run itself can continue.
//
// The two kinds share no state: r.final serves the first, and r.lesson the second.

// finalVerdict is the verdict at the end of a failing run.
type finalVerdict struct {
	future  *travel.Future // the future to judge, nil for none
	judged  bool
	verdict check.Verdict
	late    []check.Violation // those that only the end shows
}

// ExpectViolation requests the final verdict of the current future, unless a future has one.
func (r *Run) ExpectViolation() {
	if r.final.future == nil {
		r.final.future = r.Travel.Current()
	}
}

// JudgeEnd computes a requested final verdict, once the future is known up to its end. It reports
// whether it has done so.
func (p *Player) JudgeEnd() bool {
	f := &p.final
	end := netsim.Time(p.Base.Config.For)
	requested := !f.judged && f.future == p.Travel.Current()
	// A scenario without a length has no end to judge. Travel.End is the newest instant that is computed so far.
	if !requested || end == 0 || p.Travel.End().At < end {
		return false
	}

	// Run a copy to the end. AdvanceTo returns early at each violation.
	s := p.Travel.Copy(func(s *cluster.Session) bool { return s.Now() < end })
	for !s.AdvanceTo(end) {
	}
	known := slices.Clone(s.Judge().Violations())
	f.verdict = s.Final()
	f.judged = true
	f.late = slices.DeleteFunc(slices.Clone(f.verdict.Violations), func(v check.Violation) bool { return hasViolation(known, v) })
	p.Refresh()
	return true
}

func hasViolation(list []check.Violation, v check.Violation) bool {
	return slices.ContainsFunc(list, func(o check.Violation) bool { return o.Property == v.Property && o.Event == v.Event })
}

// showLateViolations adds the violations of the final verdict up to the playhead to the view. Refresh calls it for each
// new view.
func (r *Run) showLateViolations() {
	now := &r.View.Verdict
	f := &r.final
	for _, v := range f.late {
		if f.future != r.Travel.Current() || v.Event > r.View.Events || hasViolation(now.Violations, v) {
			continue
		}
		// Clip makes append copy the list, so that it never writes into the array from which the view has it.
		now.Violations = append(slices.Clip(now.Violations), v)
		switch v.Property {
		case check.Linearizability:
			now.Linearizable = check.No
		case check.Progress:
			now.Progress = check.No
		default:
			now.Safety = f.verdict.Safety
			now.ExactlyOnce = f.verdict.ExactlyOnce
		}
	}
}

// hideProperties removes the names of the violated properties from the view of a run with a seeded bug, because finding
// the property is a part of that exercise.
func (r *Run) hideProperties() {
	r.NamedViolations = r.View.Verdict.Violations
	if r.View.Bug == "" {
		return
	}
	hidden := slices.Clone(r.NamedViolations)
	for i := range hidden {
		hidden[i].Property = rule.HiddenProperty
	}
	r.View.Verdict.Violations = hidden
}

// lessonVerdict is the verdict at the end of the scenario that shows the purpose of a rule.
type lessonVerdict struct {
	end     netsim.Time
	verdict *check.Verdict // nil before the end
}

// BeginLesson makes the run pause at a time, and get a final verdict there.
func (r *Run) BeginLesson(end netsim.Time) { r.lesson = &lessonVerdict{end: end} }

// EndLesson takes BeginLesson back. The run continues.
func (r *Run) EndLesson() { r.lesson = nil }

// LessonVerdict returns the verdict at the end of the lesson. It returns nil before the end, and
// without a lesson.
func (r *Run) LessonVerdict() *check.Verdict {
	if r.lesson == nil {
		return nil
	}
	return r.lesson.verdict
}

// LessonLeft returns the remaining time of the lesson. ok is false if no lesson is in progress.
func (r *Run) LessonLeft() (left time.Duration, ok bool) {
	if r.lesson == nil || r.lesson.verdict != nil {
		return 0, false
	}
	return r.lesson.end.Sub(r.World.Now()), true
}

// ConcludeLesson pauses the run and computes the verdict, if the playhead has reached the end of
// the lesson.
func (p *Player) ConcludeLesson() {
	if left, ok := p.LessonLeft(); !ok || left > 0 {
		return
	}
	verdict := p.World.Clone().Final()
	p.lesson.verdict = &verdict
	p.Playing = false
	p.seek = nil
	// Only the final verdict has found a violation, so Refresh has raised no alarm for it.
	if len(verdict.Violations) > 0 && p.Violations == 0 {
		p.Alarm = true
	}
}

// Violation returns the violation that stopped the run last, or the first one in the verdict of a
// lesson. It returns nil if there is none.
func (r *Run) Violation() *check.Violation {
	if all := r.View.Verdict.Violations; len(all) > 0 {
		return &all[min(r.AlarmIndex, len(all)-1)]
	}
	if verdict := r.LessonVerdict(); verdict != nil && len(verdict.Violations) > 0 {
		return &verdict.Violations[0]
	}
	return nil
}
