package script

import (
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// A scenario copied from a chat or Markdown page is often in a fenced code block (between lines of ``` or ~~~),
// surrounded by prose. This file strips the fences and the prose.

// isFence reports whether line opens or closes a Markdown code block.
func isFence(line string) bool {
	line = strings.TrimFunc(line, lex.IsGap)
	return strings.HasPrefix(line, "```") || strings.HasPrefix(line, "~~~")
}

// keepCodeBlocks blanks out the prose around code blocks, preserving line numbers. It returns text unchanged if any
// line outside the blocks could be part of the scenario.
func keepCodeBlocks(text string) string {
	if fences := countFences(text); fences == 0 || fences%2 == 1 {
		return text
	}

	var b strings.Builder
	b.Grow(len(text))
	detector := proseDetector{rewriter: spelling.Rewriter{Grammar: grammar}}
	inBlock := false
	for line := range strings.Lines(text) {
		switch {
		case isFence(line):
			inBlock = !inBlock
			b.WriteByte('\n')
		case inBlock:
			b.WriteString(line)
		case detector.isProse(strings.TrimRight(line, "\n")):
			b.WriteByte('\n')
		default:
			return text
		}
	}
	return b.String()
}

func countFences(text string) (n int) {
	if !strings.Contains(text, "```") && !strings.Contains(text, "~~~") { // much faster than the loop
		return 0
	}
	for line := range strings.Lines(text) {
		if isFence(line) {
			n++
		}
	}
	return n
}

// proseDetector holds reusable buffers for isProse. It keeps no state between lines.
type proseDetector struct {
	parsed   parsedLine
	rewriter spelling.Rewriter
}

// isProse reports whether a line can be removed, because it is neither a header line nor a step in any
// accepted form. "Try this:" and a blank line are prose, but "Servers: 3" and "at 1s crsh s1" are not.
func (d *proseDetector) isProse(line string) bool {
	valid := d.parsed.isValid(line, startOfFile)
	if d.parsed.hasTime && strings.HasPrefix(line, "at ") {
		return false // a step, even if its action is invalid
	}
	if !valid && len(line) <= maxLine {
		form, _ := d.rewriter.Rewrite(line, spelling.InFile)
		valid = form.Changed() && d.parsed.isValid(form.Text(), startOfFile)
	}
	isBlank := d.parsed.first.Kind == lex.End
	return !valid || isBlank
}

// proseLines returns the lines that keepCodeBlocks has removed from s.
func proseLines(s Source) (unread []UnreadLine) {
	inBlock := false
	for _, line := range notation.Lines(s.withProse) {
		if isFence(line.Typed) {
			inBlock = !inBlock
		} else if text := line.Bare(); !inBlock && text != "" {
			unread = append(unread, line.Unread(notation.Expected(text, "only the code block, or a comment")))
		}
	}
	return unread
}
