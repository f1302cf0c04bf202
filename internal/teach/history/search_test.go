package history

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
)

// plainOp is an operation of the plain enumeration, which shares no code with the search. The end -1 is
// no reply.
type plainOp struct {
	client, start, end, version   int
	verb, key, old, value, result string
}

type plainKey struct {
	value   string
	version int
}

type plainHistory struct {
	ops      []plainOp
	initial  map[string]plainKey
	versions bool
}

func (p *plainHistory) quoteIfNeeded(k plainKey) string {
	switch {
	case p.versions && k.version == 0:
		return "ErrNoKey"
	case p.versions:
		return fmt.Sprint(k.value, " v", k.version)
	case k.value == "":
		return `""`
	}
	return k.value
}

func (p *plainHistory) run(o plainOp, keys map[string]plainKey) (result string) {
	k := keys[o.key]
	switch o.verb {
	case "get":
		return p.quoteIfNeeded(k)
	case "append":
		o.value = k.value + o.value
	case "cas":
		if result = "ok"; k.value != o.old {
			return "fail"
		}
	case "vput":
		if result = "OK"; k.version == 0 && o.version > 0 {
			return "ErrNoKey"
		} else if k.version != o.version {
			return "ErrVersion"
		}
	}
	keys[o.key] = plainKey{o.value, k.version + 1}
	return result
}

// valid replays an order. It returns the outcomes, or nil if the order breaks a result or real time.
func (p *plainHistory) valid(order []int) (outcomes []string) {
	for i, o := range p.ops {
		if o.end >= 0 && !slices.Contains(order, i) {
			return nil
		}
	}
	for n, i := range order {
		o := p.ops[i]
		for _, later := range order[n+1:] {
			l := p.ops[later]
			instant := l.start == l.end && o.start == o.end // then the lines give the client's order
			if l.end >= 0 && l.end < o.start || l.client == o.client && l.end == o.start && (!instant || later < i) {
				return nil
			}
		}
	}

	keys := maps.Clone(p.initial)
	for _, i := range order {
		o := p.ops[i]
		if got := p.run(o, keys); o.result == "?" {
			outcomes = append(outcomes, fmt.Sprint(i, "=", got))
		} else if o.end >= 0 && o.result != "ErrMaybe" && got != o.result {
			return nil
		}
	}
	for _, o := range p.ops {
		outcomes = append(outcomes, o.key+"="+p.quoteIfNeeded(keys[o.key]))
	}
	return outcomes
}

// enumerate tries each permutation of each subset, with all keys together.
func (p *plainHistory) enumerate() []string {
	all := map[string]bool{}
	var try func(order []int)
	try = func(order []int) {
		for _, o := range p.valid(order) {
			all[o] = true
		}
		for i := range p.ops {
			if !slices.Contains(order, i) {
				try(append(order, i))
			}
		}
	}
	try(make([]int, 0, len(p.ops)))
	return slices.Sorted(maps.Keys(all))
}

func (p *plainHistory) String() string {
	var b strings.Builder
	for _, o := range p.ops {
		end, verb, version := "-", o.verb, ""
		if o.end >= 0 {
			end = fmt.Sprint(o.end)
		}
		if verb == "vput" {
			verb, version = "put", fmt.Sprint("v", o.version)
		}
		if o.verb == "cas" && o.old == "" {
			o.old = `""`
		}
		if o.result != "" {
			o.result = "-> " + o.result
		}
		fmt.Fprintln(&b, fmt.Sprint("c", o.client), o.start, end, verb, o.key, o.old, o.value, version, o.result)
	}
	for key, k := range p.initial {
		fmt.Fprintln(&b, "initial", key, p.quoteIfNeeded(k))
	}
	return b.String()
}

