package history

import (
	"fmt"
	"slices"
)

// The search only tells us that no order exists. To explain why, we work out which writes make up each Get's value (its
// chain), and look for a conflict with the operations' times. Throughout this file, operations are indexes in Ops.

// anomaly classifies a contradiction, so that Generate can select questions by kind.
type anomaly uint8

const (
	otherAnomaly    anomaly = iota
	staleRead               // a Get misses a write that has returned
	staleAfterNewer         // a Get misses a write that an earlier Get has seen
	doubledAppend           // a Get sees one Append twice
	wrongOrder              // a Get sees two Appends in an impossible order
)

// explainer finds the argument that a teacher would make against a set of results. It may fail to find one, but any
// argument it does find must be sound. It supports only Put and Append, and needs values that identify their writes.
type explainer struct {
	*History
	writes        []int            // every write to the key
	puts, appends map[string][]int // writes, indexed by value
	appendLengths []int            // the distinct lengths of the appended values

	// remaining is the only mutable field. The explainer gives up once it's negative.
	remaining budget
}

// witness is a Get whose result an argument may use.
type witness struct {
	get   int
	chain chain // nil unless the chain is known to be unique
}

// explainerBudget allows a few comparisons of 5,000 Gets with 5,000 writes each.
const explainerBudget budget = 100_000_000

// newExplainer returns nil if the key has conditional writes, unknown values or empty Appends.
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

// refutesAlone reports whether a Get's result can be refuted without using any other result.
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

// explain returns an argument against the given results on key, or "" if it finds none.
func explain(h *History, key string, results []int) (string, anomaly) {
	if version, found := versionUsedTwice(h.Ops, results); found {
		return fmt.Sprintf("Only one Put can succeed with version %d, because a successful Put increases the version.", version), otherAnomaly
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
		others := slices.Concat(witnesses[:i], witnesses[i+1:])
		if text, kind := e.explainChain(disputed.get, disputed.chain, others); text != "" {
			return text, kind
		}
	}
	return e.explainOppositeOrders(witnesses), otherAnomaly
}

// versionUsedTwice looks for two successful Puts that expected the same version.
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
				return fmt.Sprintf("%s contains %s more than once, but an operation takes effect at most once.", e.describe(get), e.describe(w)), doubledAppend
			}
		}
	}
	if complete {
		return fmt.Sprintf("No sequence of the writes produces the result of %s.", e.describe(get)), otherAnomaly
	}
	return "", otherAnomaly
}

// explainChain explains how a Get's chain conflicts with the order implied by the times and the witnesses' results, or
// returns "".
func (e *explainer) explainChain(get int, c chain, witnesses []witness) (string, anomaly) {
	if c == nil || e.remaining < 0 {
		return "", otherAnomaly
	}
	if text, kind := e.explainMisplacedWrite(get, c, witnesses); text != "" {
		return text, kind
	}
	return e.explainMissingWrite(get, c, witnesses)
}

// explainMisplacedWrite explains why a chain's writes can't take effect in that order before the Get, or returns "".
func (e *explainer) explainMisplacedWrite(get int, c chain, witnesses []witness) (string, anomaly) {
	for k, w := range c {
		if w == initialWrite {
			continue
		}
		if e.Ops[get].precedes(&e.Ops[w]) {
			return fmt.Sprintf("%s returned before %s began, so the Get cannot see that write.", e.describe(get), e.describe(w)), otherAnomaly
		}
		for _, later := range c[k+1:] {
			if why := e.whyBefore(later, w, witnesses); why.exists() {
				return fmt.Sprintf("%s But %s shows these writes in the opposite order.", e.sentence(why), e.describe(get)), wrongOrder
			}
		}
	}
	return "", otherAnomaly
}

// explainMissingWrite argues that another write must take effect between the start of a chain and its Get, or returns
// "". If Wx1 Wx2 Rx1 run one after the other, the chain is Wx1, and the missing write is Wx2.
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
			return e.sentence(beforeGet) + " So the later Get must see this write, but its result doesn't show it.", kind
		}
		return fmt.Sprintf("%s %s So %s takes effect between %s and this Get, but the Get's result doesn't show it.",
			e.sentence(afterPut), e.sentence(beforeGet), e.describe(w), e.describe(c[0])), kind
	}
	return "", otherAnomaly
}
