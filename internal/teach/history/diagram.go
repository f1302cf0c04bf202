package history

import (
	"fmt"
	"regexp"
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/plaintext/notation"
)

// A diagram is a history drawn in text, with one row per client. In "C1: |--Wx1--|", C1 writes 1 to x, and the columns
// of the two bars are the start and end times. We call the dashes between the bars strokes.

func isBar(r rune) bool { return strings.ContainsRune("|│├┤", r) }

func isPadding(r rune) bool { return strings.ContainsRune("-–—−─_=", r) || unicode.IsSpace(r) }

// diagramStart matches a row whose first bar is followed by a stroke, or follows a label's colon, and begins an operation.
var diagramStart = regexp.MustCompile(`^[^|│├┤]*(?:[|│├┤] *[-–—−─_=]|[:：] *[|│├┤])[-–—−─_= ]*\pL`)

func isDiagramRow(text string) bool { return diagramStart.MatchString(text) }

// bar is the start or the end of an operation.
type bar struct {
	columns   [len(editors)]int // from 1, in each of the editors
	textAfter string            // up to the next bar
}

// splitAtBars divides "C1: |-Wx1-|" into the label "C1: ", a bar at 5 with the text "-Wx1-", and a bar at 11.
func splitAtBars(text string) (label string, bars []bar) {
	var columns [len(editors)]int
	for i, r := range text {
		if isBar(r) {
			b := bar{columns: columns, textAfter: beforeBar(text[i+utf8.RuneLen(r):])}
			for k := range b.columns {
				b.columns[k]++
			}
			bars = append(bars, b)
		}
		for k, w := range editors {
			columns[k] = w.advance(columns[k], r)
		}
	}
	return beforeBar(text), bars
}

func beforeBar(text string) string {
	if i := strings.IndexFunc(text, isBar); i >= 0 {
		return text[:i]
	}
	return text
}

// diagram collects the operations in a diagram's rows.
type diagram struct {
	calls  []call
	starts []bar // like calls
	ends   []bar // of the operations with a reply
	lineOf map[string]int
	notes  []string
}

var (
	// noReplyRemark matches the keywords "(timed out)", "(timeout)" and "(no reply)".
	noReplyRemark = regexp.MustCompile(`(?i)\(\s*(timed out|timeout|no reply)\.?\s*\)`)
	// noReplyEnd matches the dots or the cross that replace a closing bar.
	noReplyEnd = regexp.MustCompile(`(?:\.\.\.+|…)[-\s]*$|(?:--|[–—─])[Xx✗×]\s*$`)
)

// readRow adds the operations of one client, or none if it returns an error.
func (d *diagram) readRow(line notation.Line) error {
	label, bars := splitAtBars(line.Text)
	if len(bars) == 0 {
		return notation.Expected(label, "a row of the diagram, like `C1: |--Wx1--|`")
	}
	client, err := d.readLabel(strings.TrimSpace(label))
	if err != nil {
		return err
	}

	row := *d
	for len(bars) > 0 {
		if bars, err = row.readOperation(call{line: line, client: client}, bars); err != nil {
			return err
		}
	}
	*d = row
	d.lineOf[client] = line.Number
	return nil
}

func (d *diagram) readLabel(label string) (client string, err error) {
	if label == "" {
		return "", nil
	}
	if keyedParts(label) != nil && strings.ContainsAny(label, "0123456789?") {
		return "", notation.TwoReadings(label, "a client or an operation: end a name with a colon, and put an operation between bars")
	}
	if client, err = parseClient(label); err == nil && d.lineOf[client] != 0 {
		err = notation.Expected(client, fmt.Sprint("another client than in line ", d.lineOf[client]))
	}
	return client, err
}

