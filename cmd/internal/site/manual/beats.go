package manual

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/yuin/goldmark/ast"
	extensionast "github.com/yuin/goldmark/extension/ast"

	"raftarium/cmd/internal/article"
)

// This file parses the table of beats below a figure's link. A beat is a point where the film pauses with a caption.
// See docs/contributing/chapters.md for the syntax.

const maxBeats = 8

// beat is one row of a beat table.
type beat struct {
	article.Beat
	captionCell ast.Node // in the beat table
	// isAdded is set for a beat that was inserted after a release. It shares the slide address of the beat before it,
	// so that links to the later beats stay valid.
	isAdded bool
}

// tableRows returns the cells of each body row, or nil if the node isn't a table.
func tableRows(table ast.Node) (rows [][]ast.Node) {
	if _, isTable := table.(*extensionast.Table); !isTable {
		return nil
	}
	for row := table.FirstChild().NextSibling(); row != nil; row = row.NextSibling() {
		var cells []ast.Node
		for cell := row.FirstChild(); cell != nil; cell = cell.NextSibling() {
			cells = append(cells, cell)
		}
		rows = append(rows, cells)
	}
	return rows
}

func readBeats(table ast.Node, source []byte) (beats []beat, err error) {
	rows := tableRows(table)
	if len(rows) == 0 || len(rows[0]) != 3 {
		return nil, errors.New("a figure needs a table of beats below its link, with the columns | at | what happens | marked |")
	}
	for _, cells := range rows {
		b := beat{captionCell: cells[1]}
		b.Sentence = plainText(cells[1], source)

		var timeText string
		timeText, b.isAdded = strings.CutPrefix(plainText(cells[0], source), "+ ")
		timeText, b.Before = strings.CutPrefix(timeText, "before ")
		if b.At, err = parseTime(timeText); err != nil {
			return nil, err
		}
		if n := len(beats); n > 0 && b.isBefore(beats[n-1]) {
			return nil, fmt.Errorf("the beat at %v is below the one at %v: sort the beats by time", b.At, beats[n-1].At)
		}
		if b.Marks, err = parseMarks(plainText(cells[2], source)); err != nil {
			return nil, err
		}
		beats = append(beats, b)
	}
	return beats, nil
}

func (b beat) isBefore(other beat) bool {
	if b.At == other.At {
		return b.Before && !other.Before
	}
	return b.At < other.At
}

func parseTime(text string) (time.Duration, error) {
	t, err := time.ParseDuration(strings.ReplaceAll(text, " ", ""))
	if err != nil || t <= 0 {
		return 0, fmt.Errorf("found the time %q, want one after the start, such as 395 ms", text)
	}
	return t, nil
}

// markPatterns maps each kind of mark to its syntax.
var markPatterns = func() map[article.MarkKind]*regexp.Regexp {
	expand := strings.NewReplacer(
		"INDEX", `(?P<first>\d+)`,
		"SERVERS", `S\d+( S\d+)*`,
		"NODES", `[SC]\d+( [SC]\d+)*`,
	)
	form := func(pattern string) *regexp.Regexp { return regexp.MustCompile("^" + expand.Replace(pattern) + "$") }
	return map[article.MarkKind]*regexp.Regexp{
		article.MarkNodes:     form(`(?:NODES|(?P<role>leader|candidate|follower|crashed) SERVERS)`),
		article.MarkPart:      form(`(?P<part>disk|memory|commit index|value|session table|snapshot|nextIndex|matchIndex) of SERVERS`),
		article.MarkMajority:  form(`majority SERVERS of the (?P<part>old voters|new voters)`),
		article.MarkColumn:    form(`entry INDEX`),
		article.MarkCopies:    form(`copies of entry INDEX of S\d+`),
		article.MarkCells:     form(`(?:entry|entries) INDEX(?: to (?P<last>\d+))? of SERVERS`),
		article.MarkEqual:     form(`entry INDEX of S\d+ = SERVERS`),
		article.MarkDifferent: form(`entry INDEX of S\d+ ≠ SERVERS`),
		article.MarkMessages:  form(`[SC]\d+ → NODES`),
	}
}()

// parseMarks parses a comma-separated list of marks.
func parseMarks(text string) (marks []article.Mark, err error) {
	if text == "" {
		return nil, nil
	}
	for item := range strings.SplitSeq(text, ",") {
		m, ok := parseMark(strings.TrimSpace(item))
		if !ok {
			return nil, fmt.Errorf(`found the mark %q, want one such as "leader S1", "entry 2 of S1 S2", "entry 3 of S1 ≠ S7" or "S1 → S2: a few words"`, m.Text)
		}
		marks = append(marks, m)
	}
	return marks, nil
}

var nodeName = regexp.MustCompile(`([SC])(\d+)`)

func parseMark(text string) (m article.Mark, ok bool) {
	m.Text = text
	text, m.Label, _ = strings.Cut(text, ": ")
	text, m.Wrong = strings.CutPrefix(text, "wrong ")

	for kind, form := range markPatterns { // at most one matches
		match := form.FindStringSubmatch(text)
		if match == nil {
			continue
		}
		part := func(name string) string {
			if i := form.SubexpIndex(name); i >= 0 {
				return match[i]
			}
			return ""
		}

		m.Kind = kind
		m.Role = part("role")
		m.Part = article.Part(part("part"))
		m.First, _ = strconv.Atoi(part("first")) // a missing number is 0
		m.Last, _ = strconv.Atoi(part("last"))
		m.Last = max(m.Last, m.First)
		for _, name := range nodeName.FindAllStringSubmatch(text, -1) {
			id, _ := strconv.Atoi(name[2])
			m.Nodes = append(m.Nodes, article.Node{IsClient: name[1] == "C", ID: id})
		}
		return m, true
	}
	return m, false
}
