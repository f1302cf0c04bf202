package history

import (
	"fmt"
	"slices"
	"strings"
)

// The search only says that no order exists. This file says why, in sentences such as "Put(x,1) returned
// before the Get began, so the Get must see it". It works out which writes make up the value of each Get,
// and looks for a conflict between that and the times of the operations.

// anomaly is the kind of a contradiction. The generator of questions selects histories by it.
type anomaly uint8

const (
	otherAnomaly    anomaly = iota
	staleRead               // a Get misses a write that has returned
	staleAfterNewer         // a Get misses a write that an earlier Get has seen
	doubledAppend           // a Get has the value of one Append twice
	wrongOrder              // a Get has two Appends in an impossible order
)

// initialWrite stands for the initial value in a chain.
const initialWrite = -1

// chain lists the writes that compose the value of a Get: a Put or initialWrite, and then Appends. For
// the value "ab", it may be Put(x,a) and Append(x,b). No other write can take effect between the first
// of them and the Get, because it would change the value.
type chain []int

// explainer finds the argument that a teacher would give against some results. The search has already
// decided the answer or given up, so an explainer may find no argument, but never a wrong one. It knows
// only Put and Append, and needs values that identify their writes.
type explainer struct {
	*History
	writes []int
	gets   []int
	chains map[int]chain // of each Get whose value has exactly one chain

	puts, appends map[string][]int // the writes, by their values
	appendLengths []int            // the distinct lengths of the appended values
	remaining     budget
}

// explainerBudget allows a few comparisons of 5,000 Gets with 5,000 writes each.
const explainerBudget budget = 100_000_000

// newExplainer returns nil if the key has writes that an explainer does not know.
func (h *History) newExplainer(key string) *explainer {
	e := &explainer{
		History:   h,
		chains:    map[int]chain{},
		puts:      map[string][]int{},
		appends:   map[string][]int{},
		remaining: explainerBudget,
	}
	for i := range h.Ops {
		o := &h.Ops[i]
		if o.Key != key || o.Kind == Get {
			continue
		}
		leavesNoTrace := o.Kind == Append && o.Value == ""
		if o.isConditional() || o.writesUnknown || leavesNoTrace {
			return nil
		}

		e.writes = append(e.writes, i)
		if o.Kind == Put {
			e.puts[o.Value] = append(e.puts[o.Value], i)
			continue
		}
		e.appends[o.Value] = append(e.appends[o.Value], i)
		if !slices.Contains(e.appendLengths, len(o.Value)) {
			e.appendLengths = append(e.appendLengths, len(o.Value))
		}
	}
	return e
}

// refutesAlone reports whether there is an argument against the result of a Get that needs no other result.
func (e *explainer) refutesAlone(get int) bool {
	chains, complete := e.findChains(get, false)
	if !complete || len(chains) > 1 {
		return false
	}
	if len(chains) == 0 {
		return true
	}
	e.chains[get] = chains[0]
	text, _ := e.explainChain(get)
	return text != ""
}

// explain returns the argument against results on a key, or "" if it knows none.
func (h *History) explain(key string, results []int) (string, anomaly) {
	if version, found := h.versionUsedTwice(results); found {
		return fmt.Sprintf("Only one Put can succeed with version %d, because it raises the version.", version), otherAnomaly
	}
	e := h.newExplainer(key)
	if e == nil {
		return "", otherAnomaly
	}
	e.gets = results
	for _, get := range results {
		chains, complete := e.findChains(get, false)
		if complete && len(chains) == 1 {
			e.chains[get] = chains[0]
		}
		if complete && len(chains) == 0 {
			if text, kind := e.explainImpossibleValue(get); text != "" {
				return text, kind
			}
		}
	}
	for _, get := range results {
		if text, kind := e.explainChain(get); text != "" {
			return text, kind
		}
	}
	return e.explainOppositeOrders(), otherAnomaly
}

// versionUsedTwice returns a version with which two of the operations have succeeded.
func (h *History) versionUsedTwice(ops []int) (version int, found bool) {
	var used []int
	for _, i := range ops {
		o := &h.Ops[i]
		if o.Kind != VersionedPut || o.Result != written {
			continue
		}
		if slices.Contains(used, o.Version) {
			return o.Version, true
		}
		used = append(used, o.Version)
	}
	return 0, false
}

