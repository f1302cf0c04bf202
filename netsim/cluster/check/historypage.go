package check

import (
	"cmp"
	"fmt"
	"html"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/words"
	"raftarium/kv"
)

// This file draws a run's history with Porcupine. The page must agree with the verdict, but Porcupine's search may take
// forever, and marks an error wherever it stops. So our own search finds each key's order, and Porcupine gets a model
// that accepts only that order.

// htmlOperations is how many results the page shows for each key.
const htmlOperations = 1_000

// historyPage holds the contents of the page.
type historyPage struct {
	orders [][]porcupine.Operation // one for each key; the inputs are of type *pageStep
	bars   []porcupine.Annotation  // the operations that have no place in an order
	wrong  []string                // describes each key's first wrong result

	// The quoted names of the keys that aren't drawn in full.
	cutAtLimit, cutAtWrong, cutAtStart, unordered []string
}

// pageStep is an operation in a key's order. It's also the model's state after that operation.
type pageStep struct {
	previous *pageStep // nil for the first step that is drawn
	legal    bool
	text     string
	value    valueHash
	tail     string // the value's last bytes
}

// newHistoryPage searches j's history. It modifies j.
func newHistoryPage(j *Judge) *historyPage {
	svc := &j.service
	_, found := svc.searchAllKeys()
	found = slices.Concat(j.Quick().Violations, found)

	p := new(historyPage)
	budget := newSearchBudget(finalSteps)
	for k, ops := range byKey(&svc.history, &svc.clients, len(svc.model.keys)) {
		key := &svc.model.keys[k]
		for i, r := range ops {
			ops[i] = key.amend(r)
		}
		p.addKey(key, ops, found, &budget.ordering)
	}
	return p
}

// addKey draws a key up to its first wrong result, or else its first results. ops is in return order.
func (p *historyPage) addKey(key *keyState, ops []*historyOp, found []Violation, budget *int) {
	name := strconv.Quote(key.name)
	var wrong *historyOp
	if i, text := firstWrongResult(key.name, ops, found); i >= 0 {
		wrong = ops[i]
		p.wrong = append(p.wrong, text)
		if slices.ContainsFunc(ops[i+1:], func(r *historyOp) bool { return !r.pending() || r.call > wrong.ret }) {
			p.cutAtWrong = append(p.cutAtWrong, name)
		}
		ops = historyUpTo(ops, i+1)
	} else if len(ops) > htmlOperations && !ops[htmlOperations-1].pending() {
		p.cutAtLimit = append(p.cutAtLimit, name)
		ops = historyUpTo(ops, htmlOperations)
	}

	order, ok := findOrder(key, ops, wrong, budget)
	if !ok {
		p.unordered = append(p.unordered, name)
	}
	ordered := map[*historyOp]bool{}
	for _, r := range order {
		ordered[r] = true
	}
	rest := slices.DeleteFunc(slices.Clone(ops), func(r *historyOp) bool { return ordered[r] })

	// Only the results just before a late wrong result fit. Pending writes come on top of the limit.
	pending := len(ops) - len(slices.DeleteFunc(slices.Clone(ops), (*historyOp).pending))
	limit := htmlOperations + pending
	if len(order) > limit || len(rest) > limit {
		p.cutAtStart = append(p.cutAtStart, name)
	}
	p.addOrder(key.name, order, max(len(order)-limit, 0))
	for _, r := range rest[max(len(rest)-limit, 0):] {
		bar := porcupine.Annotation{ClientId: int(r.client) - 1, Start: int64(r.call), End: int64(r.ret), Description: barText(key.name, r)}
		if r == wrong {
			bar.BackgroundColor = "#ff8080"
		}
		p.bars = append(p.bars, bar)
	}
}

// firstWrongResult returns the index of the first operation that a violation blames, and the violation's text. The
// index is -1 if there is none.
func firstWrongResult(key string, ops []*historyOp, found []Violation) (index int, text string) {
	index = -1
	for _, v := range found {
		wrong, ok := v.evidence.(WrongResult)
		if !ok || v.Key != key {
			continue
		}
		i := slices.IndexFunc(ops, func(r *historyOp) bool { return r.event == v.Event && r.operation(key) == wrong.Operation })
		if i >= 0 && (index < 0 || i < index) {
			index, text = i, v.Text
		}
	}
	return index, text
}

// findOrder returns a linearization of ops, and deducts its steps from budget. It may omit pending writes. If wrong
// isn't nil, the order explains the other results, and ends with wrong. ok is false if the search gave up.
func findOrder(key *keyState, ops []*historyOp, wrong *historyOp, budget *int) (order []*historyOp, ok bool) {
	var withoutResult *historyOp
	calls := make([]Call, len(ops))
	for i, r := range ops {
		if r == wrong {
			withoutResult = new(*r)
			withoutResult.ret = noReturn
			r = withoutResult
		}
		calls[i].r = r
	}
	slices.SortFunc(calls, func(a, b Call) int { return cmp.Compare(a.r.call, b.r.call) })

	pr := prover{calls, key.rejectedResults, recoverResults(calls)}
	search := newOrderSearch(calls, observedBy(pr))
	// A key gets enough steps for the log order, even if earlier keys have used up the budget.
	answer, cost := search.run(pr, max(*budget, len(ops)*recheckSteps))
	*budget -= cost
	if answer != Yes {
		return nil, false
	}

	for _, m := range search.path {
		if calls[m.call].r == withoutResult {
			break
		}
		order = append(order, calls[m.call].r)
	}
	if wrong != nil && order != nil { // Porcupine marks an error only after a valid step
		order = append(order, wrong)
	}
	return order, true
}

