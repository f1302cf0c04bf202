package history

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"raftarium/internal/plaintext"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/savedtext"
)

const example = "c1  0  4  put x 1\nc2  1  -  append x 2\nc3  5  6  get x -> 12\nc1  7  8  get x -> ?\n"

func answer(t testing.TB, text string) *Answer {
	t.Helper()
	h, err := Read(text)
	if err != nil {
		t.Fatalf("reading the history: %v in:\n%s", err, text)
	}
	return h.Check()
}

func said(a *Answer) string { return a.Verdict() + "\n" + strings.Join(a.Explanation(20), "\n") }

func table(h *History) (text string) {
	for _, o := range h.Ops {
		text += fmt.Sprintln(o.Client, o.Start, o.End, &o)
	}
	return text
}

func TestReadAcceptsCommonTableFormats(t *testing.T) {
	wide := "\xff\xfe"
	for _, u := range utf16.Encode([]rune(example)) {
		wide += string([]byte{byte(u), byte(u >> 8)})
	}
	sample, err := os.ReadFile("testdata/table.txt")
	if err != nil {
		t.Fatalf("reading the sample table: %v", err)
	}
	const want = "c1 0 4 Put(x,1)\nc2 1 - Append(x,2)\nc3 5 6 Get(x)=12\nc1 7 8 Get(x)=?\n"
	for name, text := range map[string]string{
		"plain":               example,
		"function calls":      want,
		"UTF-16":              wide,
		"sample file":         string(sample),
		"BOM and CRLF":        "\ufeff" + strings.ReplaceAll(example, "\n", "\r\n"),
		"no-break spaces":     strings.ReplaceAll(example, " ", "\u00a0"),
		"exam question":       "Question 3 (5 points)\n\n" + example + "# Is this history linearizable?",
		"semicolons":          "Client;Start;End;Operation\nc1;0;4;put x 1;\n;;;\nc2;1;–;append x 2\nc3;5;6;\"get x -> \"\"12\"\"\"\nc1;7;8;get x → ?",
		"CSV":                 "client,start,end,op,key,value,result\nc1,0,4,put,x,1,ok\nc2,1,-,append,x,2,\nc3,5,6,get,x,,12\nc1,7,8,get,x,,?",
		"quoted CSV":          `"c1","0","4","put","x","1"` + "\n" + `"c2","1","-","append x 2"` + "\n" + `"c3","5","6","get x -> 12"` + "\n" + `"c1","7","8","get","x","","?"`,
		"Markdown":            "| client | start | end | operation |\n|---|---|---|---|\n| c1 | 0 | 4 | `Wx1` |\n| c2 | 1 | - | Ax2 |\n| c3 | 5 | 6 | Rx12 |\n|c1|7|8|Rx?|",
		"times last":          "c1: write(x,1) [0,4]\nc2: append x 2 [1, ∞)\nc3 read(x) -> 12 [5,6] # new\nc1: read(x) -> ? [7,8]",
		"spreadsheet's title": "Week 3: writes,,,\nOperation,End,Start,Client\n\"Put(x,1)\",4,0,c1\n\"append x 2\",-,1,c2\nRx12,6,5,c3\nRx?,8,7,c1",
		"intervals":           "c1: [0, 4.0] WRITE(x, 1) # first\nc2: [1, ∞) Append(“x”, “2”)\nc3: [5, 6] R(x):12\nc1: [7, 8] read x returns ?",
	} {
		t.Run(name, func(t *testing.T) {
			expect.Equal(t, fmt.Sprintf("operations of %q", text), table(answer(t, text).History), want)
			expect.Equal(t, fmt.Sprintf("Is recognizes %q as a history", text), Is(text), true)
		})
	}
}

