package history

import (
	"fmt"
	"slices"
	"strings"
)

// trap is the kind of a contradiction.
type trap uint8

const (
	otherTrap       trap = iota
	staleRead            // a Get misses a write that has returned
	staleAfterNewer      // a Get misses a write that an earlier Get has seen
	doubledAppend
	wrongOrder // of two Appends
)

// initialWrite stands for the initial value in a chain.
const initialWrite = -1

// explainer finds the usual argument against some results. It knows Put and Append, and values that
// name their writes.
type explainer struct {
	*History
	writes []int
	gets   []int
	// chains has for each Get the only writes that can compose its value: a Put or initialWrite, and then
	// Appends. So exactly these lie between that Put and the Get.
	chains map[int][]int
}

// explain returns the argument against results on a key, or "" if it knows none.
func (h *History) explain(key string, results []int) (string, trap) {
	e := explainer{History: h, gets: results, chains: map[int][]int{}}
	for k, i := range results {
		for _, j := range results[:k] {
			if a, b := &h.Ops[j], &h.Ops[i]; a.Kind == VersionedPut && a.Result == written && b.Kind == VersionedPut && b.Result == written && a.Version == b.Version {
				return fmt.Sprintf("Only one Put can succeed with version %d, because it raises the version.", a.Version), otherTrap
			}
		}
	}
	for i, o := range h.Ops {
		switch {
		case o.Key != key || o.Kind == Get:
		case o.Kind >= CAS || o.Kind == Append && o.Value == "":
			return "", otherTrap
		default:
			e.writes = append(e.writes, i)
		}
	}
	for _, g := range results {
		once, sure := e.compose(g, false)
		if !sure {
			continue
		}
		if len(once) == 1 {
			e.chains[g] = once[0]
		}
		if len(once) > 0 {
			continue
		}
		repeated, sure := e.compose(g, true)
		if len(repeated) > 0 {
			for k, w := range repeated[0] {
				if slices.Contains(repeated[0][:k], w) {
					return fmt.Sprintf("%s contains %s more than once, but an operation takes effect at most once.", e.name(g), e.name(w)), doubledAppend
				}
			}
		}
		if sure {
			return fmt.Sprintf("No sequence of the writes produces the value of %s.", e.name(g)), otherTrap
		}
	}
	for _, g := range results {
		if text, t := e.against(g); text != "" {
			return text, t
		}
	}
	return "", otherTrap
}

// compose returns up to two chains that give the value of a Get. With repeat, they may use an Append
// several times. It reports whether it had enough steps.
func (e *explainer) compose(g int, repeat bool) (chains [][]int, sure bool) {
	steps := 2000
	var extend func(chain []int, part, rest string)
	extend = func(chain []int, part, rest string) {
		rest, ok := strings.CutPrefix(rest, part)
		if !ok || len(chains) == 2 {
			return
		}
		if steps--; rest == "" {
			chains = append(chains, slices.Clone(chain))
		}
		for _, w := range e.writes {
			if o := &e.Ops[w]; steps > 0 && o.Kind == Append && (repeat || !slices.Contains(chain, w)) {
				extend(append(chain, w), o.Value, rest)
			}
		}
	}
	get := &e.Ops[g]
	extend([]int{initialWrite}, e.initial[get.Key].value, get.Result)
	for _, w := range e.writes {
		if e.Ops[w].Kind == Put {
			extend([]int{w}, e.Ops[w].Value, get.Result)
		}
	}
	return chains, steps > 0
}

// against returns the contradiction between the chain of a Get and the order of other operations.
func (e *explainer) against(g int) (string, trap) {
	chain := e.chains[g]
	if chain == nil {
		return "", otherTrap
	}
	for k, w := range chain {
		if w == initialWrite {
			continue
		}
		if e.Ops[g].precedes(&e.Ops[w]) {
			return fmt.Sprintf("%s returned before %s began, so it cannot see that write.", e.name(g), e.name(w)), otherTrap
		}
		for _, later := range chain[k+1:] {
			if why := e.before(later, w, g); why != "" {
				return fmt.Sprintf("%s But %s has these writes in the opposite order.", why, e.name(g)), wrongOrder
			}
		}
	}
	for _, w := range e.writes {
		why, t := e.before(w, g, g), staleRead
		if why == "" || slices.Contains(chain, w) {
			continue
		}
		if !e.Ops[w].precedes(&e.Ops[g]) {
			t = staleAfterNewer
		}
		if chain[0] == initialWrite {
			return why + " So the later Get must see this write, but its value lacks it.", t
		}
		if first := e.before(chain[0], w, g); first != "" {
			return fmt.Sprintf("%s %s So %s takes effect between %s and this Get, but the Get's value lacks it.", first, why, e.name(w), e.name(chain[0])), t
		}
	}
	return "", otherTrap
}

// before returns the reason why write a takes effect before operation b, or "". It does not use the
// result of the Get without.
func (e *explainer) before(a, b, without int) string {
	if e.Ops[a].precedes(&e.Ops[b]) {
		return fmt.Sprintf("%s returned before %s began.", e.name(a), e.name(b))
	}
	for _, g := range e.gets {
		switch i, k := slices.Index(e.chains[g], a), slices.Index(e.chains[g], b); {
		case g == without:
		case i >= 0 && e.Ops[g].precedes(&e.Ops[b]):
			return fmt.Sprintf("%s saw %s, and returned before %s began.", e.name(g), e.name(a), e.name(b))
		case i >= 0 && k > i:
			return fmt.Sprintf("%s shows %s before %s.", e.name(g), e.name(a), e.name(b))
		case i < 0 && k >= 0 && e.Ops[a].precedes(&e.Ops[g]):
			return fmt.Sprintf("%s began after %s had returned, so %s is the later of these writes.", e.name(g), e.name(a), e.name(b))
		}
	}
	return ""
}

// alternatives names the results that the last operation of the proof could have.
func (a *Answer) alternatives(last int, results []string) string {
	var others []string
	for _, i := range a.Proof {
		if i != last {
			others = append(others, a.name(i))
		}
	}
	given := "any order"
	if len(others) > 0 {
		given = "an order that explains " + list(others, "and", 6)
	}
	return fmt.Sprintf(" In %s, %s can return only %s, not %s.", given, a.nameAs(last, (*Op).call), list(results, "or", 6), a.Ops[last].result())
}
