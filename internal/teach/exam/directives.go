package exam

import (
	"regexp"
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/sliceutil"
)

// The names of the directives in a teacher's file.
const (
	directiveAbout = "about"
	directivePart  = "part"
	directiveText  = "text"
)

// directive is a comment such as "# about: safe".
type directive struct {
	line  int
	value string
}

// directives holds the comments that matter in a teacher's file.
type directives struct {
	abouts, parts, texts []directive
	// colonless lists comments such as "# about safe". They're mistakes if a valid question follows the word.
	colonless []directive
}

// readDirectives finds the directives in text. A directive may have its own line, or follow a row.
func readDirectives(text string) (d directives) {
	for i, line := range strings.Split(text, "\n") {
		_, comment, _ := strings.Cut(withoutCellMarks(line), "#")
		name, value := plaintext.CutDirective(comment)
		switch fields := strings.Fields(strings.TrimLeft(comment, "#")); {
		case name == directiveText:
			d.texts = append(d.texts, directive{i + 1, value})
		case name == directivePart:
			d.parts = append(d.parts, directive{i + 1, value})
		case name == directiveAbout:
			d.abouts = append(d.abouts, directive{i + 1, questionIn(value)})
		case len(fields) > 1 && strings.EqualFold(fields[0], directiveAbout):
			d.colonless = append(d.colonless, directive{i + 1, questionIn(strings.Join(fields[1:], " "))})
		}
	}
	return d
}

// questionIn removes a second comment, and a spreadsheet's empty cell, from the value of "# about:".
func questionIn(value string) string {
	value, _, _ = strings.Cut(value, "#")
	return strings.TrimSpace(strings.TrimRight(value, ",; "))
}

var (
	// quotedCell matches a comment that a spreadsheet has put in quotes, and the empty cells after it.
	quotedCell = regexp.MustCompile(`^\s*"(\s*#.*)"[,;\s]*$`)
	emptyCells = regexp.MustCompile(`[,;\t]{2,}$`)
)

// withoutCellMarks returns a line as it was typed, if a spreadsheet has saved it.
func withoutCellMarks(line string) string {
	if m := quotedCell.FindStringSubmatch(line); m != nil {
		return strings.ReplaceAll(m[1], `""`, `"`)
	}
	return emptyCells.ReplaceAllString(line, "")
}

// introduction returns the "# text:" lines.
func (d *directives) introduction() string {
	var lines []string
	for _, text := range d.texts {
		lines = append(lines, text.value)
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}

// partsBetween returns the "# part:" lines below line first and above line last.
func (d *directives) partsBetween(first, last int) []directive {
	return sliceutil.Filter(d.parts, func(part directive) bool { return first < part.line && part.line < last })
}

// IsDirective reports whether a comment, without its "#", is a directive of a teacher's file.
func IsDirective(comment string) bool {
	name, _ := plaintext.CutDirective(comment)
	return name == directiveAbout || name == directivePart || name == directiveText
}
