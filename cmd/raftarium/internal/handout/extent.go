package handout

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

// extent is the number of a handout's last exercise.
type extent int

// wholeCourse is the extent without --last.
const wholeCourse extent = math.MaxInt

// finaleNeeds is the number of the exercise that the finale comes with.
const finaleNeeds = 7

// parseExtent parses --last. solutions holds the numbers in --with.
func parseExtent(word string, solutions []int) (extent, error) {
	all := syllabus.All()
	last, err := strconv.Atoi(word)
	if err != nil || last < 1 || syllabus.Numbered(last).Name == "" {
		return 0, fmt.Errorf("--last: found %q, but expected an exercise's number from 1 to %d, as in --last 3", word, all[len(all)-1].Number())
	}
	if i := slices.IndexFunc(solutions, func(n int) bool { return n > last }); i >= 0 {
		return 0, fmt.Errorf("--with: found %d, but --last %d leaves that exercise out", solutions[i], last)
	}
	return extent(last), nil
}

// includes reports whether the handout has this folder, which is an exercise's or the finale's.
func (last extent) includes(folder string) bool {
	if folder == "finale" {
		return last >= finaleNeeds
	}
	return syllabus.Entry{Name: folder}.Number() <= int(last)
}

// exercises returns the handout's exercises, in order.
func (last extent) exercises() []syllabus.Entry {
	return slices.DeleteFunc(syllabus.All(), func(e syllabus.Entry) bool { return !last.includes(e.Name) })
}

// exerciseLink matches a link into an exercise or the finale. It captures the link text and that folder.
var exerciseLink = regexp.MustCompile(`\[([^\[\]]+)\]\((?:\.\.?/)?(\d\d-[\w-]+|finale)(?:[/#][^)]*)?\)`)

// unlinkOmitted turns a README's links to omitted exercises into plain text.
func (last extent) unlinkOmitted(readme string) string {
	return exerciseLink.ReplaceAllStringFunc(readme, func(link string) string {
		if parts := exerciseLink.FindStringSubmatch(link); !last.includes(parts[2]) {
			return parts[1]
		}
		return link
	})
}

// shortenOverview removes the omitted exercises from the table in the course's README, and says where the handout ends.
func (last extent) shortenOverview(readme string) string {
	var text strings.Builder
	for line := range strings.Lines(readme) {
		isOmittedRow := strings.HasPrefix(line, "|") && last.unlinkOmitted(line) != line
		if !isOmittedRow {
			text.WriteString(line)
		}
		if strings.TrimSpace(line) == "## The course" && len(last.exercises()) < len(syllabus.All()) {
			fmt.Fprintf(&text, "\n**Your handout ends with exercise %d.** The text also mentions later ones, which your teacher may add.\n", last)
		}
	}
	return text.String()
}