// addOrder adds order[first:], with the value after each operation.
func (p *historyPage) addOrder(key string, order []*historyOp, first int) {
	var drawn []porcupine.Operation
	before := new(pageStep)
	for i, r := range order {
		legal, next := r.step(before.value)
		step := &pageStep{legal: legal, text: barText(key, r), value: next.(valueHash), tail: before.tail}
		switch {
		case r.kind == kv.Append:
			step.tail = tailOf(before.tail + r.value)
		case step.value != before.value:
			step.tail = tailOf(r.value)
		}
		if i > first {
			step.previous = before
		}
		if i >= first {
			drawn = append(drawn, porcupine.Operation{ClientId: int(r.client) - 1, Input: step, Call: int64(r.call), Return: int64(r.ret)})
		}
		before = step
	}
	if drawn != nil {
		p.orders = append(p.orders, drawn)
	}
}

func barText(key string, r *historyOp) string {
	op := opText(r.op(key))
	switch {
	case r.pending() && r.retAt != never: // see historyUpTo
		return op + " returned later"
	case r.pending(), r.kind == kv.Get, r.kind == kv.CompareAndSwap:
		return op + " " + r.result()
	}
	return op
}

// omissions returns a sentence for each way in which keys are cut short.
func (p *historyPage) omissions() (lines []string) {
	const maxNames = 5
	add := func(keys []string, format string) {
		noun := words.ByCount(len(keys), "the key ", "the keys ")
		if len(keys) > maxNames+1 {
			keys = append(slices.Clone(keys[:maxNames]), fmt.Sprint(len(keys)-maxNames, " others"))
		}
		if len(keys) > 0 {
			lines = append(lines, fmt.Sprintf(format, noun+words.Join(keys, "and")))
		}
	}
	add(p.cutAtLimit, "For %s, the page shows only the first 1,000 results.")
	add(p.cutAtWrong, "For %s, the page ends at the first wrong result.")
	add(p.cutAtStart, "For %s, the page starts about 1,000 results before the wrong one.")
	add(p.unordered, "For %s, the search for an order gave up, so the page shows plain grey bars.")
	return lines
}

// emptyHistory is the page for a run without operations to draw.
const emptyHistory = `<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<title>No operations</title>
<p>There is nothing to draw: the clients started no operations, or only Gets that never returned.
</html>
`

func (p *historyPage) write(w io.Writer) error {
	if p.orders == nil && p.bars == nil {
		_, err := io.WriteString(w, emptyHistory)
		return err
	}
	model := p.model()
	_, info := porcupine.CheckOperationsVerbose(model, nil, 0)
	info.AddAnnotations(p.bars)
	var page strings.Builder
	if err := porcupine.Visualize(model, info, &page); err != nil {
		return fmt.Errorf("cannot draw the history: %w", err)
	}

	// The margin leaves room for Porcupine's legend.
	notes := `<div style="margin-top: 45px; max-width: 60em"><p>Row 0 shows the client C1, row 1 shows C2, and so on.</p>`
	for _, text := range p.wrong {
		notes += "<p><strong>Not linearizable:</strong> " + html.EscapeString(text) + "</p>"
	}
	for _, text := range p.omissions() {
		notes += "<p>" + html.EscapeString(text) + "</p>"
	}
	const canvas = `<div id="canvas">`
	_, err := io.WriteString(w, strings.Replace(page.String(), canvas, notes+"</div>"+canvas, 1))
	return err
}

// model returns a Porcupine model whose partitions are the keys' orders, and which accepts no other order.
func (p *historyPage) model() porcupine.Model {
	return porcupine.Model{
		Partition: func([]porcupine.Operation) [][]porcupine.Operation { return p.orders },
		Init:      func() any { return (*pageStep)(nil) },
		Step: func(state, input, _ any) (bool, any) {
			step := input.(*pageStep)
			return step.legal && step.previous == state, step
		},
		DescribeOperation: func(input, _ any) string { return input.(*pageStep).text },
		// Porcupine's page inserts states as raw HTML, so unlike operations they need escaping.
		DescribeState: func(state any) string {
			s := state.(*pageStep)
			if uint64(len(s.tail)) < s.value.n {
				return html.EscapeString(fmt.Sprintf("%d bytes that end in %q", s.value.n, s.tail))
			}
			return html.EscapeString(strconv.Quote(s.tail))
		},
	}
}
