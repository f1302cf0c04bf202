//go:build !js || !viz

package course

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/rogpeppe/go-internal/diff"
)

// changedPlaces lists the places at which a version differs from an earlier one, such as "node.go:88-97".
//
// It compares declaration by declaration, so a function in another place or file has not changed. A statement
// that has only moved can still matter, so these come last, with a remark.
func changedPlaces(before, now version) []string {
	oldCode := declarationsOf(before)
	newCode := declarationsOf(now)
	comparisons := map[string][]change{}
	moves := moveFinder{removed: map[string]int{}, added: map[string]int{}}
	for _, name := range slices.Concat(oldCode.names, newCode.names) {
		if _, done := comparisons[name]; !done {
			comparisons[name] = changesBetween(textOf(oldCode.lines[name]), textOf(newCode.lines[name]))
			moves.count(comparisons[name], newCode.lines[name])
		}
	}

	var changed, moved []string
	for _, name := range newCode.names {
		for _, c := range comparisons[name] {
			newPlaces, movedPlaces := moves.places(c, newCode.lines[name])
			changed = append(changed, newPlaces...)
			moved = append(moved, movedPlaces...)
		}
	}
	for _, name := range oldCode.names {
		if newCode.lines[name] == nil && moves.losesLines(comparisons[name][0]) {
			changed = append(changed, name+" (removed)")
		}
	}
	return append(changed, moved...)
}

// codeLine is a line with code. Its text has single spaces between its words, because editors and Git change
// the spaces and the line endings.
type codeLine struct {
	file   string
	number int
	text   string
}

// codeLines omits the empty lines of a file, and the comments between its declarations. A comment inside a
// function counts, because it often takes the place of a statement.
func codeLines(file, text string) (lines []codeLine) {
	for i, line := range strings.Split(text, "\n") {
		if words := strings.Fields(line); len(words) > 0 && !strings.HasPrefix(line, "//") {
			lines = append(lines, codeLine{file: file, number: i + 1, text: strings.Join(words, " ")})
		}
	}
	return lines
}

func textOf(lines []codeLine) (text []byte) {
	for _, line := range lines {
		text = fmt.Appendln(text, line.text)
	}
	return text
}

// declaredCode has the lines of a version by their declaration, such as "func (*node) Step".
type declaredCode struct {
	names []string // in the order of the files and their lines
	lines map[string][]codeLine
}

// declarationStart matches the first line of a declaration. Its groups are the keyword, the type of a receiver,
// and the name.
var declarationStart = regexp.MustCompile(`^(package|import|func|type|var|const)\b\s*(?:\((?:\w+\s+)?([^)]*)\)\s*)?(\w*)`)

// declarationsOf omits the package clauses and the imports, of which each new file needs its own.
func declarationsOf(files version) declaredCode {
	code := declaredCode{lines: map[string][]codeLine{}}
	for _, file := range slices.Sorted(maps.Keys(files)) {
		original := strings.Split(files[file], "\n") // only a declaration of the package has no indent
		name := file
		for _, line := range codeLines(file, files[file]) {
			if parts := declarationStart.FindStringSubmatch(original[line.number-1]); parts != nil {
				name = declarationName(parts[1], parts[2], parts[3])
			}
			if name == "" {
				continue
			}
			if code.lines[name] == nil {
				code.names = append(code.names, name)
			}
			code.lines[name] = append(code.lines[name], line)
		}
	}
	return code
}

// declarationName returns "" for a package clause or an import.
func declarationName(keyword, receiver, name string) string {
	switch {
	case keyword == "package" || keyword == "import":
		return ""
	case receiver != "":
		return fmt.Sprintf("%s (%s) %s", keyword, receiver, name)
	}
	return strings.TrimSpace(keyword + " " + name)
}

// change is a run of new lines, which may replace old ones. If it only removes lines, it is empty.
type change struct {
	start, end int // indexes into the lines of the new text; end is exclusive
	removed    []string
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
			last := &changes[len(changes)-1]
			if line[0] == '+' {
				index++
			} else {
				last.removed = append(last.removed, strings.TrimSuffix(line[1:], "\n"))
			}
			last.end = index
		}
	}
	return changes
}

// moveFinder pairs the lines that were removed in one place with equal ones that were added in another. Its maps
// count the lines without a partner so far, by their text.
type moveFinder struct{ removed, added map[string]int }

func (f moveFinder) count(changes []change, lines []codeLine) {
	for _, c := range changes {
		for _, text := range c.removed {
			f.removed[text]++
		}
		for _, line := range lines[c.start:c.end] {
			f.added[line.text]++
		}
	}
}

// takePartner reports whether a line has a partner, and uses that one up.
func takePartner(unpaired map[string]int, text string) bool {
	unpaired[text]--
	return unpaired[text] >= 0
}

// losesLines reports whether a change removes a line that does not appear anywhere else.
func (f moveFinder) losesLines(c change) (loses bool) {
	for _, text := range c.removed {
		if !takePartner(f.added, text) {
			loses = true
		}
	}
	return loses
}

// places describes a change in the lines of a declaration.
func (f moveFinder) places(c change, lines []codeLine) (changed, moved []string) {
	runs := f.split(lines[c.start:c.end])
	for _, r := range runs {
		if r.moved {
			moved = append(moved, r.place()+" (only moved)")
		} else {
			changed = append(changed, r.place())
		}
	}

	switch {
	case !f.losesLines(c) || len(changed) > 0:
	case c.start == 0:
		changed = append(changed, fmt.Sprintf("%s:%d (lines removed above it)", lines[0].file, lines[0].number))
	default:
		above := lines[c.start-1]
		changed = append(changed, fmt.Sprintf("%s:%d (lines removed below it)", above.file, above.number))
	}
	return changed, moved
}

// run is some added lines that follow each other. Either all of them have moved there, or none.
type run struct {
	first, last codeLine
	moved       bool
}

// split divides added lines into runs. A line without a word, such as a brace, equals too many others, so it
// belongs to the run before it.
func (f moveFinder) split(added []codeLine) (runs []run) {
	for _, line := range added {
		moved := takePartner(f.removed, line.text)
		if len(runs) > 0 {
			last := &runs[len(runs)-1]
			fits := last.moved == moved || !strings.ContainsFunc(line.text, unicode.IsLetter)
			if fits && last.last.file == line.file {
				last.last = line
				continue
			}
		}
		runs = append(runs, run{first: line, last: line, moved: moved})
	}
	return runs
}

func (r run) place() string {
	if r.first == r.last {
		return fmt.Sprintf("%s:%d", r.first.file, r.first.number)
	}
	return fmt.Sprintf("%s:%d-%d", r.first.file, r.first.number, r.last.number)
}
