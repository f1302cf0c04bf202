package ladder

import (
	"fmt"
	"strings"
)

// Heading returns the line of the README with which the text of the step begins.
func (s Step) Heading() string { return fmt.Sprintf("### %d. %s", s.Number, s.Title) }

// Line returns the number of the line in the text of a README at which the step begins, or 0.
func (s Step) Line(readme string) int {
	for i, line := range strings.Split(readme, "\n") {
		if strings.TrimSpace(line) == s.Heading() { // Git may convert the line endings
			return i + 1
		}
	}
	return 0
}
