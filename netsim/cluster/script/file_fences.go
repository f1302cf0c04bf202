package script

import (
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// A scenario that was copied from a chat or a Markdown page often stands in a block of code, between two
// fences (lines of ``` or ~~~), with prose around it. This file removes the fences and the prose.

// isFence reports whether a line begins or ends a block of code in Markdown.
func isFence(line string) bool {
	line = strings.TrimFunc(line, lex.IsGap)
	return strings.HasPrefix(line, "```") || strings.HasPrefix(line, "~~~")
}

// keepCodeBlocks removes the prose around blocks of code, as in an answer that was copied from a
// chat. It leaves the text as it is if a line of the prose could be one of the scenario.
// The lines keep their numbers.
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

// proseDetector only holds memory for reuse. Its answers do not depend on earlier lines.
type proseDetector struct {
	parsed   parsedLine
	rewriter spelling.Rewriter
}

// isProse reports whether a line can be removed, because it is neither a header line nor a step in any
// accepted form. "Try this:" and a blank line are prose, but "Servers: 3" and "at 1s crsh s1" are not.
func (d *proseDetector) isProse(line string) bool {
	valid := d.parsed.isValid(line, startOfFile)
	if d.parsed.hasTime && strings.HasPrefix(line, "at ") {
		return false // a step, even if its action has a mistake
	}
	if !valid && len(line) <= maxLine {
		form, _ := d.rewriter.Rewrite(line, spelling.InFile)
		valid = form.Changed() && d.parsed.isValid(form.Text(), startOfFile)
	}
	isBlank := d.parsed.first.Kind == lex.End
	return !valid || isBlank
}
