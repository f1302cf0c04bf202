package travel

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/netsim/cluster/script"
)

// Rename sets the name of a future. An empty name restores the automatic one.
func (r *Run) Rename(f *Future, name string) error {
	if !r.has(f) {
		return errUnknown
	}
	name = strings.TrimSpace(name)
	if err := script.CheckName(name); err != nil {
		return err
	}
	if name != "" && slices.ContainsFunc(r.futures, func(o *Future) bool { return o != f && o.name == name }) {
		return fmt.Errorf("another future has the name %q: choose a different one", name)
	}
	f.name = name
	r.label()
	return nil
}

// Name returns the name that the user gave to a future, or else its first difference from the
// current one, such as "what if S3 had not crashed". The current one is "this future". Futures with
// the same difference are named after that from their parents, and then get their numbers.
func (r *Run) Name(f *Future) string {
	if f.label == "" {
		r.label()
	}
	return f.label
}

// label computes the names of all futures.
func (r *Run) label() {
	for _, f := range r.futures {
		f.label = f.name
		if f.name == "" {
			f.label = r.difference(f, r.Current())
		}
	}
	for _, f := range r.ambiguous() {
		if f.name == "" && f.parent == nil {
			f.label = "the first future"
		} else if f.name == "" {
			f.label = r.difference(f, f.parent)
		}
	}
	for _, f := range r.ambiguous() {
		f.label += fmt.Sprintf(" (%d)", slices.Index(r.futures, f)+1)
	}
}

// ambiguous returns the futures that share their label with another one.
func (r *Run) ambiguous() []*Future {
	uses := map[string]int{}
	for _, f := range r.futures {
		uses[f.label]++
	}
	return slices.DeleteFunc(slices.Clone(r.futures), func(f *Future) bool { return uses[f.label] == 1 })
}

// difference names the first action that only f or only another future has.
func (r *Run) difference(f, other *Future) string {
	if f == other {
		return "this future"
	}
	n := script.SharedSteps(f.steps, other.steps)
	theirs, ours := f.steps[n:], other.steps[n:]
	added, missing := r.firstExtra(theirs, ours), r.firstExtra(ours, theirs)
	switch {
	case added != nil && (missing == nil || added.At <= missing.At):
		return whatIf(added, f.steps, "had")
	case missing != nil:
		name, line := whatIf(missing, other.steps, "had not"), missing.Action.String()
		if slices.ContainsFunc(theirs, func(st script.Step) bool { return st.Action.String() == line }) { // it happens at another time
			name += " at " + missing.At.Duration().Truncate(time.Millisecond).String()
		}
		return name
	}
	return "the same actions"
}

// firstExtra returns the first step that others do not have, or nil. It ignores random faults
// and the commentary of a scenario.
func (r *Run) firstExtra(steps, others []script.Step) *script.Step {
	for i, st := range steps {
		if note := script.Commentary(script.Final(st.Action)); (!note || st.Event != 0) && !st.In(others) && !st.In(r.schedule) {
			return &steps[i]
		}
	}
	return nil
}

// whatIf returns the name for a step that "had" or "had not" happened. It points into steps.
func whatIf(st *script.Step, steps []script.Step, had string) string {
	subject, participle := script.Clause(st.Action)
	if p, ok := st.Action.(script.Partition); ok {
		if before := partitionBefore(st, steps); before != nil {
			subject, participle = changeOfSides(before, p)
		}
	}
	name := []rune("what if " + subject + " " + had + " " + participle)
	if len(name) > script.MaxName {
		name = append(name[:script.MaxName-1], '…')
	}
	return string(name)
}
