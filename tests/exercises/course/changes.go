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

// changedPlaces lists the locations where now differs from before, such as "node.go:88-97".
//
// It diffs each declaration separately, so moving a whole function, even to another file, isn't a change. Moving a
// statement can matter, so those are listed last and marked as moved.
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

// codeLine is a source line with its whitespace normalised, because editors and Git alter spacing and line endings.
type codeLine struct {
	file   string
	number int
	text   string
}

// codeLines splits text into lines, dropping blank lines and top-level comments. Comments inside a function are kept,
// because they often replace a statement.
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

// declaredCode groups a version's lines by declaration, such as "func (*node) Step".
type declaredCode struct {
	names []string // in source order
	lines map[string][]codeLine
}

// declarationStart matches the first line of a declaration, capturing the keyword, receiver type and name.
var declarationStart = regexp.MustCompile(`^(package|import|func|type|var|const)\b\s*(?:\((?:\w+\s+)?([^)]*)\)\s*)?(\w*)`)

// declarationsOf groups files by declaration. It skips package clauses and imports, which every new file has to repeat.
func declarationsOf(files version) declaredCode {
	code := declaredCode{lines: map[string][]codeLine{}}
	for _, file := range slices.Sorted(maps.Keys(files)) {
		original := strings.Split(files[file], "\n") // keeps the indentation, so only top-level declarations match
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

// change is a range of added lines, plus the lines they replace. The range is empty for a pure deletion.
type change struct {
	start, end int // half-open range of lines in the new text
	removed    []string
}

// changesBetween diffs oldText against newText, line by line.
func changesBetween(oldText, newText []byte) (changes []change) {
	unified := string(diff.Diff("old", oldText, "new", newText))
	_, hunks, _ := strings.Cut(unified, "+++ new\n")

	index := 0 // the next line of newText
	for line := range strings.Lines(hunks) {
		switch line[0] {
		case '@':
			var oldStart, oldCount, newStart int
			_, _ = fmt.Sscanf(line, "@@ -%d,%d +%d,", &oldStart, &oldCount, &newStart) // package diff always uses this format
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

// moveFinder detects moved lines by pairing removed lines with identical added ones. Its maps count the unpaired lines,
// keyed by text.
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

// takePartner consumes an unpaired line equal to text, and reports whether there was one.
func takePartner(unpaired map[string]int, text string) bool {
	unpaired[text]--
	return unpaired[text] >= 0
}

// losesLines reports whether c removes a line that wasn't added back elsewhere.
func (f moveFinder) losesLines(c change) (loses bool) {
	for _, text := range c.removed {
		if !takePartner(f.added, text) {
			loses = true
		}
	}
	return loses
}

// places returns the locations that c changed and moved, within a declaration's lines.
func (f moveFinder) places(c change, lines []codeLine) (changed, moved []string) {
	spans := f.split(lines[c.start:c.end])
	for _, span := range spans {
		if span.moved {
			moved = append(moved, span.place()+" (only moved)")
		} else {
			changed = append(changed, span.place())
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

// lineSpan is a range of consecutive added lines that are either all moved or all new.
type lineSpan struct {
	first, last codeLine
	moved       bool
}

// split groups added lines into spans. A line with no letters, such as a lone brace, matches too many others, so it
// joins the preceding span.
func (f moveFinder) split(added []codeLine) (spans []lineSpan) {
	for _, line := range added {
		moved := takePartner(f.removed, line.text)
		if len(spans) > 0 {
			last := &spans[len(spans)-1]
			fits := last.moved == moved || !strings.ContainsFunc(line.text, unicode.IsLetter)
			if fits && last.last.file == line.file {
				last.last = line
				continue
			}
		}
		spans = append(spans, lineSpan{first: line, last: line, moved: moved})
	}
	return spans
}

func (s lineSpan) place() string {
	if s.first == s.last {
		return fmt.Sprintf("%s:%d", s.first.file, s.first.number)
	}
	return fmt.Sprintf("%s:%d-%d", s.first.file, s.first.number, s.last.number)
}