// maxChainSteps limits the search for chains. Appends of equal values have very many of them.
const maxChainSteps = 2000

// findChains returns up to two chains that give the value of a Get, which suffices to tell whether one is
// unique. With mayRepeat, they may use an Append several times. complete is false at a limit of work.
func (e *explainer) findChains(get int, mayRepeat bool) (chains []chain, complete bool) {
	steps := maxChainSteps
	// The last write of c has the value part, which must be the next part of the result.
	var extend func(c chain, part, rest string)
	extend = func(c chain, part, rest string) {
		rest, fits := strings.CutPrefix(rest, part)
		if !fits || len(chains) == 2 {
			return
		}
		steps--
		if rest == "" {
			chains = append(chains, slices.Clone(c))
		}
		for _, length := range e.appendLengths {
			e.remaining -= budget(length)
			if length > len(rest) {
				continue
			}
			for _, w := range e.appends[rest[:length]] {
				if steps <= 0 || e.remaining < 0 || len(chains) == 2 {
					return
				}
				e.remaining -= budget(len(c))
				if mayRepeat || !slices.Contains(c, w) {
					extend(append(c, w), e.Ops[w].Value, rest)
				}
			}
		}
	}
	o := &e.Ops[get]
	extend(chain{initialWrite}, e.initial[o.Key].value, o.Result)
	for length := range len(o.Result) + 1 {
		for _, w := range e.puts[o.Result[:length]] {
			extend(chain{w}, e.Ops[w].Value, o.Result)
		}
	}
	return chains, steps > 0 && e.remaining >= 0
}

// explainImpossibleValue returns the argument against a Get whose value has no chain, or "".
func (e *explainer) explainImpossibleValue(get int) (string, anomaly) {
	chains, complete := e.findChains(get, true)
	if len(chains) > 0 {
		for k, w := range chains[0] {
			if slices.Contains(chains[0][:k], w) {
				return fmt.Sprintf("%s contains %s more than once, but an operation takes effect at most once.", e.name(get), e.name(w)), doubledAppend
			}
		}
	}
	if complete {
		return fmt.Sprintf("No sequence of the writes produces the value of %s.", e.name(get)), otherAnomaly
	}
	return "", otherAnomaly
}

// explainChain returns the contradiction between the chain of a Get and the order of other operations, or "".
func (e *explainer) explainChain(get int) (string, anomaly) {
	c := e.chains[get]
	if c == nil || e.remaining < 0 {
		return "", otherAnomaly
	}
	// The writes of the chain must take effect in its order, and before the Get.
	for k, w := range c {
		if w == initialWrite {
			continue
		}
		if e.Ops[get].precedes(&e.Ops[w]) {
			return fmt.Sprintf("%s returned before %s began, so it cannot see that write.", e.name(get), e.name(w)), otherAnomaly
		}
		for _, later := range c[k+1:] {
			if why := e.whyBefore(later, w, get); why.exists() {
				return fmt.Sprintf("%s But %s has these writes in the opposite order.", e.sentence(why), e.name(get)), wrongOrder
			}
		}
	}
	// No other write may take effect between the start of the chain and the Get.
	for _, w := range e.writes {
		beforeGet := e.whyBefore(w, get, get)
		if !beforeGet.exists() {
			continue
		}
		var afterPut precedence
		if c[0] != initialWrite {
			afterPut = e.whyBefore(c[0], w, get)
			if !afterPut.exists() {
				continue
			}
		}
		e.remaining -= budget(len(c))
		if slices.Contains(c, w) {
			continue
		}

		kind := staleRead
		if !e.Ops[w].precedes(&e.Ops[get]) {
			kind = staleAfterNewer
		}
		if c[0] == initialWrite {
			return e.sentence(beforeGet) + " So the later Get must see this write, but its value lacks it.", kind
		}
		return fmt.Sprintf("%s %s So %s takes effect between %s and this Get, but the Get's value lacks it.",
			e.sentence(afterPut), e.sentence(beforeGet), e.name(w), e.name(c[0])), kind
	}
	return "", otherAnomaly
}

