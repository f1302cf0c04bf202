//go:build !js || !viz

package course

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
)

// changedPlaces lists the places at which a version differs from an earlier one, such as "node.go:88-97".
// Empty lines, spaces and line endings do not count, because editors and Git change them.
func changedPlaces(before, now version) (places []string) {
	for _, name := range slices.Sorted(maps.Keys(now)) {
		oldText, _ := normalize(before[name])
		newText, numbers := normalize(now[name])
		for _, c := range changesBetween(oldText, newText) {
			places = append(places, c.place(name, numbers))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if _, exists := now[name]; !exists {
			places = append(places, name+" (removed)")
		}
	}
	return places
}

// normalize returns a text without its empty lines, and with single spaces between the words of a line. numbers
// has the original number of each remaining line.
func normalize(text string) (normal []byte, numbers []int) {
	for i, line := range strings.Split(text, "\n") {
		if words := strings.Fields(line); len(words) > 0 {
			normal = fmt.Appendln(normal, strings.Join(words, " "))
			numbers = append(numbers, i+1)
		}
	}
	return normal, numbers
}

// change is a run of new lines, which may replace old ones. If it only removes lines, it is empty.
type change struct {
	start, end int // indexes into the lines of the new text; end is exclusive
}

// changesBetween returns the changes that lead from one text to another.
func changesBetween(oldText, newText []byte) (changes []change) {
	unified := string(diff.Diff("old", oldText, "new", newText))
	_, hunks, _ := strings.Cut(unified, "+++ new\n")

	index := 0 // of the following line in the new text
	for line := range strings.Lines(hunks) {
		switch line[0] {
		case '@':
			var oldStart, oldCount, newStart int
			_, _ = fmt.Sscanf(line, "@@ -%d,%d +%d,", &oldStart, &oldCount, &newStart) // package diff has only this form
			index = max(newStart-1, 0)
		case ' ':
			index++
		case '-', '+':
			continuesLast := len(changes) > 0 && changes[len(changes)-1].end == index
			if !continuesLast {
				changes = append(changes, change{start: index})
			}
			if line[0] == '+' {
				index++
			}
			changes[len(changes)-1].end = index
		}
	}
	return changes
}

// place describes the change in a file. numbers is a result of normalize.
func (c change) place(file string, numbers []int) string {
	switch {
	case c.end == 0:
		return file + " (lines removed at its top)"
	case c.start == c.end:
		return fmt.Sprintf("%s:%d (lines removed below it)", file, numbers[c.start-1])
	case c.start+1 == c.end:
		return fmt.Sprintf("%s:%d", file, numbers[c.start])
	}
	return fmt.Sprintf("%s:%d-%d", file, numbers[c.start], numbers[c.end-1])
}
