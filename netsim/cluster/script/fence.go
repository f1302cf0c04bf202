package script

import "strings"

// fenced reports whether a line begins or ends a block of code in Markdown.
func fenced(line string) bool {
	line = strings.TrimFunc(line, isGap)
	return strings.HasPrefix(line, "```") || strings.HasPrefix(line, "~~~")
}

// unfenced removes the prose around blocks of code, as in an answer that was copied from a
// chat. It leaves the text as it is if a line of the prose could be one of the scenario.
// The lines keep their numbers.
func unfenced(text string) string {
	if !strings.Contains(text, "```") && !strings.Contains(text, "~~~") {
		return text
	}
	var b strings.Builder
	inside, fences := false, 0
	for line := range strings.Lines(text) {
		switch {
		case fenced(line):
			inside = !inside
			fences++
		case inside:
			b.WriteString(line)
			continue
		case statement(line):
			return text
		}
		b.WriteByte('\n')
	}
	if fences == 0 || inside {
		return text
	}
	return b.String()
}

// statement reports whether a line is a header line or a step, in any accepted form.
func statement(line string) bool {
	text, _ := asRead(line)
	r := reading{parser: parser{lexer: lexer{line: strings.TrimRight(text, "\n")}, full: true}}
	f := file{Scenario: Scenario{Config: DefaultConfig()}}
	return f.parse(&r) == nil && r.first.kind != tokEnd
}
