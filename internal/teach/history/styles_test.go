package history

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
)

// examHistory returns a history as an exam has it: one value, one client for each operation, and no
// equal times. It also returns the initial value.
func examHistory(r *rand.Rand) (p *plainHistory, initial string) {
	values := [][]string{{"1", "2", "3"}, {"p", "q", "s"}, {"pq", "st", "uv"}}[r.IntN(3)]
	p = &plainHistory{initial: map[string]plainKey{}}
	if r.IntN(4) == 0 {
		initial = values[2]
		p.initial["x"] = plainKey{value: initial}
	}
	write := []string{"put", "append"}[r.IntN(2)]
	count := 3 + r.IntN(3)
	times := r.Perm(2 * count)
	keys := map[string]plainKey{"x": {value: initial}}
	for i := range count {
		a, b := times[2*i], times[2*i+1]
		o := plainOp{client: i + 1, start: min(a, b), end: max(a, b), verb: write, key: "x", value: values[r.IntN(3)]}
		if i == count-1 || i > 0 && r.IntN(2) == 0 {
			o.verb = "get"
			o.value = ""
		}
		o.result = p.run(o, keys)
		if o.verb == "get" && r.IntN(4) == 0 {
			o.result = "?"
		}
		p.ops = append(p.ops, o)
	}
	return p, initial
}

// style is a way to print a history.
type style struct {
	name string
	// exact styles must give the right answer. The others may also be refused.
	exact   bool
	keyless bool
	call    func(o plainOp) string
	row     func(o plainOp, call string) string
	head    string
	initial string // a format for the initial value
}

func longCall(o plainOp) string {
	if o.verb == "get" {
		return "get x -> " + o.result
	}
	return o.verb + " x " + o.value
}

func functionCall(o plainOp) string {
	if o.verb == "get" {
		return "Get(x) = " + o.result
	}
	return o.verb + "(x, " + o.value + ")"
}

func registerCall(o plainOp) string {
	if o.verb == "get" {
		return "read() -> " + o.result
	}
	return strings.Replace(o.verb, "put", "write", 1) + "(" + o.value + ")"
}

func shortCall(key string) func(plainOp) string {
	return func(o plainOp) string {
		return map[string]string{"get": "R", "put": "W", "append": "A"}[o.verb] + key + o.value + o.result
	}
}

func tableRow(format string) func(plainOp, string) string {
	return func(o plainOp, call string) string { return fmt.Sprintf(format, o.client, o.start, o.end, call) }
}

// diagramRow draws an operation with a label, and with the characters of its two bars and its stroke.
func diagramRow(label, left, stroke, right string) func(plainOp, string) string {
	const columnsPerUnit = 30
	return func(o plainOp, call string) string {
		strokes := (o.end-o.start)*columnsPerUnit - 1 - len(call)
		return strings.ReplaceAll(label, "N", fmt.Sprint(o.client)) + strings.Repeat(" ", o.start*columnsPerUnit) +
			left + strings.Repeat(stroke, strokes/2) + call + strings.Repeat(stroke, strokes-strokes/2) + right
	}
}

// onlyGets adds a suffix to each Get, and onlyWrites to each other operation.
func onlyGets(suffix string) func(plainOp) string {
	return func(o plainOp) string {
		if o.verb == "get" && o.result != "?" {
			return longCall(o) + suffix
		}
		return longCall(o)
	}
}

func onlyWrites(suffix string) func(plainOp) string {
	return func(o plainOp) string {
		if o.verb != "get" {
			return longCall(o) + suffix
		}
		return longCall(o)
	}
}

// withStrokes replaces a part of each operation with strokes.
func withStrokes(part, strokes string) func(plainOp) string {
	return func(o plainOp) string { return strings.ReplaceAll(longCall(o), part, strokes) }
}

var (
	plainTable   = tableRow("c%d %d %d %s")
	plainDiagram = diagramRow("CN: ", "|", "-", "|")
)