func TestDiagramsTakeTheirTimesFromTheColumns(t *testing.T) {
	for text, want := range map[string]string{
		"C1: |--put x 1 ok---| |--get x -> -1--|":              "C1 5 21 Put(x,1)\nC1 23 39 Get(x)=\"-1\"\n",
		"C1: |-put x a--b-| |-put x \"a--ok\"-|":               "C1 5 18 Put(x,\"a--b\")\nC1 20 36 Put(x,\"a--ok\")\n",
		"Client 1: |-- Wx1 --|":                                "Client 1 11 21 Put(x,1)\n",
		"C1: |-Wx1-|  |--Rx2--|":                               "C1 5 11 Put(x,1)\nC1 14 22 Get(x)=2\n",
		"|-Wx1-||Rx?|\n  ├─Get(x) -> 1─┤ # a retry":            "C1 1 7 Put(x,1)\nC1 8 12 Get(x)=?\nC2 3 17 Get(x)=1\n",
		"A: |-Wx1-...  |-Rx\"\"-|\nB:  |--cas(x,1,2)--X":       "A 4 - Put(x,1)\nA 15 22 Get(x)=\"\"\nB 5 - CAS(x,1,2)\n",
		"C1:\t|-put x a v0 -> ErrMaybe-|\nC2:\t |-Rx-… # lost": "C1 9 34 Put(x,a,v0)=ErrMaybe\nC2 10 - Get(x)\n",
	} {
		expect.Equal(t, fmt.Sprintf("operations of %q", text), table(answer(t, text).History), want)
		expect.Equal(t, fmt.Sprintf("Is recognizes %q as a history", text), Is(text), true)
	}
}

func TestEachNoReplyMarkLeavesTheOperationPending(t *testing.T) {
	for _, write := range []string{"Wx1", "put x 1", "Put(x, 1)", "Ax1"} {
		for _, end := range []string{"--| (timed out)", "--| (No reply.)", " (no reply)--|", "--X", "--X|"} {
			for _, next := range []string{"", "  |--Ry?--|"} {
				text := "C1: |--" + write + end + next + "\nC2:" + strings.Repeat(" ", 60) + "|--Rx\"\"--| |--Rx1--|"
				got := said(answer(t, text))
				if !strings.HasPrefix(got, "Yes") {
					t.Errorf("%q: got %q, want a yes, because a write without a reply may take effect late", text, got)
				}
				expect.Contains(t, fmt.Sprintf("answer for the history %q", text), got, "is read as no reply")
			}
		}
	}
}