// precedence is a reason why one operation takes effect before another: the format of a sentence, and
// the operations that it names. An explainer discards most reasons, and a name costs a pass over the history.
type precedence struct {
	format string
	ops    [3]int
}

func (p precedence) exists() bool { return p.format != "" }

func (e *explainer) sentence(p precedence) string {
	var names []any
	for _, i := range p.ops[:strings.Count(p.format, "%s")] {
		names = append(names, e.name(i))
	}
	return fmt.Sprintf(p.format, names...)
}

// whyBefore returns the reason why write a takes effect before operation b, if it finds one. It does not use the
// result of the disputed Get, because the argument would be circular.
func (e *explainer) whyBefore(a, b, disputed int) precedence {
	e.remaining--
	if e.Ops[a].precedes(&e.Ops[b]) {
		return precedence{"%s returned before %s began.", [3]int{a, b}}
	}
	for _, get := range e.gets {
		if e.remaining < 0 {
			break
		}
		if get == disputed {
			continue
		}
		seen := e.chains[get]
		e.remaining -= budget(4 + len(seen))
		placeOfA := slices.Index(seen, a)
		placeOfB := slices.Index(seen, b)
		sawA := placeOfA >= 0
		sawB := placeOfB >= 0
		switch {
		case sawA && e.Ops[get].precedes(&e.Ops[b]):
			return precedence{"%s saw %s, and returned before %s began.", [3]int{get, a, b}}
		case sawA && placeOfB > placeOfA:
			return precedence{"%s shows %s before %s.", [3]int{get, a, b}}
		case !sawA && sawB && e.Ops[a].precedes(&e.Ops[get]):
			return precedence{"%s began after %s had returned, so %s would have to be the later of these writes.", [3]int{get, a, b}}
		}
	}
	return precedence{}
}

// observedOrder is evidence for the order of two writes: the first Get saw one, and a later Get the other.
type observedOrder struct {
	firstGet, laterGet     int
	firstWrite, laterWrite int
}

// observedOrders returns the orders of writes that pairs of successive Gets prove. A write that the first
// Get saw has taken effect before the later Get. If that Get's chain lacks it, the Put at the start of
// this chain has overwritten it.
func (e *explainer) observedOrders() (orders []observedOrder) {
	for _, first := range e.gets {
		for _, later := range e.gets {
			seen, seenLater := e.chains[first], e.chains[later]
			if seen == nil || seenLater == nil || !e.Ops[first].precedes(&e.Ops[later]) {
				continue
			}
			bothPuts := seen[0] != initialWrite && seenLater[0] != initialWrite
			if bothPuts && seen[0] != seenLater[0] {
				orders = append(orders, observedOrder{first, later, seen[0], seenLater[0]})
			}
		}
	}
	return orders
}

// explainOppositeOrders returns the argument that Gets see two Puts in both orders, or "".
func (e *explainer) explainOppositeOrders() string {
	because := func(o observedOrder) string {
		return fmt.Sprintf("%s returned before %s began, so %s must take effect before %s.",
			e.name(o.firstGet), e.name(o.laterGet), e.name(o.firstWrite), e.name(o.laterWrite))
	}
	orders := e.observedOrders()
	for i, a := range orders {
		e.remaining -= budget(len(orders) - i)
		if e.remaining < 0 {
			break
		}
		for _, b := range orders[i+1:] {
			if a.firstWrite == b.laterWrite && a.laterWrite == b.firstWrite {
				return "The readers need opposite orders of the writes. " + because(a) + " But " + because(b)
			}
		}
	}
	return ""
}

// possibleResults returns a sentence with the results that the last operation of the proof could have.
func (a *Answer) possibleResults(last int, results []string) string {
	var others []string
	for _, i := range a.Proof {
		if i != last {
			others = append(others, a.name(i))
		}
	}
	given := "any order"
	if len(others) > 0 {
		given = "an order that explains " + joinWords(others, "and", 6)
	}
	return fmt.Sprintf(" In %s, %s can return only %s, not %s.", given, a.nameAs(last, (*Op).invocation), joinWords(results, "or", 6), a.Ops[last].statedResult())
}
