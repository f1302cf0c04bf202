package history

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
)

// randomWords returns a sentence in a mixture of scripts. Some of its words are also keywords.
func randomWords(r *rand.Rand) string {
	first := strings.Fields("The Anfangs Después Запись 最初 الكتابة Όλα लिखना")
	rest := slices.Concat(first, strings.Fields("x c1 write read a is failed start end client initial hat Wert 0 1 值 отклонена 💥"))
	words := []string{first[r.IntN(len(first))]}
	for range r.IntN(7) {
		words = append(words, rest[r.IntN(len(rest))])
	}
	if twoTimes.MatchString(strings.Join(words, " ")) {
		return randomWords(r)
	}
	return strings.Join(words, " ") + []string{"", ".", "?", ":"}[r.IntN(4)]
}

// twoTimes matches the start of a table's row. "Anfangs 1 1 a x y" is notation for an Append by the client Anfangs.
var twoTimes = regexp.MustCompile(`^\S+ \d \d `)

var lineNumber = regexp.MustCompile(`line \d+`)

// The rule: a line of words always stops the answer, and changes nothing once it's a comment.
func TestALineOfWordsIsRefusedUntilItIsAComment(t *testing.T) {
	for seed := range uint64(slow.Count(40, 120)) {
		r := rand.New(rand.NewPCG(seed, 47))
		p, initial := examHistory(r)
		for _, s := range styles {
			if !s.exact {
				continue
			}
			lines := strings.Split(s.print(p, initial), "\n")
			at := 1 + r.IntN(len(lines)-1)
			with := func(line string) string { return strings.Join(slices.Insert(slices.Clone(lines), at, line), "\n") }
			sentence := randomWords(r)

			if h, err := Read(with(sentence)); err == nil {
				a := h.Check()
				expect.Equal(t, "a refusal of\n"+h.Text, a.Refused, true)
				expect.Contains(t, "the refusal of\n"+h.Text, a.Reason, fmt.Sprintf("line %d, %q", at+1, sentence))
				expect.Len(t, "the operations of\n"+h.Text, h.Ops, len(p.ops))
			} else {
				expect.Contains(t, "the error in\n"+with(sentence), err.Error(), fmt.Sprint("line ", at+1))
			}

			got := lineNumber.ReplaceAllString(response(with("# "+sentence)), "line")
			want := lineNumber.ReplaceAllString(response(strings.Join(lines, "\n")), "line")
			expect.Equal(t, "the answer to\n"+with("# "+sentence), got, want)
		}
	}
}

func TestARemarkAfterAnOperationIsRefusedUntilItIsAComment(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 48))
	for range 100 {
		for _, row := range []string{"c1 0 4 put x 1", "c1 0 4 Wx1", "c1 0 4 read() -> ?", "C1: write(x,1) [0,4]", "C1: |--Wx1--|", "C1: |--Wx1--..."} {
			remark := "(" + randomWords(r) + ")"
			expect.Contains(t, "the response", response(row+" "+remark), fmt.Sprintf("line 1, %q: found", row+" "+remark))

			a := answer(t, row+" # "+remark)
			expect.Equal(t, "the verdict on "+a.Text, a.Linearizable, check.Yes)
		}
	}
}

func TestOnlyTwoFormsOfTitleAreSkipped(t *testing.T) {
	const table = "\nclient,start,end,op\nc1,0,4,put x 1"
	for text, isSkipped := range map[string]bool{
		"Aufgabe 5 (6 Punkte)" + table:           true,
		"# Quiz\n\nQuestion 2" + table:           true,
		"问题5" + table:                            true,
		"Week 3: writes,,," + table:              true,
		"Week 3: writes" + table:                 false,
		"Week 3: writes,,,\nc1,0,4,put x 1":      false,
		"Question 2 (the write failed)" + table:  false,
		"Question 2\nPart 1" + table:             false,
		"x 0" + table:                            false,
		"Wx2" + table:                            false,
		"// the write failed" + table:            false,
		"c1 0 4 put x 1\nAufgabe 5 (6 Punkte)":   false,
		"Crashed client: |--Wx1--|\nC2: |-Rx1-|": false,
	} {
		expect.Equal(t, fmt.Sprintf("%q gets an answer", text), !answer(t, text).Refused, isSkipped)
	}
}

