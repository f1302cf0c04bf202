package script

import "strings"

// A scenario that was copied from a chat or a Markdown page often stands in a block of code, between two
// fences (lines of ``` or ~~~), with prose around it. This file removes the fences and the prose.

// isFence reports whether a line begins or ends a block of code in Markdown.
func isFence(line string) bool {
	line = strings.TrimFunc(line, isGap)
	return strings.HasPrefix(line, "```") || strings.HasPrefix(line, "~~~")
}

// keepCodeBlocks removes the prose around blocks of code, as in an answer that was copied from a
// chat. It leaves the text as it is if a line of the prose could be one of the scenario.
// The lines keep their numbers.
func keepCodeBlocks(text string) string {
	if !strings.Contains(text, "```") && !strings.Contains(text, "~~~") {
		return text
	}
	fences := 0
	for line := range strings.Lines(text) {
		if isFence(line) {
			fences++
		}
	}
	if fences == 0 || fences%2 == 1 {
		return text
	}
	var b strings.Builder
	b.Grow(len(text))
	inside, f := false, file{Scenario: Scenario{Config: DefaultConfig()}}
	for line := range strings.Lines(text) {
		switch {
		case isFence(line):
			inside = !inside
		case inside:
			b.WriteString(line)
			continue
		case f.statement(line):
			return text
		}
		b.WriteByte('\n')
	}
	return b.String()
}

// statement reports whether a line is a header line or a step, in any accepted form.
func (f *file) statement(line string) bool {
	line = strings.TrimRight(line, "\n")
	err := f.parseLine(line, true)
	if f.reading.timed && strings.HasPrefix(line, "at ") {
		return true // a step with a mistake is no prose
	}
	if err != nil && len(line) <= maxLine {
		if form, _ := f.form.rewrite(line, inFile); form.changed() {
			err = f.parseLine(string(form.text), true)
		}
	}
	return err == nil && f.reading.first.kind != tokEnd
}
