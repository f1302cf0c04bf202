package history

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

// This file generates practice questions by trial and error. It draws random diagrams and solves each,
// until one has the wanted answer. A "no" must also show the wanted kind of anomaly.

// The text of a generated question, and the legend of its diagram.
const (
	Question = "Is this history linearizable?"
	Legend   = `Time runs to the right, and x starts empty. Wx1 puts 1, Ax2 appends 2, and Rx12 reads 12. An operation that ends in ... has no reply.`
)

// Generate returns the practice question with a number, as a diagram with its answer. Yes and no are
// equally likely. Successive numbers take the anomalies in turn, and a "yes" has the same kinds of
// operations as a "no", so that they do not reveal the answer.
func Generate(number uint64) *Answer {
	g := generator{seed: number, anomaly: [...]anomaly{wrongOrder, staleAfterNewer, doubledAppend, staleRead}[number%4]}
	want := [...]check.Answer{check.Yes, check.No}[g.below(2)]
	for {
		h, err := Read(g.diagram())
		if err != nil {
			panic(err) // the generator draws only valid diagrams
		}
		if a, _ := h.decide(fullBudget); a.Linearizable != want {
			continue
		}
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
	// The two constants only scramble the bits. Other ones would change the question of every number.
	return int(netsim.Below(netsim.Mix(netsim.Mix(g.seed, 0xd1b54a32d192ed03)^g.draws, 0x8ebc6af09c88c6e3), uint64(n)))
}

// needsReordering reports whether the order of the starts does not explain the results. Otherwise a "yes"
// would be too easy.
func needsReordering(a *Answer) bool {
	ops, _ := a.opsOn("x")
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

// labels returns the operations of a question in the order of their starts. Each Get reads the result of
// some of the writes in a random order.
func (g *generator) labels() []string {
	values := []string{"1", "2", "3"}[:2+g.below(2)]
	appends := g.anomaly == doubledAppend || g.anomaly == wrongOrder
	if g.anomaly == doubledAppend && g.below(2) == 0 {
		values[len(values)-1] = "1" // two Appends of one value are legal
	}
	write := "Wx"
	if appends {
		write = "Ax"
	}
	var labels []string
	for _, v := range values {
		labels = append(labels, write+v)
	}
	for range 2 + g.below(2) {
		result, unused := "", slices.Clone(values)
		for n := 1 + g.below(len(values)); n > 0 && (appends || result == ""); n-- {
			k := g.below(len(unused))
			result += unused[k]
			mayRepeat := g.anomaly == doubledAppend && g.below(3) == 0
			if !mayRepeat {
				unused = slices.Delete(unused, k, k+1)
			}
		}
		labels = slices.Insert(labels, 2+g.below(len(labels)-1), "Rx"+result)
	}
	return labels
}

// diagram draws a diagram for three clients. In each round, a random client either ends its current
// operation or starts the next one. No two bars share a column.
func (g *generator) diagram() string {
	var rows, inFlight [3]string // inFlight has the label of each client's current operation
	var start [3]int             // the column of its first bar
	labels := g.labels()
	column := 0
	unanswered := -1 // the client whose write got no reply; it starts no further operation
	for len(labels) > 0 || inFlight != [3]string{} {
		switch client := g.below(3); {
		case inFlight[client] != "":
			column = max(column+2, start[client]+len(inFlight[client])+3)
			dashes := column - start[client] - 1 - len(inFlight[client])
			end := "|"
			if unanswered < 0 && inFlight[client][0] != 'R' && g.below(8) == 0 {
				unanswered = client
				end = "..."
			}
			rows[client] += strings.Repeat("-", dashes/2) + inFlight[client] + strings.Repeat("-", dashes-dashes/2) + end
			inFlight[client] = ""
		case len(labels) > 0 && client != unanswered:
			column += 2
			rows[client] += strings.Repeat(" ", column-len(rows[client])) + "|"
			inFlight[client] = labels[0]
			start[client] = column
			labels = labels[1:]
		}
	}
	used := slices.DeleteFunc(rows[:], func(row string) bool { return row == "" })
	sort.SliceStable(used, func(i, k int) bool { return strings.Index(used[i], "|") < strings.Index(used[k], "|") })
	var out strings.Builder
	for client, row := range used {
		fmt.Fprintf(&out, "C%d:%s\n", client+1, row[1:])
	}
	return out.String()
}
