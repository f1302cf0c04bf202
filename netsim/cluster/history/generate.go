package history

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

// The text of a generated question, and the legend of its diagram.
const (
	Question = "Is this history linearizable?"
	Legend   = `Time runs to the right, and x starts empty. Wx1 puts 1, Ax2 appends 2, and Rx12 reads 12. An operation that ends in ... has no reply.`
)

// Generate returns the practice question with a number, as a diagram with its answer. Yes and no are
// equally likely. Successive numbers take the traps in turn, and a "yes" resembles its trap.
func Generate(number uint64) *Answer {
	g := generator{seed: number, trap: [...]trap{wrongOrder, staleAfterNewer, doubledAppend, staleRead}[number%4]}
	want := [...]check.Answer{check.Yes, check.No}[g.below(2)]
	for {
		h, err := Read(g.diagram())
		if err != nil {
			panic(err) // the generator draws only valid diagrams
		}
		if a, _ := h.decide(fullBudget); a.Linearizable != want {
			continue
		}
		if a := h.Check(); want == check.No && a.trap == g.trap || want == check.Yes && surprises(a) {
			return a
		}
	}
}

type generator struct {
	seed, count uint64
	trap        trap
}

func (g *generator) below(n int) int {
	g.count++
	return int(netsim.Below(netsim.Mix(netsim.Mix(g.seed, 0xd1b54a32d192ed03)^g.count, 0x8ebc6af09c88c6e3), uint64(n)))
}

// surprises reports whether the order of the starts does not explain the results.
func surprises(a *Answer) bool {
	ops, _ := a.on("x")
	var s state
	for _, o := range ops {
		var reply string
		if s, reply = o.apply(s); o.Kind == Get && reply != o.Result {
			return true
		}
	}
	return false
}

// labels returns the operations of a question in the order of their starts. Each Get reads the result of
// some of the writes in a random order.
func (g *generator) labels() []string {
	values := []string{"1", "2", "3"}[:2+g.below(2)]
	appends := g.trap == doubledAppend || g.trap == wrongOrder
	if g.trap == doubledAppend && g.below(2) == 0 {
		values[len(values)-1] = "1" // two Appends of one value are legal
	}
	var labels []string
	for _, v := range values {
		labels = append(labels, map[bool]string{false: "Wx", true: "Ax"}[appends]+v)
	}
	for range 2 + g.below(2) {
		result, left := "", slices.Clone(values)
		for n := 1 + g.below(len(values)); n > 0 && (appends || result == ""); n-- {
			k := g.below(len(left))
			if result += left[k]; g.trap != doubledAppend || g.below(3) > 0 {
				left = slices.Delete(left, k, k+1)
			}
		}
		labels = slices.Insert(labels, 2+g.below(len(labels)-1), "Rx"+result)
	}
	return labels
}

// diagram draws random intervals for three clients. No two bars share a column.
func (g *generator) diagram() string {
	var rows, open [3]string
	var since [3]int
	labels, column, silent := g.labels(), 0, -1
	for len(labels) > 0 || open != [3]string{} {
		switch c := g.below(3); {
		case open[c] != "":
			column = max(column+2, since[c]+len(open[c])+3)
			dashes, end := column-since[c]-1-len(open[c]), "|"
			if silent < 0 && open[c][0] != 'R' && g.below(8) == 0 {
				silent, end = c, "..."
			}
			rows[c] += strings.Repeat("-", dashes/2) + open[c] + strings.Repeat("-", dashes-dashes/2) + end
			open[c] = ""
		case len(labels) > 0 && c != silent:
			column += 2
			rows[c] += strings.Repeat(" ", column-len(rows[c])) + "|"
			open[c], since[c], labels = labels[0], column, labels[1:]
		}
	}
	used := slices.DeleteFunc(rows[:], func(row string) bool { return row == "" })
	sort.SliceStable(used, func(i, k int) bool { return strings.Index(used[i], "|") < strings.Index(used[k], "|") })
	var b strings.Builder
	for c, row := range used {
		fmt.Fprintf(&b, "C%d:%s\n", c+1, row[1:])
	}
	return b.String()
}
