package modelcheck

import (
	"fmt"
	"slices"
)

// Result is the outcome of a search.
type Result struct {
	States    int
	Violation *Violation // nil if every execution is safe
	Steps     []Step     // lead from the end of the model's prefix to the violation; see [Replay]
}

// Check searches all the model's executions, up to the first violation. Exceeding maxStates is an error.
func Check(m *Model, maxStates int) (Result, error) { return newSearch(m).run(maxStates) }

type cluster [clusterSize]*sharedServer

// state is a state of the whole system.
type state struct {
	servers cluster
	facts   factSet
	budget  Budget
	covered bool // a state that was found later covers this one
	path    *path
}

// covers reports whether s can do everything that another state with the same servers can.
func (s *state) covers(other *state) bool {
	return s.facts.hasAll(&other.facts) && s.budget.atLeast(other.budget)
}

// path is a linked list of the steps that led to a state, newest first.
type path struct {
	step   int
	before *path
}

// search is a breadth-first search, so it finds short counterexamples first.
type search struct {
	model     *Model
	cache     *cache
	confirmed int                  // the number of the fact appendConfirmed
	seen      map[cluster][]*state // no state in a list covers another
	queue     []*state
	states    int
	passed    map[factSet][]fact // the sets of observations that have passed checkFacts
}

func newSearch(m *Model) *search {
	s := &search{model: m, cache: newCache(m), seen: map[cluster][]*state{}, passed: map[factSet][]fact{}}
	s.confirmed = s.cache.number(appendConfirmed{})
	return s
}

func (s *search) run(maxStates int) (Result, error) {
	start, err := Replay(s.model, nil)
	if err != nil {
		return Result{}, fmt.Errorf("the model's prefix: %w", err)
	}
	first := state{facts: s.cache.setOf(start.facts), budget: s.model.Budget}
	for i, server := range start.servers {
		first.servers[i] = s.cache.share(server)
	}
	s.add(first)

	for ; len(s.queue) > 0; s.queue = s.queue[1:] {
		current := s.queue[0]
		if current.covered {
			continue
		}
		if v := s.check(current); v != nil {
			return Result{States: s.states, Violation: v, Steps: shorten(s.model, s.stepsTo(current), v.Property)}, nil
		}
		if s.states > maxStates {
			return Result{}, fmt.Errorf("the search is incomplete, because the model has more than %d states", maxStates)
		}

		for step := range s.cache.localSteps {
			s.try(current, step)
		}
		network := current.facts.intersection(&s.cache.messages)
		for n := range network.all {
			s.try(current, s.cache.localSteps+n)
		}
	}
	return Result{States: s.states}, nil
}

// try takes a step if it's possible, and adds the next state unless a known state covers it.
func (s *search) try(from *state, number int) {
	step := &s.cache.steps[number]
	budget, ok := from.budget.spend(step.Kind)
	followsAppend := step.Kind == Get || step.Kind == NextAppend
	isTooEarly := followsAppend && !from.facts.has(s.confirmed)
	if !ok || isTooEarly {
		return
	}
	server := from.servers[step.Server-1]
	t := s.cache.result(server, number)
	changesNothing := t.to == server && from.facts.hasAll(&t.facts)
	if t.to == nil || changesNothing {
		return
	}

	next := state{servers: from.servers, facts: from.facts, budget: budget}
	next.servers[step.Server-1] = t.to
	next.facts.addAll(&t.facts)
	for _, known := range s.seen[next.servers] {
		if known.covers(&next) {
			return
		}
	}
	next.path = &path{number, from.path}
	s.add(next)
}

// add queues a new state, and drops the states that it covers.
func (s *search) add(next state) {
	s.saturate(&next)
	others := slices.DeleteFunc(s.seen[next.servers], func(known *state) bool {
		known.covered = next.covers(known) // it may still be in the queue
		return known.covered
	})
	s.seen[next.servers] = append(others, &next)
	s.queue = append(s.queue, &next)
	s.states++
}

// saturate delivers all the messages that add a fact without changing their receiver.
func (s *search) saturate(st *state) {
	for grew := true; grew; {
		grew = false
		network := st.facts.intersection(&s.cache.messages)
		for n := range network.all {
			number := s.cache.localSteps + n
			receiver := st.servers[s.cache.steps[number].Server-1]
			t := s.cache.result(receiver, number)
			if t.to == receiver && !st.facts.hasAll(&t.facts) {
				st.facts.addAll(&t.facts)
				st.path = &path{number, st.path}
				grew = true
			}
		}
	}
}

func (s *search) check(st *state) *Violation {
	observed := st.facts.intersection(&s.cache.observations)
	facts, ok := s.passed[observed]
	if !ok {
		for n := range observed.all {
			facts = append(facts, s.cache.facts[n])
		}
		if v := checkFacts(facts); v != nil {
			return v
		}
		s.passed[observed] = facts
	}

	var disks [clusterSize]diskSummary
	for i, server := range st.servers {
		disks[i] = server.onDisk
	}
	return checkDisks(disks, facts)
}

func (s *search) stepsTo(st *state) (steps []Step) {
	for p := st.path; p != nil; p = p.before {
		steps = append(steps, s.cache.steps[p.step])
	}
	slices.Reverse(steps)
	return steps
}