// randomHistory takes its results from one order, which may break real time, and then changes some.
func randomHistory(r *rand.Rand) *plainHistory {
	verbs := [][]string{{"get", "put"}, {"get", "append"}, {"get", "get", "put", "append"}, {"get", "put", "cas", "cas", "append"}, {"get", "vput", "vput"}}[r.IntN(5)]
	p := &plainHistory{initial: map[string]plainKey{}, versions: verbs[1] == "vput"}
	if r.IntN(3) == 0 {
		p.initial["x"] = plainKey{"1", 1}
	}
	keys, two, unique := maps.Clone(p.initial), !p.versions && r.IntN(4) == 0, r.IntN(2) == 0
	for i := range 2 + r.IntN(5) {
		o := plainOp{client: r.IntN(3), start: i + r.IntN(6), verb: verbs[r.IntN(len(verbs))], key: "x", version: r.IntN(3)}
		if o.end = o.start + r.IntN(4); i == 0 && p.versions {
			o.verb = "vput"
		} else if i > 0 && two && r.IntN(2) == 0 {
			o.key = "y"
		}
		if o.verb != "get" {
			if o.value = fmt.Sprint(1 + r.IntN(2)); unique {
				o.value = fmt.Sprint(i + 2)
			}
		}
		if o.verb == "cas" {
			o.old = []string{"", "1", "2", keys[o.key].value}[r.IntN(4)]
		}
		if r.IntN(12) == 0 { // it takes effect twice
			p.run(o, keys)
		}
		switch o.result = p.run(o, keys); {
		case r.IntN(6) == 0:
			o.end, o.result = -1, ""
		case o.result != "" && r.IntN(5) == 0:
			o.result = "?"
		case o.verb == "vput" && r.IntN(3) == 0:
			o.result = []string{"ErrMaybe", "ErrMaybe", "OK"}[r.IntN(3)]
		}
		p.ops = append(p.ops, o)
	}
	return p
}

// listedOutcomes returns an answer's possible results and final values, in the format of enumerate.
func listedOutcomes(a *Answer) []string {
	var all []string
	for _, o := range a.Results {
		for _, v := range o.Values {
			all = append(all, fmt.Sprint(o.Op, "=", v))
		}
	}
	for _, o := range a.Finals {
		for _, v := range o.Values {
			all = append(all, o.Key+"="+v)
		}
	}
	slices.Sort(all)
	return all
}

var anomalyLabels = [...]string{
	staleRead: "/staleRead", staleAfterNewer: "/staleAfterNewer", doubledAppend: "/doubledAppend", wrongOrder: "/wrongOrder",
}

func TestAnswersAgreeWithAPlainEnumeration(t *testing.T) {
	counts := map[string]int{}
	for seed := range uint64(slow.Count(200, 2000)) {
		p := randomHistory(rand.New(rand.NewPCG(seed, 43)))
		a, want := answer(t, p.String()), p.enumerate()
		fail := func(format string, args ...any) {
			t.Helper()
			t.Fatalf("seed %d: %s\n%v%s", seed, fmt.Sprintf(format, args...), p, said(a))
		}
		if !a.Decided() {
			fail("the answer is incomplete, want a verdict and all possible results")
		}
		if (a.Linearizable == check.Yes) != (want != nil) {
			fail("linearizable is %s, but trying all orders gives the opposite", a.Linearizable)
		}
		if got := listedOutcomes(a); !slices.Equal(got, want) {
			fail("the outcomes are %v, want %v (operation=result, key=final value)", got, want)
		}
		counts[fmt.Sprint(a.Linearizable, anomalyLabels[a.anomaly])]++
		if part := (refuter{a.History, "x"}).refuteOneGet(fullBudget); part != nil {
			if wrong := p.checkProof(part.Proof); wrong != "" {
				fail("the single result %v isn't a proof: %s", part.Proof, wrong)
			}
		}
		if a.Linearizable == check.No {
			if wrong := p.checkProof(a.Proof); wrong != "" {
				fail("the proof %v is wrong: %s", a.Proof, wrong)
			}
			if !a.Minimal {
				fail("the proof %v has Minimal = false, want true", a.Proof)
			}
			if want := "can return only"; !strings.Contains(a.Reason, want) {
				fail("the reason is %q, want %q in it", a.Reason, want)
			}
			continue
		}
		var order []int
		for n, s := range a.Order {
			order = append(order, s.Op)
			if o := a.Ops[s.Op]; s.Point < o.Start || s.Point > o.End {
				fail("linearization point %d is at %v, want it within its operation, %v to %v", n+1, s.Point, o.Start, o.End)
			}
			if n > 0 && s.Point < a.Order[n-1].Point {
				fail("linearization point %d is at %v, want it no earlier than the previous one at %v", n+1, s.Point, a.Order[n-1].Point)
			}
		}
		if p.valid(order) == nil {
			fail("the order %v contradicts a result or real time, want a valid one", order)
		}
		var index []int
		for _, o := range a.opsOn("x") {
			index = append(index, o.index)
		}
		if text, _ := explain(a.History, "x", slices.DeleteFunc(index, func(i int) bool { return !a.Ops[i].hasStatedResult() })); text != "" {
			fail("explain returns %q, want no argument against a linearizable history", text)
		}
	}
	if t.Log(counts); len(counts) < 4 {
		t.Errorf("got the counts by verdict and anomaly %v, want at least 4 kinds", counts)
	}
}

