package history

import (
	"fmt"
	"slices"
)

// The search only says that no order exists. This file says why, in sentences such as "Put(x,1) returned
// before the Get began, so the Get must see it". It works out which writes make up the value of each Get,
// and looks for a conflict between that and the times of the operations.
//
// These writes are the chain of the Get: a Put or the initial value, and then Appends. An int that stands for
// an operation is its index in Ops.

// anomaly is the kind of a contradiction. The generator of questions selects histories by it.
type anomaly uint8

const (
	otherAnomaly    anomaly = iota
	staleRead               // a Get misses a write that has returned
	staleAfterNewer         // a Get misses a write that an earlier Get has seen
	doubledAppend           // a Get has the value of one Append twice
	wrongOrder              // a Get has two Appends in an impossible order
)

// explainer finds the argument that a teacher would give against some results. The search has already
// decided the answer or given up, so an explainer may find no argument, but never a wrong one. It knows
// only Put and Append, and needs values that identify their writes.
type explainer struct {
	*History
	writes        []int            // all on the key
	puts, appends map[string][]int // the writes, by their values
	appendLengths []int            // the distinct lengths of the appended values

	// remaining is the only field that changes. All comparisons subtract their work from it, and once it is
	// negative, the explainer gives up.
	remaining budget
}

// witness is a Get whose result an argument may use.
type witness struct {
	get   int
	chain chain // nil unless its value is known to have exactly one
}

// explainerBudget allows a few comparisons of 5,000 Gets with 5,000 writes each.
const explainerBudget budget = 100_000_000

// newExplainer returns nil if the key has writes that an explainer does not know.
func newExplainer(h *History, key string) *explainer {
	e := &explainer{
		History:   h,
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
	chains, complete := chainSearch{explainer: e}.run(get)
	if !complete || len(chains) > 1 {
		return false
	}
	if len(chains) == 0 {
		return true
	}
	text, _ := e.explainChain(get, chains[0], nil)
	return text != ""
}

// explain returns the argument against results on a key, or "" if it knows none.
func explain(h *History, key string, results []int) (string, anomaly) {
	if version, found := versionUsedTwice(h.Ops, results); found {
		return fmt.Sprintf("Only one Put can succeed with version %d, because it raises the version.", version), otherAnomaly
	}
	e := newExplainer(h, key)
	if e == nil {
		return "", otherAnomaly
	}

	witnesses := make([]witness, len(results))
	for i, get := range results {
		witnesses[i].get = get
		chains, complete := chainSearch{explainer: e}.run(get)
		if complete && len(chains) == 1 {
			witnesses[i].chain = chains[0]
		}
		if complete && len(chains) == 0 {
			if text, kind := e.explainImpossibleValue(get); text != "" {
				return text, kind
			}
		}
	}

	for i, disputed := range witnesses {
		// An argument against a result must not rest on that result.
		others := append([]witness{}, witnesses[:i]...)
		others = append(others, witnesses[i+1:]...)
		if text, kind := e.explainChain(disputed.get, disputed.chain, others); text != "" {
			return text, kind
		}
	}
	return e.explainOppositeOrders(witnesses), otherAnomaly
}

// versionUsedTwice returns a version with which two of the operations have succeeded.
func versionUsedTwice(all []Op, indexes []int) (version int, found bool) {
	var used []int
	for _, i := range indexes {
		o := &all[i]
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

// explainImpossibleValue returns the argument against a Get whose value has no chain, or "".
func (e *explainer) explainImpossibleValue(get int) (string, anomaly) {
	chains, complete := chainSearch{explainer: e, mayRepeat: true}.run(get)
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
// That order follows from their times, and from the results of the witnesses.
func (e *explainer) explainChain(get int, c chain, witnesses []witness) (string, anomaly) {
	if c == nil || e.remaining < 0 {
		return "", otherAnomaly
	}
	if text, kind := e.explainMisplacedWrite(get, c, witnesses); text != "" {
		return text, kind
	}
	return e.explainMissingWrite(get, c, witnesses)
}

// explainMisplacedWrite argues that the writes of a chain cannot take effect in its order and before its Get,
// or returns "".
func (e *explainer) explainMisplacedWrite(get int, c chain, witnesses []witness) (string, anomaly) {
	for k, w := range c {
		if w == initialWrite {
			continue
		}
		if e.Ops[get].precedes(&e.Ops[w]) {
			return fmt.Sprintf("%s returned before %s began, so it cannot see that write.", e.name(get), e.name(w)), otherAnomaly
		}
		for _, later := range c[k+1:] {
			if why := e.whyBefore(later, w, witnesses); why.exists() {
				return fmt.Sprintf("%s But %s has these writes in the opposite order.", e.sentence(why), e.name(get)), wrongOrder
			}
		}
	}
	return "", otherAnomaly
}

// explainMissingWrite argues that a further write takes effect between the start of a chain and its Get, or
// returns "". If Wx1 Wx2 Rx1 run one after the other, the chain is Wx1, and the missing write is Wx2.
func (e *explainer) explainMissingWrite(get int, c chain, witnesses []witness) (string, anomaly) {
	for _, w := range e.writes {
		beforeGet := e.whyBefore(w, get, witnesses)
		if !beforeGet.exists() {
			continue
		}
		var afterPut precedence
		if c[0] != initialWrite {
			afterPut = e.whyBefore(c[0], w, witnesses)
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
