package ladder

import (
	"fmt"
	"strings"
)

// Heading returns the step's README heading.
func (s Step) Heading() string { return fmt.Sprintf("### %d. %s", s.Number, s.Title) }

// Line returns the line number of the step's heading in readme, or 0 if it's missing.
func (s Step) Line(readme string) int {
	for i, line := range strings.Split(readme, "\n") {
		if strings.TrimSpace(line) == s.Heading() { // Git may convert the line endings
			return i + 1
		}
	}
	return 0
}