func TestARefusalMarksTheFirstPieceThatDoesNotFit(t *testing.T) {
	const heading = "client,start,end,operation,key,value,result\n"
	for text, want := range map[string]string{
		"":                                   "found nothing to read",
		"c1 4 0 put x 1":                     `line 1, "c1 4 0 put x 1": found "0", but expected an end that isn't before the start 4`,
		"c1 0 4ms put x 1":                   `found "4ms", but expected a time, like 5, or - for no reply`,
		"| c1 | 0 ms | 4 ms | put x 1 |":     `found "0 ms", but expected a time, like 5`,
		example + "c1 9 put x 1":             `line 5, "c1 9 put x 1": found "put"`,
		example + "History B\n" + example:    `line 5, "History B": found nothing, but expected a time`,
		"client end start op\n" + example:    "before the start 4",
		"initial X 0\n" + example:            `found "X", but expected a key that an operation uses`,
		"initial x 0\nx = 1\n" + example:     "a key that has no initial value yet",
		"initial x ?\n" + example:            `found "?", but expected an initial value`,
		"x = 0, lost = c1\n" + example:       `found "lost"`,
		example + "C1: |-Wx1-|":              `line 5, "C1: |-Wx1-|": found "|-Wx1-|", but expected a time`,
		"C1: |-Wx1-|\nC2:   <--Rx1-->":       `line 2, "C2:   <--Rx1-->": found "C2:   <--Rx1-->", but expected a row of the diagram`,
		"C1: |-Wx1-| (--Rx2--)":              `found "(--Rx2--)"`,
		"C1: Wx2 |-Wx1-|":                    "expected a client's name",
		"Wx2 |-Wx1-|":                        "could be a client or an operation",
		"P1: W(x)1\nP2:   R(x)0":             `found "W(x)1", but expected a time`,
		"1. C1: put(x,1) [0,5]":              `found "1. C1", but expected a client's name`,
		"C1: put(x,1) [0,5], get(x) [6,8]":   `found "[0,5],", but expected the end of the operation`,
		"C1: |-Wx1-| |-Rx1-| (timed out)":    `found "1", but expected the end of the operation, because it got no reply`,
		"C1: |--Rx1 (verloren)--|":           `found "(verloren)"`,
		"c1 [0,2) put x 1":                   `found "[0,2)", but expected an interval with both its ends`,
		"client,start,end,op,note\nc,0,1,W1": `found "note", but expected one each of the columns`,
		heading + "c1,0,1,put,x,1,ok,slow":   `found "slow", but expected the end of the row`,
		heading + "c1,0,1,put,x,,":           "found nothing, but expected a value",
		heading + "c1,0,1,get,x,,":           "found nothing, but expected a result",
		heading + "c1,0,1,put,x,a,v0":        `found "v0", but expected the end of the operation`,
		"c1,0,4,Put(x,1)":                    "a closing bracket",
		"c1 0 4 put(x, a b)":                 `found "b)", but expected a comma or a closing bracket`,
		"c1 0 4 put x 1\x01":                 "control character U+0001",
		"c1 0 4 put x 1\x00":                 "save the file as UTF-8",
		"c1 10:30 - put x 1":                 `found "10:30", but expected a time`,
		"c1 0,5 1,5 put x 1":                 `found "0,5", but expected a time`,
		"c1;0;1,500;put x 1":                 `found "1,500", but expected a time`,
		"c1,1.7E+12,1.7E+12,put x 1":         `found "1.7E+12", but expected a time`,
		"c1 2025-01-01T11:00Z - put x 1":     `found "2025-01-01T11:00Z", but expected a time`,
		"Ann 0 4 7 put x 1":                  `found "7", but expected an operation`,
		"|-Wx1-| |-R?-|":                     `found "R?", but expected an operation, like`,
		"|--Wx1--":                           "a closing bar",
		"c1 0 4 append x ?":                  `found "?", but expected a value`,
		"|-Wx1-| |-Abort-|":                  `"Abort" could be a word or an operation`,
		"c1 0 1 put x:1\nc1 2 3 put y:1":     "expected a value",
		"c1 0 1 put x\nc2 2 3 get x -> 1":    `line 1, "c1 0 1 put x": found nothing, but expected a value`,
		"keys none\nc1 0 4 put x 1":          `found "1", but expected the end of the operation`,
		"c1 0 4 Apend x 1":                   `found "Apend", but expected an operation`,
		"c1 0 4 put x -> ok\nc1 5 6 Rx1":     `found "->", but expected a value`,
		"c1 0 4 get x -> ___":                `found "___", but expected a result`,
		"c1 0 4 cas x 0 1 -> 0":              `found "0", but expected the result ok, fail or ?`,
		"c1 0 4 put x 1 -> ErrMaybe":         `found "ErrMaybe", but expected the end of the operation`,
		"c1 0 4 put x draft v1":              "the result of a Put with a version",
		"c1 0 4 put x \"1":                   "a closing quote",
		"initial x a\nc1 0 4 put x b v1 OK":  "a version after the value",
		"C1: |-Wx1-|-Rx1-|":                  `found "-Rx1-", but expected another operation between two bars of its own`,
		"C1: |-Wx1-|\nC1: |-Rx1-|":           "another client than in line 1",
		"C1: |-Wx1-|\nC2:\t\t|-Rx1-|":        "width of a tab",
		"C1: |—Wx1—|\nC2:         |-Rx1-|":   "a long dash",

		strings.Repeat("c 0 1 put x 1\n", maxOps+1):     "at most 256 operations",
		"c 0 1 put x " + strings.Repeat("1", maxLine+1): "a line can have at most",
	} {
		got := response(text)
		isAnswered := strings.HasPrefix(got, "Yes") || strings.HasPrefix(got, "No,")
		if isAnswered || !strings.Contains(got, want) {
			t.Errorf("the history %.200q: got %q, want a refusal containing %q", text, got, want)
		}
	}
}