// checkProof returns the fault of a set of results, or "" if it is a minimal contradiction.
func (p *plainHistory) checkProof(proof []int) string {
	for _, spared := range append([]int{-1}, proof...) {
		q := *p
		q.ops = slices.Clone(p.ops)
		for i, o := range q.ops {
			if o.result != "" && (i == spared || !slices.Contains(proof, i)) {
				q.ops[i].result = "?"
			}
		}
		if explained := q.enumerate() != nil; explained && spared < 0 {
			return "a valid order explains all of its results"
		} else if !explained && spared >= 0 {
			return fmt.Sprintf("its results contradict each other even without result %d", spared)
		}
	}
	return ""
}

// overlapping returns n concurrent operations, with the values 1 to n.
func overlapping(n int, verb string) (text string) {
	for i := range n {
		text += fmt.Sprintf("c%d 0 9 %s x %d\n", i, verb, i+1)
	}
	return text
}

func TestASmallLimitNeverGivesAWrongAnswer(t *testing.T) {
	unknown := 0
	for seed := range uint64(300) {
		full := answer(t, randomHistory(rand.New(rand.NewPCG(seed, 44))).String())
		a := full.checkWithin(budget(seed * 4))
		if a.Linearizable == check.Unknown {
			unknown++
			continue
		}
		if a.Linearizable != full.Linearizable {
			t.Fatalf("seed %d: a small limit gives the verdict %s, want unknown or %s for\n%s", seed, a.Linearizable, full.Linearizable, a.Text)
		}
		if a.Minimal && !slices.Equal(a.Proof, full.Proof) {
			t.Fatalf("seed %d: for\n%sa small limit gives\n%s\nwant the same minimal proof as in\n%s", seed, a.Text, said(a), said(full))
		}
		want := append(full.Results, full.Finals...)
		for i, o := range append(a.Results, a.Finals...) {
			if o.Complete && len(o.Values) != len(want[i].Values) {
				t.Fatalf("seed %d: a small limit calls the values %q complete, want all of %q for\n%s", seed, o.Values, want[i].Values, a.Text)
			}
			if slices.ContainsFunc(o.Values, func(v string) bool { return !slices.Contains(want[i].Values, v) }) {
				t.Fatalf("seed %d: a small limit lists the values %q, want a subset of %q for\n%s", seed, o.Values, want[i].Values, a.Text)
			}
		}
	}
	if unknown == 0 || unknown == 300 {
		t.Errorf("%d answers are unknown, want some of the 300, but not all", unknown)
	}
}

func TestGeneratedQuestionsCoverEachAnomalyAndHaveTheRightAnswer(t *testing.T) {
	counts := map[string]int{}
	for number := range uint64(slow.Count(24, 150)) {
		a := Generate(number)
		p := &plainHistory{initial: map[string]plainKey{}}
		for _, o := range a.Ops {
			end := int(o.End / unit % 1000)
			if o.Pending() {
				end = -1
			}
			p.ops = append(p.ops, plainOp{start: int(o.Start / unit), end: end, verb: []string{"get", "put", "append"}[o.Kind], key: o.Key, value: o.Value, result: o.Result})
		}
		if (p.enumerate() != nil) != (a.Linearizable == check.Yes) {
			t.Fatalf("question %d: linearizable is %s, but trying all orders gives the opposite:\n%s%s", number, a.Linearizable, a.Text, said(a))
		}
		if Generate(number).Text != a.Text {
			t.Fatalf("question %d: a second Generate gives\n%swant the same text as the first:\n%s", number, Generate(number).Text, a.Text)
		}
		counts[fmt.Sprint(a.Linearizable, anomalyLabels[a.anomaly])]++
	}
	if t.Log(counts); len(counts) != 5 {
		t.Errorf("got the counts by verdict and anomaly %v, want a yes, and a no for each of the four anomalies", counts)
	}
}

func BenchmarkCheck(b *testing.B) {
	for _, c := range [][2]string{
		{"exam", example},
		{"all-results-beyond-the-limit", overlapping(12, "append") + "c 10 11 get x -> ?"},
		{"unknown", overlapping(30, "put") + "c 10 11 get x -> 1\nc 12 13 get x -> 2"},
		{"no-near-the-limit", overlapping(14, "put") + "c 10 11 get x -> 1\nc 12 13 get x -> 2\nc 14 15 get x -> 0"},
	} {
		b.Run(c[0], func(b *testing.B) {
			for b.Loop() {
				answer(b, c[1])
			}
		})
	}
}
