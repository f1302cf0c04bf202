package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

func isBar(r rune) bool    { return strings.ContainsRune("|│├┤[]", r) }
func isStroke(r rune) bool { return strings.ContainsRune("-–—−─_=", r) }

// isDiagram reports whether a line has a bar that begins an operation, after a short label at most.
func isDiagram(line string) bool {
	i := strings.IndexFunc(line, isBar)
	if i < 0 || len(strings.Fields(line[:i])) > 2 || strings.Contains(line[:i], "#") {
		return false
	}
	rest := []rune(line[i:])[1:]
	words, _ := split(strings.Map(func(r rune) rune {
		if isStroke(r) {
			return ' '
		}
		return r
	}, string(rest)))
	return len(rest) > 0 && isStroke(rest[0]) || len(words) > 0 && isVerb(words[0])
}

// bare returns the words of a text without its strokes, arrows and brackets.
func bare(text string) []word {
	words, _ := split(strings.Map(func(r rune) rune {
		if alphanumeric(r) || r == '?' {
			return r
		}
		return ' '
	}, text))
	return words
}

// isShort reports whether a word is a short form that no sentence has, such as "Wx1".
func isShort(w word) bool {
	return expand(w) != nil && strings.ContainsAny(w.text, "0123456789?") && len(w.text) > 2
}

// isDrawn reports whether a text has an operation next to strokes or arrows.
func isDrawn(text string) bool {
	return slices.ContainsFunc(strings.Fields("-- <- -> (- {- __ == ─ —— ← →"), func(s string) bool { return strings.Contains(text, s) }) &&
		slices.ContainsFunc(bare(text), isVerb)
}

// hasOperation reports whether a label or a remark has something like an operation.
func hasOperation(text string) bool {
	words := bare(text)
	return isDrawn(text) || slices.ContainsFunc(words, isShort) || slices.ContainsFunc(words, isVerb) && strings.Count(text, "(") > 1
}

// widths describes how an editor shows the characters that have no fixed width.
type widths struct {
	tab  int
	wide bool // an Asian letter has two columns, and a dash or an ellipsis stands for the typed characters
}

var narrow = widths{tab: 8}

// after returns the column after a character. The first column is 0.
func (w widths) after(column int, r rune) int {
	switch {
	case r == '\t':
		return (column/w.tab + 1) * w.tab
	case unicode.Is(unicode.Mn, r):
		return column
	case w.wide && r == '…':
		return column + 3
	case w.wide && (r == '–' || r == '—' || r >= 0x2e80 && r <= 0xd7af || r >= 0xff00 && r <= 0xff60):
		return column + 2
	}
	return column + 1
}

// checkColumns refuses a diagram in which the order of two operations depends on the editor.
func (h *History) checkColumns(all []string) error {
	for _, w := range [...]widths{{tab: 4}, {tab: 2}, {tab: 8, wide: true}} {
		other, err := read(all, w)
		if err != nil {
			return err
		}
		for i := range h.Ops {
			for k := range h.Ops {
				if h.Ops[i].precedes(&h.Ops[k]) != other.Ops[i].precedes(&other.Ops[k]) {
					return fmt.Errorf("line %d: the order of %s and %s depends on the width of a tab, a long dash or a wide letter: draw the diagram with spaces and -",
						h.Ops[k].Line, h.name(i), h.name(k))
				}
			}
		}
	}
	return nil
}

// readBars reads a row of a diagram. An operation lies between two bars. One without a reply lacks the
// second bar, and ends in "..." if another one follows.
func (h *History) readBars(number int, line string, width widths) error {
	var parts []string // the text before, between and after the bars
	var bars []Time
	from, column := 0, 0
	for i, r := range line {
		if r == '#' && i > 0 && line[i-1] == ' ' {
			line = line[:i]
			break
		}
		if isBar(r) {
			parts, bars, from = append(parts, line[from:i]), append(bars, Time(column+1)*unit), i+len(string(r))
		}
		column = width.after(column, r)
	}
	parts = append(parts, line[from:])
	client := strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(parts[0]), ":"))
	if i := slices.IndexFunc(h.Ops, func(o Op) bool { return o.Client == client }); i >= 0 && client != "" {
		return fmt.Errorf("%s already has line %d: give each client one row, and each history its own file", quoteStart(client), h.Ops[i].Line)
	}
	if label := (word{text: client}); expand(label) != nil && !strings.Contains(parts[0], ":") && strings.ContainsAny(client, "0123456789?") ||
		strings.Contains(client, ":") && hasOperation(client) || isDrawn(client) {
		return fmt.Errorf("%s is outside its bars: write it like `C1: |-Wx1-|`", quoteStart(client))
	}
	for i := 0; i < len(bars); i++ {
		o, text := Op{Line: number, Client: client, Start: bars[i], End: Never}, parts[i+1]
		dotted, _, _ := strings.Cut(strings.ReplaceAll(text, "…", "..."), "...")
		rest := ""
		switch last := i+1 == len(bars); {
		case len(dotted) < len(text) && (last || strings.HasSuffix(text, " ")):
			text, rest = dotted, strings.TrimLeft(strings.ReplaceAll(text, "…", "...")[len(dotted):], ".-")
		case last:
			text = strings.TrimSuffix(strings.TrimSpace(text), ">")
		default:
			i++
			o.End, rest = bars[i], parts[i+1]
		}
		words, closed := split(strings.TrimFunc(text, func(r rune) bool { return isStroke(r) || unicode.IsSpace(r) }))
		if !closed {
			return errQuote
		}
		if err := o.parse(words); err != nil {
			return fmt.Errorf("column %v: %w", o.Start, err)
		}
		rest = strings.TrimSpace(rest)
		if remark := i+1 == len(bars) && strings.HasPrefix(rest, "(") && strings.HasSuffix(rest, ")") && !hasOperation(rest); rest != "" && !remark {
			return errors.New("found " + quoteStart(rest) + " outside an operation: give each one its own two bars, like `|-Wx1-||-Rx1-|`, and begin a remark with #")
		}
		h.Ops = append(h.Ops, o)
	}
	return nil
}
