package failure

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"pgregory.net/rapid"

	"raftarium/internal/failure/stall"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/words"
	"raftarium/netsim"
)

var ownColors = regexp.MustCompile("\x1b\\[(0|1|2|1;31|32|33|36)m")

// anyText draws texts with control codes, wide characters and invalid bytes.
func anyText() *rapid.Generator[string] {
	parts := rapid.SampledFrom([]string{"\x1b[2J", "\x1b]0;title\a", "\r", "\n", "\t", "\x9b", "\u009b", "\x7f", "\u202e", "日本", " ", "word", strings.Repeat("x", 90)})
	return rapid.Map(rapid.SliceOfN(parts, 0, 8), func(list []string) string { return strings.Join(list, "") })
}

func hasControlCode(text string) bool {
	return !utf8.ValidString(text) || strings.ContainsFunc(text, func(r rune) bool { return r != '\n' && unicode.IsControl(r) || r == '\u202e' })
}

func TestReportEscapesControlCodesInEveryField(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := func() string { return anyText().Draw(t, "text") }
		r := Report{
			Title: text(), Place: text(), Rule: text(), Text: text(), Details: []string{text()}, Captured: []string{text()},
			Fields: []Field{{Label: text(), Text: text()}, Command("open", text())},
			Evidence: Evidence{
				Sentence: text(), Figure: []Line{{{text(), Wrong}}}, Events: []Event{{Text: text(), Remark: text()}},
				Waits: []stall.Section{{Heading: text(), Rows: []stall.Row{{Label: text(), Text: text()}, {Text: text()}}}},
			},
		}
		plain, colored := r.Format(Style{Terminal: true}), r.Format(Style{Terminal: true, Color: true})
		for i, out := range []string{r.Format(Style{}), plain, ownColors.ReplaceAllString(colored, "")} {
			if hasControlCode(out) {
				t.Fatalf("the report for %s is %q, want valid UTF-8 without control codes", []string{"a file", "a plain terminal", "a color terminal"}[i], out)
			}
		}
	})
}

func TestWrapKeepsAllWordsWithinTheWidth(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text, width := anyText().Draw(t, "text"), rapid.IntRange(2, 80).Draw(t, "width")
		rows := Wrap(text, width)
		for _, row := range rows {
			if row == "" || words.Width(row) > width {
				t.Fatalf("Wrap(%q, %v) has the row %q of %v columns, want a nonempty row of at most %v", text, width, row, words.Width(row), width)
			}
		}
		if got, want := strings.ReplaceAll(strings.Join(rows, ""), " ", ""), strings.ReplaceAll(sanitizeLine(text), " ", ""); got != want {
			t.Fatalf("Wrap(%q, %v) without spaces is %q, want %q", text, width, got, want)
		}
	})
}

func TestSanitizeKeepsTheValueOfJSON(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := strings.ToValidUTF8(anyText().Draw(t, "text"), "\ufffd")
		text, _ := json.Marshal(want)
		var got string
		if err := json.Unmarshal([]byte(Sanitize(string(text))), &got); err != nil || got != want {
			t.Fatalf("the sanitized %s decodes to %q (error %v), want %q", text, got, err, want)
		}
	})
}

func TestFullReportDropsItsLeastImportantEvents(t *testing.T) {
	r := Report{Title: "failure", Text: "text", Evidence: Evidence{Figure: make([]Line, 15)}}
	for i, at := range []netsim.Time{3e9, 1e9, 2e9, 0} {
		r.Events = append(r.Events, Event{At: at, Text: fmt.Sprint("rank ", i)})
	}
	const want = "\n  1.000s  rank 1\n  2.000s  rank 2\n  3.000s  rank 0\n"
	if got := r.Format(Style{}); !strings.HasSuffix(got, "\n"+want) {
		t.Errorf("got the report%v\nwant it to drop rank 3 and end with the others in order of time:%v", got, want)
	}
}

func TestSmallTerminalDropsTheFigureButNoRequiredEvent(t *testing.T) {
	for rows, mostBesideFigure := range map[int]int{0: 14, 10: 14, 24: 14, 27: 17} {
		r := Report{Title: "failure", Text: "text", Fields: []Field{{Label: "reduced", Text: "by half"}, Command("open", "it")}}
		r.Figure = []Line{{{Text: "logs"}}}
		for n := 1; n <= 20; n++ {
			r.Events = append(r.Events, Event{Text: "fact", Required: true})
			text := r.Format(Style{Terminal: true, Rows: rows})
			name := fmt.Sprintf("%d events on %d rows", n, rows)
			if !strings.HasPrefix(text, "\nfailure") {
				t.Errorf("%s: got the report %q, want it to start with its title", name, text)
			}
			expect.Equal(t, name+": events shown", strings.Count(text, "fact"), n)
			expect.Equal(t, fmt.Sprintf("%s: shows the figure, which fits beside up to %d events", name, mostBesideFigure), strings.Contains(text, "logs"), n <= mostBesideFigure)
			expect.Contains(t, name+": the report", text, "by half")
		}
	}
}

func TestTimesAreTruncated(t *testing.T) {
	expect.Equal(t, "FormatTime(61.999999999s)", FormatTime(61_999_999_999), "61.999s")
}

func TestFilesGetThePlainStyle(t *testing.T) {
	for _, name := range []string{os.DevNull, "report.go"} {
		f, err := os.Open(name)
		if err != nil {
			t.Fatalf("opening a file for StyleOf: %v", err)
		}
		defer f.Close()
		expect.Equal(t, "the style of "+name, StyleOf(f), Style{})
	}
}

func TestSanitizeEscapesEveryDirectionControl(t *testing.T) {
	for _, r := range "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069" {
		if got, want := Sanitize("א"+string(r)), fmt.Sprintf(`א\u%04x`, r); got != want {
			t.Errorf("sanitizing %U: got %q, want %q", r, got, want)
		}
	}
}