// readOperation adds the operation that begins at bars[0], and returns the bars after it. An operation without a reply
// needs no closing bar:
//
//	|--Wx1--|  |--Rx1--|            the write has a reply
//	|--Wx1--... |--Rx1--|           it has none
//	|--Wx1--| (timeout) |--Rx1--|   it has none
func (d *diagram) readOperation(c call, bars []bar) (rest []bar, err error) {
	opening, rest := bars[0], bars[1:]
	text, mark := cutMark(opening.textAfter, noReplyRemark)
	if mark == "" {
		text, mark = cutMark(text, noReplyEnd)
	}

	var outside, outsideMark string
	if len(rest) > 0 {
		outside, outsideMark = cutMark(rest[0].textAfter, noReplyRemark)
	}
	isClosed := len(rest) > 0 && strings.TrimSpace(outside) == ""
	switch {
	case mark == "" && len(rest) == 0:
		return nil, notation.Expected("", "a closing bar after "+notation.Quote(strings.TrimSpace(text))+", or ... for no reply")
	case mark == "" && !isClosed:
		return nil, notation.Expected(outside, "another operation between two bars of its own, or the end of the row")
	case isClosed:
		mark += outsideMark
	}

	c.words = split(strings.TrimFunc(text, isPadding), false)
	c.times = interval{start: timestamp{whole: uint64(opening.columns[0])}, pending: mark != ""}
	c.times.end = c.times.start
	if mark == "" {
		c.times.end.whole = uint64(rest[0].columns[0])
		d.ends = append(d.ends, rest[0])
	} else if !strings.HasPrefix(mark, ".") && !strings.HasPrefix(mark, "…") {
		d.notes = append(d.notes, fmt.Sprintf("%s in line %d is read as no reply.", notation.Quote(mark), c.line.Number))
	}
	d.calls = append(d.calls, c)
	d.starts = append(d.starts, opening)

	if isClosed {
		return rest[1:], nil
	}
	return rest, nil
}

// cutMark removes the first match of a mark for no reply. mark is "" if there is none.
func cutMark(text string, pattern *regexp.Regexp) (rest, mark string) {
	at := pattern.FindStringIndex(text)
	if at == nil {
		return text, ""
	}
	return text[:at[0]] + " " + text[at[1]:], strings.TrimFunc(text[at[0]:at[1]], isPadding)
}

// checkWidths returns the rows in which an operation starts before or after another one's end, depending on the editor.
func (d *diagram) checkWidths() (unread []UnreadLine) {
	ends := d.ends
	sort.Slice(ends, func(a, b int) bool { return ends[a].columns[0] < ends[b].columns[0] })
	for editor := 1; editor < len(editors); editor++ {
		// In this editor, latest[i] is the last column of ends[:i], and earliest[i] is the first of ends[i:].
		latest, earliest := make([]int, len(ends)+1), make([]int, len(ends)+1)
		earliest[len(ends)] = 8 * maxLine
		for i := range ends {
			k := len(ends) - 1 - i
			latest[i+1] = max(latest[i], ends[i].columns[editor])
			earliest[k] = min(earliest[k+1], ends[k].columns[editor])
		}

		for i, start := range d.starts {
			before := sort.Search(len(ends), func(k int) bool { return ends[k].columns[0] >= start.columns[0] })
			if column := start.columns[editor]; latest[before] >= column || earliest[before] < column {
				unread = append(unread, d.calls[i].line.Unread(notation.TwoReadings(strings.TrimFunc(start.textAfter, isPadding),
					"before or after the end of another operation, depending on the width of a tab, a long dash or a wide letter: draw the diagram with spaces and -")))
			}
		}
	}
	return unread
}

// widths describes how an editor displays variable-width characters.
type widths struct {
	tab  int
	wide bool // East Asian letters and long dashes take two columns, and an ellipsis three
}

var plainWidths = widths{tab: 8}

// editors lists the usual widths. A diagram gets its times from the first.
var editors = [...]widths{plainWidths, {tab: 4}, {tab: 2}, {tab: 8, wide: true}}

// advance returns the 0-based column that follows r.
func (w widths) advance(column int, r rune) int {
	switch {
	case r == '\t':
		return (column/w.tab + 1) * w.tab
	case unicode.Is(unicode.Mn, r):
		return column
	case w.wide && r == '…':
		return column + 3
	case w.wide && (r == '–' || r == '—' || isEastAsian(r)):
		return column + 2
	}
	return column + 1
}

func isEastAsian(r rune) bool {
	inScript := r >= 0x2e80 && r <= 0xd7af
	fullWidthForm := r >= 0xff00 && r <= 0xff60
	return inScript || fullWidthForm
}