var styles = []style{
	{name: "table", exact: true, call: longCall, row: plainTable},
	{name: "title", exact: true, call: longCall, row: plainTable, head: "Question 2 (4 points)\n", initial: "initial x = %s\n"},
	{name: "assignment", exact: true, call: longCall, row: plainTable, initial: "x = %s\n"},
	{name: "names with a blank", exact: true, call: longCall, row: tableRow("Client %d  %d  %d  %s")},
	{name: "CSV", exact: true, call: functionCall, row: tableRow(`Client %d,%d,%d,"%s"`), head: "client,start,end,operation\n"},
	{name: "tabs and CRLF", exact: true, call: longCall, row: tableRow("P%d\t%d\t%d\t%s\r")},
	{name: "Markdown", exact: true, call: shortCall("x"), row: tableRow("| C%d | %d | %d | `%s` |"), head: "| client | start | end | op |\n|--|--|--|--|\n"},
	{name: "intervals", exact: true, call: functionCall, row: tableRow("c%d: [%d, %d] %s")},
	{name: "full stop after a result", call: onlyGets("."), row: plainTable},
	{name: "times last", exact: true, call: functionCall, row: tableRow("Client %[1]d: %[4]s [%[2]d,%[3]d]")},
	{name: "operation second", exact: true, call: longCall, row: tableRow("c%[1]d %[4]s %[2]d %[3]d"), head: "Client Operation Start End\n"},
	{name: "Markdown in another order", exact: true, call: functionCall, row: tableRow("| %[3]d | %[4]s | Client %[1]d | %[2]d |"), head: "| End | Op | Client | Start |\n|-|-|-|-|\n"},
	{name: "diagram", exact: true, call: shortCall("x"), row: plainDiagram},
	{name: "diagram of calls", exact: true, call: functionCall, row: diagramRow("", "|", "-", "|")},
	{name: "box drawing", exact: true, call: longCall, row: diagramRow("Client N: ", "├", "─", "┤")},
	{name: "strokes before ok", call: onlyWrites("--ok"), row: plainDiagram},
	{name: "a long dash before ok", call: onlyWrites("—OK"), row: plainDiagram},
	{name: "strokes between all words", call: withStrokes(" ", "---"), row: plainDiagram},
	{name: "strokes before a result", call: withStrokes(" -> ", "--"), row: plainDiagram},
	{name: "long arrows", exact: true, call: withStrokes(" -> ", "-->"), row: plainDiagram},
	{name: "register", exact: true, keyless: true, call: registerCall, row: plainDiagram, initial: "initial %s\n"},
	{name: "register in a table", exact: true, keyless: true, call: registerCall, row: plainTable, initial: "x = %s\n"},
	{name: "declared without keys", exact: true, keyless: true, call: shortCall(""), row: plainDiagram, head: "keys none\n", initial: "initial %s\n"},

	{name: "without keys", keyless: true, call: shortCall(""), row: plainDiagram, initial: "initial %s\n"},
	{name: "full stop after a write", call: onlyWrites("."), row: plainTable},
	{name: "exclamation mark", call: onlyWrites("!"), row: plainTable},
	{name: "remarks", call: onlyWrites(" (slow)"), row: plainTable},
	{name: "unknown word after strokes", call: onlyWrites("--slow"), row: plainDiagram},
	{name: "units", call: longCall, row: tableRow("c%d %dms %dms %s")},
	{name: "numbered rows", call: longCall, row: tableRow("%[1]d c%[1]d %d %d %s")},
	{name: "further column", call: longCall, row: tableRow("c%d 1 %d %d %s")},
	{name: "end first", exact: true, call: longCall, row: tableRow("c%[1]d %[3]d %[2]d %[4]s"), head: "client end start operation\n"},
	{name: "arrows", call: shortCall("x"), row: diagramRow("CN: ", "<", "-", ">")},
	{name: "initial value in a sentence", call: longCall, row: plainTable, initial: "At first, x holds %s\n"},
}

func (s style) print(p *plainHistory, initial string) string {
	text := s.head
	if initial != "" && s.initial == "" {
		text += "initial x " + initial + "\n"
	} else if initial != "" {
		text += fmt.Sprintf(s.initial, initial)
	}
	for _, o := range p.ops {
		text += s.row(o, s.call(o)) + "\n"
	}
	return text
}

// outcomesOf returns the verdict and the outcomes in the form of plainHistory.enumerate.
func outcomesOf(a *Answer) (list []string) {
	for _, o := range a.Results {
		for _, v := range o.Values {
			list = append(list, fmt.Sprint(o.Op, "=", v))
		}
	}
	for _, o := range a.Finals {
		for _, v := range o.Values {
			list = append(list, "x="+v)
		}
	}
	slices.Sort(list)
	return list
}

// withoutPunctuation drops the marks that a style adds to a written value.
func withoutPunctuation(outcomes []string) []string {
	for i, o := range outcomes {
		if strings.ContainsAny(o, ".!") {
			outcomes[i] = strings.NewReplacer(".", "", "!", "", `"`, "").Replace(o)
		}
	}
	slices.Sort(outcomes)
	return slices.Compact(outcomes)
}

