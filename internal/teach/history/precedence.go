package history

import (
	"fmt"
	"slices"
	"strings"
)

// This file finds reasons why one operation must take effect before another. Operations are indexes in Ops, and a Get
// "saw" the writes in its chain.

// precedence explains why one operation takes effect before another. It's formatted lazily, because most are discarded
// and describing an operation takes a pass over the history.
type precedence struct {
	format string
	ops    [3]int
}

func (p precedence) exists() bool { return p.format != "" }

func (e *explainer) sentence(p precedence) string {
	var names []any
	for _, i := range p.ops[:strings.Count(p.format, "%s")] {
		names = append(names, e.describe(i))
	}
	return fmt.Sprintf(p.format, names...)
}

// whyBefore returns the reason why write a takes effect before operation b, if it finds one.
func (e *explainer) whyBefore(a, b int, witnesses []witness) precedence {
	e.remaining--
	if e.Ops[a].precedes(&e.Ops[b]) {
		return precedence{"%s returned before %s began.", [3]int{a, b}}
	}
	for _, w := range witnesses {
		if e.remaining < 0 {
			break
		}
		const comparisonCost = 4
		e.remaining -= budget(comparisonCost + len(w.chain))
		if why := e.shownBy(w, a, b); why.exists() {
			return why
		}
	}
	return precedence{}
}

// shownBy returns the reason, if any, why the witness's result orders write a before operation b.
func (e *explainer) shownBy(w witness, a, b int) precedence {
	get, seen := w.get, w.chain
	placeOfA, placeOfB := slices.Index(seen, a), slices.Index(seen, b)
	sawA, sawB := placeOfA >= 0, placeOfB >= 0
	named := [3]int{get, a, b}

	switch {
	case sawA && e.Ops[get].precedes(&e.Ops[b]):
		return precedence{"%s saw %s, and returned before %s began.", named}
	case sawA && placeOfB > placeOfA:
		return precedence{"%s shows %s before %s.", named}
	case !sawA && sawB && e.Ops[a].precedes(&e.Ops[get]):
		// a took effect before the Get but left no trace, so b's chain must have overwritten it.
		return precedence{"%s began after %s had returned, so %s would have to be the later of these writes.", named}
	}
	return precedence{}
}

// observedOrder is evidence for the order of two writes: the first Get saw one, and a later Get the other.
type observedOrder struct {
	firstGet, laterGet     int
	firstWrite, laterWrite int
}

// observedOrders infers the order of Puts from pairs of non-overlapping Gets. If the later Get's chain starts with a
// different Put, that Put must have overwritten the one that the first Get saw.
func (e *explainer) observedOrders(witnesses []witness) (orders []observedOrder) {
	for _, first := range witnesses {
		for _, later := range witnesses {
			seen, seenLater := first.chain, later.chain
			if seen == nil || seenLater == nil || !e.Ops[first.get].precedes(&e.Ops[later.get]) {
				continue
			}
			bothPuts := seen[0] != initialWrite && seenLater[0] != initialWrite
			if bothPuts && seen[0] != seenLater[0] {
				orders = append(orders, observedOrder{first.get, later.get, seen[0], seenLater[0]})
			}
		}
	}
	return orders
}

// explainOppositeOrders returns the argument that Gets see two Puts in both orders, or "".
func (e *explainer) explainOppositeOrders(witnesses []witness) string {
	because := func(o observedOrder) string {
		return fmt.Sprintf("%s returned before %s began, so %s must take effect before %s.",
			e.describe(o.firstGet), e.describe(o.laterGet), e.describe(o.firstWrite), e.describe(o.laterWrite))
	}
	orders := e.observedOrders(witnesses)
	for i, a := range orders {
		e.remaining -= budget(len(orders) - i)
		if e.remaining < 0 {
			break
		}
		for _, b := range orders[i+1:] {
			if a.firstWrite == b.laterWrite && a.laterWrite == b.firstWrite {
				return "The Gets need the same two writes in opposite orders. " + because(a) + " But " + because(b)
			}
		}
	}
	return ""
}