func TestIsRejectsLogsAndScenarios(t *testing.T) {
	for _, text := range []string{"S1: 1 1 2\nS2: 1 1", "| S1 | 1 | 2 |\n|---|---|", "S1 [1, 1, 2]", "at 1.6s append c1 x a\nat 2s partition s1 | s2", "# C1: |-Wx1-|", "a | 1 | 1\nb | 1", "| R1 | 1 | 2 |\n| R2 | 1 | |"} {
		if Is(text) {
			t.Errorf("Is(%q) = true, want false: it isn't a history", text)
		}
	}
}

func TestAnswersGiveTheirReasons(t *testing.T) {
	for _, c := range [][]string{
		{example, "Yes", "c1's Get(x) must be 12", "2. At time 2, c2's Append(x,2): x is 12", "final value of x must be 12"},
		{"c1 0 1 put x 1\nc2 2 - put x 2\nc1 3 4 get x -> ?", "can be 1 or 2", "it never takes effect"},
		{"c1 0 1 put x 1\nc2 1 2 get x -> \"\"", "Yes"},
		{"c1 0 2 put x 1\nc1 1 2 get x -> nil", "Yes", "overlap, although they come from the same client"},
		{"c1 0 1 put x 1\nc1 1 2 put x 2\nc1 2 3 get x -> 1", "No", "can return only 2, not 1"},
		{"c1 1 1 put x 1\nc1 1 1 get x -> nil", "No"},
		{"c1 1 2 get y nil\nc1 0 1 put x 1\nc2 1 1 get x nil", "Yes", "2. At time 1, c1's Put", "c1's Get(y)"},
		{"A: |-Wx1-|# a write", "Yes", "This assumes that x starts empty. Every operation got a reply."},
		{"Who,Start time,End time,Operation\nc1,0,1,put x 1", "Yes"},
		{"C1: |-Wx1-| |-Wx2-|\nC2:                 |-Rx1-|", "No", "C1's Put(x,2) takes effect between C1's Put(x,1) and this Get", "can return only 2, not 1"},
		{"c1 0 9 put x 1\nc2 1 2 get x 1\nc3 3 4 get x \"\"", "No", "c2's Get(x)=1 saw c1's Put(x,1), and returned before c3's", "Each of them is needed"},
		{"c1 0 9 append x a\nc2 1 2 get x aa", "No", "contains c1's Append(x,a) more than once"},
		{"c1 0 1 append x a\nc2 2 3 append x b\nc3 0 9 get x ba", "No", "opposite order"},
		{"c1 0 1 get x 1\nc2 2 3 put x 1", "No", "cannot see that write"},
		{"|-Rx0-| |-Wx1-|", "two meanings", "Add `initial x 0`, or `initial x \"\"`"},
		{"initial x = 0\n|-Rx0-| |-Wx1-|", "Yes"},
		{"initial x 0\nc1 0 3 cas x 0 1 -> ok\nc2 1 2 cas x 0 2 -> true", "No", "can return only fail, not ok"},
		{"c1 0 3 put x a v0 -> OK\nc2 1 2 put x b v0 -> OK", "No", "Only one Put can succeed with version 0"},
		{"c1 0 3 put x a v0 -> ErrMaybe\nc2 1 2 Put(x, b, v0) -> ?\nc1 4 5 get x -> ?", "can be ErrVersion or OK", "can be a v1 or b v1", "answered separately", "MIT labs"},
		{"C1: |--Ap--|\nC2:    |--Aq--|\nC3:            |--R?--|", "C3's Get() can be pq or qp", "The final value can be pq or qp", "without keys"},
		{"|--Aab--| |--Acd--| |--Rcd--|", "two meanings", "If a is a key", "`keys none`"},
		{"keys none\n|--Aab--| |--Acd--| |--Rcd--|", "No", "can return only abcd, not cd"},
		{"|-R0-| |-W1-|", "two meanings", "Add `initial 0`"},
		{"C1: |--Rx?--|   |--Wx?--|\nC2:    |--Wx5--|", `can be "" or 5`, "do not determine the value of C1's Put(x,?)", "x must be <unknown>"},
		{"|-Wx?-| |-Axb-| |-Rxab-|", "Yes", "The value of C1's Put(x,?) must be a"},
		{"|-Wx?-| |-Rx1-| |-Rx2-|", "No", "can return only 1, not 2"},
		{"c1 0 2 put x 1\nc2 3 5 get x -> 1.", "two meanings", `If all of "1." is the value`},
		{"c1 0 2 put x 1.\nc2 3 5 get x -> 1", "two meanings", "remove the punctuation"},
		{"x = 0\nc1 0 2 get x -> ?", "must be 0", "x starts as 0"},
		{"N = 3\nc1 0 1 put x 1\nc1 2 3 get x -> ?\nx = 1", "no answer", `line 1, "N = 3"`, `line 4, "x = 1"`},
		{"initial x = y = z = 5\n|-Rx5-| |-Ry5-|", "Yes", "x starts as "},
		{"x = 0, y = 0\n|-Rx0-|", "Yes", "x starts as "},
		{"x = y = 0\n|-Rx0-| |-Ry0-|", "Yes", "x starts as "},
		{"Let x = 0\n|-Rx?-|", "no answer", "initial x 0"},
		{"|-Rx0-| |-Wx0-|\nx = 0", "no answer", `line 2, "x = 0"`},
		{"w1 0 9 put k a\nw2 0 9 put k b\nr1 1 2 get k a\nr1 3 4 get k b\nr2 1 2 get k b\nr2 3 4 get k a", "No", "the same two writes in opposite orders",
			"r1's Get(k)=a returned before r1's Get(k)=b began, so w1's Put(k,a) must take effect before w2's Put(k,b)."},
		{"Quiz 1\n" + example, `line 1 is read as a title: "Quiz 1"`, "c2's Append(x,2) got no reply"},
	} {
		got := said(answer(t, c[0]))
		for _, want := range c[1:] {
			expect.Contains(t, fmt.Sprintf("answer for the history %q", c[0]), got, want)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(example)
	f.Add("x = 0\n|-W?-| |-Ab-| |-Rab-| (c)")
	f.Add("initial x 0 v1\nC1: |-Wx1-…  |-cas(x,1,2)=?-|\n\t[-put x a v0 -> OK-] (a)")
	f.Fuzz(func(t *testing.T, text string) {
		Is(text)
		if h, err := Read(text); err == nil {
			if got := said(h.checkWithin(10_000)); strings.ContainsRune(got, '\x1b') {
				t.Errorf("the answer %q for %q contains ESC, want no terminal escapes", got, text)
			}
		}
	})
}

func TestAHistoryInAnotherEncodingIsRefused(t *testing.T) {
	files := savedtext.Ambiguous("c1 0 1 put x café")
	files["only ASCII, in UTF-16 without a mark"] = savedtext.Ambiguous("c1 0 1 put x a")["UTF-16LE without a mark"]
	for form, file := range files {
		_, err := Read(file)
		expect.Equal(t, form, fmt.Sprint(err), "line 1: "+plaintext.ErrEncoding.Error())
	}
}
