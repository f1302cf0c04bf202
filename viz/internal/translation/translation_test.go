package translation

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
)

// asked returns the sentences that an update passes to a translator with no answers.
func asked(table *Table) (sentences []string) {
	table.Update(func(english string) string {
		sentences = append(sentences, english)
		return english
	})
	return sentences
}

func TestOnlyShownLinesAreAskedFor(t *testing.T) {
	var table Table
	table.Lookup("Measured.")
	table.Show("One.\n\nTwo.")
	table.Show("One.")
	expect.Equal(t, "the first update's sentences", strings.Join(asked(&table), "|"), "One.|Two.")
	expect.Equal(t, "the number of sentences in the next update", len(asked(&table)), 0)
}

func TestOnePassAsksForALimitedNumber(t *testing.T) {
	var table Table
	for i := range 2 * maxShown {
		table.Show(fmt.Sprint("Sentence ", i))
	}
	expect.Equal(t, "the number of sentences", len(asked(&table)), maxShown)
}

func TestATranslationIsPlainTextOfLimitedLength(t *testing.T) {
	const english = "S1 leads."
	for _, c := range []struct{ name, answer, want string }{
		{"no answer", "", english},
		{"only spaces", " \n ", english},
		{"the same text with spaces", " S1  leads. ", english},
		{"line feeds", "S1\n\nführt.\n", "S1 führt."},
		{"a control character", "S1\x00führt.", "S1 führt."},
		{"a no-break space", "S1\u00a0?", "S1\u00a0?"},
		{"invalid UTF-8", "S1 \xff", "S1 \ufffd"},
		{"markup", "<b>S1</b>", "<b>S1</b>"},
		{"a huge text", strings.Repeat("领", 100_000), strings.Repeat("领", maxLength-1) + "…"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var table Table
			translate := func(string) string { return c.answer }
			table.Show(english)
			expect.Equal(t, "the first update reports a change", table.Update(translate), c.want != english)
			expect.Equal(t, "the text to draw", table.Show(english), c.want)
			expect.Equal(t, "the second update reports a change", table.Update(translate), false)
		})
	}
}

func TestATableForgetsOldSentences(t *testing.T) {
	var table Table
	for i := range 3 * maxKnown {
		table.Show(fmt.Sprint("entry ", i))
		table.Update(strings.ToUpper)
	}
	if len(table.known) > maxKnown+maxShown {
		t.Errorf("the table holds %d translations, want at most %d", len(table.known), maxKnown+maxShown)
	}
}

func TestCutEndsWithAnEllipsis(t *testing.T) {
	for n, want := range map[int]string{-1: "", 0: "", 1: "one…", 2: "one two", 3: "one two"} {
		lines := Cut([]string{"one", "two"}, n, draw.Sans, 12, 100)
		expect.Equal(t, fmt.Sprintf("two lines cut to %d", n), strings.Join(lines, " "), want)
	}
}
