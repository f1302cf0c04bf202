package history

import (
	"slices"
	"strings"
)

// chain lists the writes that make up a Get's value: a Put or initialWrite, followed by any Appends. No other write can
// take effect between the start of the chain and the Get, because it would change the value.
type chain []int

// initialWrite stands for the initial value in a chain.
const initialWrite = -1

// maxChainSteps bounds a chainSearch, because the number of chains explodes when Appends have equal values.
const maxChainSteps = 2000

// chainSearch is a depth-first search for the chains of a value. With Put(x,a), Append(x,a) and Append(x,b)
// on an empty key, the value "ab" has two:
//
//	initialWrite, Append(x,a), Append(x,b)
//	Put(x,a), Append(x,b)
type chainSearch struct {
	*explainer      // provides the writes and the shared budget
	mayRepeat  bool // a chain may use an Append several times

	steps int // capped at maxChainSteps
	found []chain
}

// enoughChains is how many chains it takes to show that a value is ambiguous.
const enoughChains = 2

// run returns up to enoughChains chains for a Get's value. complete is false if it ran out of steps or budget.
func (s chainSearch) run(get int) (chains []chain, complete bool) {
	o := &s.Ops[get]
	if rest, ok := strings.CutPrefix(o.Result, s.initial[o.Key].value); ok {
		s.extend(chain{initialWrite}, rest)
	}
	for length := range len(o.Result) + 1 {
		for _, put := range s.puts[o.Result[:length]] {
			s.extend(chain{put}, o.Result[length:])
		}
	}
	return s.found, !s.reachedLimit()
}

func (s *chainSearch) reachedLimit() bool { return s.steps >= maxChainSteps || s.remaining < 0 }

// extend finds the chains that start with c. rest is the suffix of the value that remains to be produced.
func (s *chainSearch) extend(c chain, rest string) {
	if len(s.found) == enoughChains {
		return
	}
	s.steps++
	if rest == "" {
		s.found = append(s.found, slices.Clone(c))
	}

	for _, length := range s.appendLengths {
		s.remaining -= budget(length) // for the lookup
		if length > len(rest) {
			continue
		}
		for _, next := range s.appends[rest[:length]] {
			if s.reachedLimit() || len(s.found) == enoughChains {
				return
			}
			s.remaining -= budget(len(c)) // for Contains
			if s.mayRepeat || !slices.Contains(c, next) {
				s.extend(append(c, next), rest[length:])
			}
		}
	}
}
