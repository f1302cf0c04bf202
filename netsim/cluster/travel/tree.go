package travel

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// tree holds a run's futures. Only its methods add or remove them.
type tree struct {
	// futures is never empty. The root comes first, and every other future follows its parent.
	futures []*Future
	// faults lists the random faults in time order. All futures share them.
	faults []script.Step
	// rulesOff lists the rules that are off at the start.
	rulesOff []string
}

var errUnknownFuture = errors.New("this future does not belong to the run")

// newTree builds the tree from the futures of a file. It computes no events.
func newTree(branches []script.Future, faults []script.Step, goalOf func(script.Future) *Moment) *tree {
	t := &tree{faults: faults}
	for i, b := range branches {
		f := &Future{name: b.Name, steps: slices.Clone(b.Steps), byUser: make([]bool, len(b.Steps)), goal: goalOf(b)}
		for k, st := range b.Steps {
			// User actions are saved with their event numbers. A file without branches counts as a plain scenario.
			f.byUser[k] = len(branches) > 1 && st.Event != 0
		}
		f.isOriginal = i == 0
		if i > 0 {
			f.parent = t.futures[b.Parent]
			f.pending = newPendingFork(t.plan(f), t.plan(f.parent))
		}
		t.futures = append(t.futures, f)
	}
	return t
}

// plan returns f's steps merged with the random faults. The result is read-only.
func (t *tree) plan(f *Future) []script.Step {
	if len(t.faults) == 0 {
		return f.steps
	}
	plan, _ := cluster.Plan(f.steps, t.faults)
	return plan
}

func (t *tree) contains(f *Future) bool { return slices.Contains(t.futures, f) }

// unforkedAfter returns the futures whose forks come after the computed end of f, parents before children.
// They include f, if it is unforked itself.
func (t *tree) unforkedAfter(f *Future) (list []*Future) {
	for _, other := range t.futures {
		if !other.forkIsKnown() && other.nearestForked() == f.nearestForked() {
			list = append(list, other)
		}
	}
	return list
}

// latestChild returns the child of f with the latest fork, or nil if f has no children. A pending fork counts as later
// than all known ones, because it lies beyond f's computed events. If several forks are pending, the last child listed
// wins.
func (t *tree) latestChild(f *Future) *Future {
	var latest *Future
	for _, child := range t.futures {
		if child.parent != f {
			continue
		}
		switch {
		case latest == nil, !child.forkIsKnown():
			latest = child
		case latest.forkIsKnown() && latest.fork.Before(child.fork):
			latest = child
		}
	}
	return latest
}

// checkCapacity returns an error if adding next would exceed the limits on futures or steps. replaced is the future
// that next would replace, or nil.
func (t *tree) checkCapacity(next, replaced *Future) error {
	futures, steps := 1, len(next.steps)
	for _, f := range t.futures {
		if f != replaced {
			futures++
			steps += len(f.steps)
		}
	}
	switch {
	case futures > script.MaxFutures:
		return fmt.Errorf("a run has at most %d futures: delete one first", script.MaxFutures)
	case steps > script.MaxSteps:
		return fmt.Errorf("a run has at most %d actions in all futures together: delete a future or start a new run", script.MaxSteps)
	}
	return nil
}

// add attaches the new future f to a computed position in parent.
func (t *tree) add(f, parent *Future, fork Moment) {
	f.branchAt(parent, fork)
	t.futures = append(t.futures, f)
}

// remove deletes a future that has no children.
func (t *tree) remove(f *Future) {
	t.futures = slices.DeleteFunc(t.futures, func(other *Future) bool { return other == f })
	f.marks = nil // free the memory even if a caller keeps f
}

// replace deletes old and gives its parent, fork and other children to its child heir. It returns the last event that
// heir inherits, or 0.
//
// heir must be the latestChild, because only that child contains all the events that the other children need. If we
// delete A in the example at [Future], C inherits events 1 to 200 and becomes the root. B becomes C's child, still
// forking at 100, and A's events 201 to 300 are dropped.
func (t *tree) replace(old, heir *Future) (lastShared netsim.EventID) {
	lastShared = heir.inheritEvents(old) // needs heir's old fork
	heir.parent = old.parent
	heir.fork = old.fork
	for _, f := range t.futures {
		if f.parent == old {
			f.parent = heir
		}
	}

	// heir also takes old's place in the list, so that it precedes its new children.
	i, k := slices.Index(t.futures, old), slices.Index(t.futures, heir)
	t.futures[i], t.futures[k] = heir, old
	t.remove(old)
	t.recomputePendingForks(heir)
	return lastShared
}

// recomputePendingForks re-estimates the pending forks of heir and its children. An estimate depends on the parent's
// steps, and replace may have given them new parents.
func (t *tree) recomputePendingForks(heir *Future) {
	for _, f := range t.futures {
		isHeirOrChild := f == heir || f.parent == heir
		if isHeirOrChild && !f.forkIsKnown() {
			f.pending = newPendingFork(t.plan(f), t.plan(f.parent))
		}
	}
}

// checkName returns an error if name is invalid or belongs to a future other than f, which may be nil.
func (t *tree) checkName(f *Future, name string) error {
	if err := script.CheckName(name); err != nil {
		return err
	}
	if name != "" && slices.ContainsFunc(t.futures, func(o *Future) bool { return o != f && o.name == name }) {
		return fmt.Errorf("another future has the name %q: choose a different one", name)
	}
	return nil
}

// updateLabels computes the results of Run.Name for all futures.
func (t *tree) updateLabels(current *Future) {
	uses := map[string]int{}
	for _, f := range t.futures {
		f.label = f.name
		if f.name == "" {
			f.label = whatIf(f, current, t)
		}
		uses[f.label]++
	}
	for i, f := range t.futures {
		if uses[f.label] > 1 {
			f.label += fmt.Sprintf(" (%d)", i+1)
		}
	}
}

// dropLabels must be called when the labels may have changed.
func (t *tree) dropLabels() {
	for _, f := range t.futures {
		f.label = ""
	}
}