// The rule: no style changes an answer.
func TestNoStyleIsSilentlyMisread(t *testing.T) {
	for seed := range uint64(slow.Count(3, 60)) {
		p, initial := examHistory(rand.New(rand.NewPCG(seed, 45)))
		want := p.enumerate()
		for _, s := range styles {
			text := s.print(p, initial)
			h, err := Read(text)
			if err != nil {
				if s.exact {
					t.Fatalf("seed %d, style %q: Read failed: %v\n%s", seed, s.name, err, text)
				}
				continue
			}
			a := h.Check()
			sameVerdict := (a.Linearizable == check.Yes) == (want != nil)
			if s.exact {
				switch {
				case !sameVerdict:
					t.Fatalf("seed %d, style %q: linearizable is %s, but trying all orders gives the opposite for\n%s%s", seed, s.name, a.Linearizable, text, said(a))
				case !slices.Equal(outcomesOf(a), want):
					t.Fatalf("seed %d, style %q: got the outcomes %v, want %v (operation=result, key=final value) for\n%s%s", seed, s.name, outcomesOf(a), want, text, said(a))
				case !Is(text):
					t.Fatalf("seed %d, style %q: Is = false, want this recognized as a history:\n%s", seed, s.name, text)
				}
			}
			// A diagram that also has a reading with keys keeps it if the verdict is the same.
			readWithKeys := s.keyless && h.Keys[0] != noKey
			switch {
			case a.Refused:
			case !sameVerdict:
				t.Fatalf("seed %d, style %q: the verdict is wrong, want the right one or a refusal for\n%s%s", seed, s.name, text, said(a))
			case !readWithKeys && !slices.Equal(withoutPunctuation(outcomesOf(a)), want):
				t.Fatalf("seed %d, style %q: got the outcomes %v, want %v (operation=result, key=final value) or a refusal of\n%s%s", seed, s.name, outcomesOf(a), want, text, said(a))
			}
		}
	}
}

// The plain enumeration tries each string of up to three digits, which includes all values of the history.
func TestAnUnknownValueAgreesWithTryingAllValues(t *testing.T) {
	values := []string{""}
	for i := 0; len(values[i]) < 3; i++ {
		values = append(values, values[i]+"1", values[i]+"2")
	}
	values = append(values, "9")
	verdicts := map[check.Answer]int{}
	for seed := range uint64(slow.Count(150, 3000)) {
		r := rand.New(rand.NewPCG(seed, 46))
		p := &plainHistory{initial: map[string]plainKey{}, ops: []plainOp{{start: r.IntN(3), end: 3, verb: "put", key: "x", value: "?"}}}
		for client := 1; client < 4; client++ {
			o := plainOp{client: client, start: r.IntN(8), key: "x", verb: []string{"get", "get", "append", "put", "cas"}[r.IntN(5)]}
			o.end = o.start + r.IntN(3)
			switch o.verb {
			case "get":
				o.result = values[1+r.IntN(8)]
			case "cas":
				o.old = values[1+r.IntN(6)]
				o.result = []string{"ok", "fail"}[r.IntN(2)]
				fallthrough
			default:
				o.value = values[1+r.IntN(2)]
			}
			p.ops = append(p.ops, o)
		}
		a := answer(t, p.String())
		var possible []string
		for _, v := range values {
			p.ops[0].value = v
			if p.enumerate() != nil {
				possible = append(possible, quoteIfNeeded(v))
			}
		}
		verdicts[a.Linearizable]++
		if (a.Linearizable == check.Yes) != (possible != nil) {
			t.Fatalf("seed %d: linearizable is %s, want yes if and only if some value fits `put x ?`; the values %v fit\n%s%s", seed, a.Linearizable, possible, a.Text, said(a))
		}
		if possible == nil {
			continue
		}
		got := a.Results[0].Values
		undetermined := slices.Contains(got, unknownText)
		slices.Sort(possible)
		if want := slices.Contains(possible, "9"); undetermined != want {
			t.Fatalf("seed %d: the Put's value is undetermined: got %t, want %t; the values %v fit (9 stands for any other)\n%s%s", seed, undetermined, want, possible, a.Text, said(a))
		}
		if !undetermined && !slices.Equal(got, possible) {
			t.Fatalf("seed %d: the Put's possible values are %v, want %v for\n%s%s", seed, got, possible, a.Text, said(a))
		}
	}
	for _, verdict := range []check.Answer{check.Yes, check.No} {
		if verdicts[verdict] < 30 {
			t.Errorf("%d random histories have the verdict %q, want at least 30 to cover it", verdicts[verdict], verdict)
		}
	}
}