// The rule: a line is read or unread, so the history keeps just the operations of its other lines.
func TestTextThatResemblesNotationIsUnread(t *testing.T) {
	const table, diagram = "c1 0 4 put x 1\nc2 5 6 get x -> 1\n", "C1: |-Wx1-|\nC2: |-Rx1-|\n"
	for text, wantUnread := range map[string]string{
		"Question 3 (5 points): is this linearizable?\n" + table: "Question 3",
		diagram + "Aufgabe 2 (4 Punkte) Begründen Sie.":          "Aufgabe 2",
		table + "At 10:30 we start":                              "At 10:30",
		table + "Clients 1, 2 all":                               "Clients 1, 2",
		table + "Initially x unknown":                            "Initially",
		"Initial state\nc1 0 4 write 1\nc2 5 6 read -> 1":        "Initial state",
		table + "c3 7 8 get x (abgelehnt)":                       "(abgelehnt)",
		table + "c3 7 8 cas x 2 3 (fail)":                        "(fail)",
		diagram + "C3: |-get x (a)-|":                            "(a)",
	} {
		a := answer(t, text)
		expect.Equal(t, "a refusal of\n"+text, a.Refused, true)
		expect.Len(t, "the operations in\n"+text, a.Ops, 2)
		expect.Contains(t, "the unread text in\n"+text, fmt.Sprint(a.Unread), wantUnread)
	}
	for _, text := range []string{"```text\n" + table + "```", "c1 0 4 wx1\nc2 5 6 rx1", "Initial x 1\n" + table} {
		expect.Equal(t, "the verdict on\n"+text, answer(t, text).Linearizable, check.Yes)
	}
}

func TestADamagedCharacterStopsTheAnswer(t *testing.T) {
	for _, damage := range []string{"\ufffd", "\x1b[2J"} {
		a := answer(t, "c1 0 1 put x a\n# caf"+damage)
		expect.Equal(t, fmt.Sprintf("%q is refused", damage), a.Refused, true)
		expect.Contains(t, "the reason", a.Reason, "line 2")
	}
}

// The rule: each order in a key is a linearization in which the "?" has the value that it justifies.
func TestEachPossibleValueHasAnOrderThatGivesIt(t *testing.T) {
	checked := 0
	for seed := range uint64(200) {
		p, initial := examHistory(rand.New(rand.NewPCG(seed, 49)))
		a := answer(t, styles[0].print(p, initial))
		lines, ok := Justifications(a, 1000)
		expect.Equal(t, "the search is complete for\n"+a.Text, ok, true)

		for _, result := range a.Results {
			for i, value := range result.Values {
				order, found := strings.CutPrefix(lines[1+i], "  "+value+": ")
				expect.Equal(t, fmt.Sprintf("%q begins with %s", lines[1+i], value), found, true)
				expect.Equal(t, "the result in the order "+order, replay(t, a.History, order, result.Op), value)
				checked++
			}
			lines = lines[1+len(result.Values):]
		}
	}
	if checked < 50 {
		t.Errorf("checked %d orders, want at least 50", checked)
	}
}

// replay checks an order of a history with one key and one operation per client, and returns the result of Ops[asked].
func replay(t *testing.T, h *History, order string, asked int) (result string) {
	t.Helper()
	current := h.initial["x"]
	var done []*Op
	for step := range strings.SplitSeq(order, ", ") {
		i := slices.IndexFunc(h.Ops, func(o Op) bool { return strings.HasPrefix(step, o.Client+"'s") })
		o := &h.Ops[i]
		expect.Equal(t, step+" is too late in "+order, slices.ContainsFunc(done, o.precedes), false)
		expect.Equal(t, step+" gets its result in "+order, o.matchesResult(current), true)
		if i == asked {
			result = current.text(false)
		}
		current, _ = o.apply(current)
		done = append(done, o)
	}
	expect.Len(t, "operations in "+order, done, len(h.Ops))
	return result
}

func TestALabelMayBeInAnyScript(t *testing.T) {
	rows := []string{"%s: get(x) → 0 [0,2]", "%s: 0 2 get x -> 0", "%s [0,2] get x -> 0", "| %s | 0 | 2 | get x -> 0 |", "%s,0,2,get x -> 0", "%s: |--Rx0--|"}
	for _, label := range []string{"Client 1", "Клиент 1", "Клиент Б", "Prozess A", "客户端 2", "ग्राहक 1"} {
		for _, row := range rows {
			text := strings.Replace(row, "%s", label, 1)
			h, err := Read(text)
			if err != nil {
				t.Errorf("reading %q: %v", text, err)
				continue
			}
			expect.DeepEqual(t, "the clients in "+text, h.Clients, []string{label})
			expect.Len(t, "the unread lines in "+text, h.Unread, 0)
			expect.Equal(t, "Is for "+text, Is(text), true)
		}
	}
}
