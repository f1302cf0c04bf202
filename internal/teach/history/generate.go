package history

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

// Practice questions come from rejection sampling: we solve random diagrams until one has the desired verdict and, for
// a "no", the desired anomaly.
//
// Users identify a question by its number, so don't change the order of the random draws.

// The text of a generated question, and the legend of its diagram.
const (
	Question = "Is this history linearizable?"
	Legend   = `Time runs to the right, and x starts empty. Wx1 puts 1, Ax2 appends 2, and Rx12 reads 12. An operation that ends in ... has no reply.`
)

// Generate returns the practice question with the given number, as a diagram with its answer. Yes and no are equally
// likely. Consecutive numbers cycle through the kinds of anomaly. Both verdicts use the same kinds of operations, so
// those don't give the answer away.
func Generate(number uint64) *Answer {
	g := generator{seed: number, anomaly: [...]anomaly{wrongOrder, staleAfterNewer, doubledAppend, staleRead}[number%4]}
	want := [...]check.Answer{check.Yes, check.No}[g.below(2)]
	for {
		h, err := Read(g.diagram())
		if err != nil {
			panic(err) // the generator draws only valid diagrams
		}
		if h.decide(fullBudget) != want {
			continue
		}
		h.generated = true
		a := h.Check()
		if want == check.No && a.anomaly == g.anomaly {
			return a
		}
		if want == check.Yes && needsReordering(a) {
			return a
		}
	}
}

// generator draws random diagrams that may have an anomaly.
type generator struct {
	seed, draws uint64
	anomaly     anomaly
}

// below returns the next random number from 0 to n-1.
func (g *generator) below(n int) int {
	g.draws++
	// The constants just scramble the bits, but changing them would change every question.
	return int(netsim.Below(netsim.Mix(netsim.Mix(g.seed, 0xd1b54a32d192ed03)^g.draws, 0x8ebc6af09c88c6e3), uint64(n)))
}

// needsReordering reports whether running the operations in start order gives a wrong result. If not, a "yes" would be
// too easy.
func needsReordering(a *Answer) bool {
	ops := a.opsOn("x")
	var s state
	for _, o := range ops {
		var reply string
		s, reply = o.apply(s)
		if o.Kind == Get && reply != o.Result {
			return true
		}
	}
	return false
}

// between returns the next random number in [low, high].
func (g *generator) between(low, high int) int { return low + g.below(high-low+1) }

func (g *generator) oneIn(n int) bool { return g.below(n) == 0 }

func (g *generator) usesAppends() bool { return g.anomaly == doubledAppend || g.anomaly == wrongOrder }

// labels returns a question's operations in start order, such as Ax1 Ax2 Rx21 Ax3 Rx2.
func (g *generator) labels() (labels []string) {
	values := []string{"1", "2", "3"}[:g.between(2, 3)]
	if g.anomaly == doubledAppend && g.oneIn(2) {
		values[len(values)-1] = "1" // two Appends of one value are legal
	}
	write := "Wx"
	if g.usesAppends() {
		write = "Ax"
	}
	for _, v := range values {
		labels = append(labels, write+v)
	}

	const writesBeforeFirstGet = 2
	for range g.between(2, 3) {
		get := "Rx" + g.result(values)
		labels = slices.Insert(labels, g.between(writesBeforeFirstGet, len(labels)), get)
	}
	return labels
}

// result picks a Get's result: one written value or, with Appends, possibly several in random order.
func (g *generator) result(values []string) (result string) {
	parts := g.between(1, len(values))
	if !g.usesAppends() {
		parts = 1
	}
	unused := slices.Clone(values)
	for range parts {
		k := g.below(len(unused))
		result += unused[k]
		mayRepeat := g.anomaly == doubledAppend && g.oneIn(3)
		if !mayRepeat {
			unused = slices.Delete(unused, k, k+1)
		}
	}
	return result
}

// draftRow is a client's row under construction. Its text has one byte for each column:
//
//	begin("Wx1", 2)   "  |"
//	end("|", 10)      "  |--Wx1--|"
type draftRow struct {
	text     string
	inFlight string // the current operation's label, or ""
}

func (r draftRow) isBusy() bool { return r.inFlight != "" }

// earliestEnd returns the column that leaves space for the label and a dash on each side.
func (r draftRow) earliestEnd() int { return len(r.text + "-" + r.inFlight + "-") }

func (r *draftRow) begin(label string, column int) {
	r.text += strings.Repeat(" ", column-len(r.text)) + "|"
	r.inFlight = label
}

func (r *draftRow) end(mark string, column int) {
	dashes := strings.Repeat("-", column-len(r.text)-len(r.inFlight))
	middle := len(dashes) / 2
	r.text += dashes[:middle] + r.inFlight + dashes[middle:] + mark
	r.inFlight = ""
}

// diagram draws a diagram for three clients. In each round, a random client either ends its current
// operation or starts the next one.
func (g *generator) diagram() string {
	const barDistance = 2 // the minimum gap, which keeps the bars' order easy to see
	rows := make([]draftRow, 3)
	labels := g.labels()
	column := 0              // the latest bar's column
	var unanswered *draftRow // at most one client gets no reply, and it then stops

	for len(labels) > 0 || slices.ContainsFunc(rows, draftRow.isBusy) {
		switch row := &rows[g.below(len(rows))]; {
		case row.isBusy():
			column = max(column+barDistance, row.earliestEnd())
			isWrite := !strings.HasPrefix(row.inFlight, "R")
			if unanswered == nil && isWrite && g.oneIn(8) {
				unanswered = row
				row.end("...", column)
			} else {
				row.end("|", column)
			}
		case len(labels) > 0 && row != unanswered:
			column += barDistance
			row.begin(labels[0], column)
			labels = labels[1:]
		}
	}
	return joinRows(rows)
}

// joinRows names the clients in the order of their first operations, and omits those without any.
func joinRows(rows []draftRow) string {
	rows = slices.DeleteFunc(rows, func(r draftRow) bool { return r.text == "" })
	firstBar := func(i int) int { return strings.Index(rows[i].text, "|") }
	sort.SliceStable(rows, func(i, k int) bool { return firstBar(i) < firstBar(k) })

	var out strings.Builder
	for i, row := range rows {
		fmt.Fprintf(&out, "C%d:%s\n", i+1, strings.TrimPrefix(row.text, " "))
	}
	return out.String()
}
