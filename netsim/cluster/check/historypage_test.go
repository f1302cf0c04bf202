package check

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
)

// drawnPage is the data that Porcupine's script draws.
type drawnPage struct {
	Partitions []struct {
		History               []struct{ Description string }
		PartialLinearizations [][]struct{ Index int }
	}
	Annotations []struct{ Description, BackgroundColor string }
}

func drawPage(t *testing.T, write func(io.Writer) error) (text string, page drawnPage) {
	t.Helper()
	var b strings.Builder
	if err := write(&b); err != nil {
		t.Fatalf("WriteHTML: %v", err)
	}
	_, data, _ := strings.Cut(b.String(), "const data = ")
	if err := json.NewDecoder(strings.NewReader(data)).Decode(&page); err != nil {
		t.Fatalf("decoding the page's data: %v", err)
	}
	return b.String(), page
}

// errors returns the operations that the page shows in red, or leaves out of their key's order.
func (p drawnPage) errors() (list []string) {
	for _, key := range p.Partitions {
		explained := map[int]bool{}
		for _, order := range key.PartialLinearizations {
			for _, step := range order {
				explained[step.Index] = true
			}
		}
		for i, o := range key.History {
			if !explained[i] {
				list = append(list, o.Description)
			}
		}
	}
	for _, bar := range p.Annotations {
		if bar.BackgroundColor != "" {
			list = append(list, bar.Description)
		}
	}
	return list
}

// The rule: the page marks the results that the verdict calls wrong, and no others.
func TestThePageOfAHistoryAgreesWithTheVerdict(t *testing.T) {
	for seed := range uint64(40) {
		clients, operations := 2+int(seed%5)*3, 100
		if seed < 6 {
			operations = 3 * htmlOperations
		}
		j := register(rand.New(rand.NewPCG(seed, 9)), clients, 1, operations, true, seed%2 == 1)

		_, page := drawPage(t, j.History().WriteHTML)

		what := fmt.Sprintf("seed %d: the errors on the page", seed)
		if j.Final().Linearizable != No {
			expect.Len(t, what, page.errors(), 0)
		} else if expect.Len(t, what, page.errors(), 1) {
			expect.Contains(t, what, page.errors()[0], `returned "a lie"`)
		}
	}
}

func TestThePageOfAHistoryStatesItsCuts(t *testing.T) {
	for _, c := range []struct {
		operations int
		lie        bool
		want       []string
	}{
		{100, false, nil},
		{100, true, []string{"ends at the first wrong result"}},
		{3 * htmlOperations, false, []string{"only the first 1,000 results"}},
		{3 * htmlOperations, true, []string{"ends at the first wrong result", "starts about 1,000 results before"}},
	} {
		h := register(rand.New(rand.NewPCG(5, 5)), 3, 1, c.operations, true, c.lie).History()

		text, _ := drawPage(t, h.WriteHTML)

		what := fmt.Sprintf("%d operations, a wrong one: %t", c.operations, c.lie)
		expect.Len(t, what+": the omissions", h.Omissions(), len(c.want))
		expect.Contains(t, what+": the omissions", strings.Join(h.Omissions(), " "), c.want...)
		for _, want := range c.want {
			expect.Equal(t, what+": the page says "+want, strings.Contains(text, want), true)
		}
	}
}

func TestAWrongFirstResultIsMarked(t *testing.T) {
	p := led()
	p.do(1, 1, get("x"), "a lie")

	_, page := drawPage(t, p.j.History().WriteHTML)

	expect.Len(t, "the errors on the page", page.errors(), 1)
}

func TestAnUndecidedKeyIsDrawnAsPlainBars(t *testing.T) {
	// Without the log's order, the search must try the orders of 40 writes, none of which explains both Gets.
	key := &keyState{name: "x"}
	var ops []*historyOp
	for i := range uint64(40) {
		ops = append(ops, &historyOp{client: 1, kind: kv.Put, value: fmt.Sprint(i % 20), call: i + 1, ret: 100 + i})
	}
	for i, result := range []string{"1", "2"} {
		ops = append(ops, &historyOp{client: 2, kind: kv.Get, resultDigest: valueOf(result).digest(), call: uint64(200 + 2*i), ret: uint64(201 + 2*i)})
	}
	p := new(historyPage)
	p.addKey(key, ops, nil, new(0))

	text, page := drawPage(t, p.write)

	expect.Len(t, "the errors on the page", page.errors(), 0)
	expect.Len(t, "the plain bars", page.Annotations, len(ops))
	expect.Equal(t, "the page says that the search gave up", strings.Contains(text, "gave up"), true)
}
