package gradebook

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// decodeWindows1252 decodes any lines that aren't valid UTF-8. guessed marks their non-ASCII characters, which may be
// wrong if the file uses another code page.
func decodeWindows1252(text string) (decoded string, guessed map[rune]bool) {
	var lines strings.Builder
	guessed = map[rune]bool{}
	for line := range strings.Lines(text) {
		if !utf8.ValidString(line) {
			line, _ = charmap.Windows1252.NewDecoder().String(line) // can't fail: every byte is mapped
			for _, r := range line {
				guessed[r] = r >= utf8.RuneSelf
			}
		}
		lines.WriteString(line)
	}
	return lines.String(), guessed
}

// encodingWarning returns a warning if any cell's encoding was guessed. It quotes the cell with the most distinct
// guessed characters, because a letter such as é is the same in several code pages.
func (t *table) encodingWarning(guessed map[rune]bool) string {
	cells := slices.Clone(t.header)
	for _, r := range t.rows {
		cells = append(cells, r.cells...)
	}

	isGuessed := func(r rune) bool { return guessed[r] }
	var example []rune
	most := 0
	for _, cell := range cells {
		found := filter([]rune(cell), isGuessed)
		slices.Sort(found)
		if n := len(slices.Compact(found)); n > most {
			most = n
			example = []rune(cell)
		}
	}
	if most == 0 {
		return ""
	}

	return fmt.Sprintf("the table is not in UTF-8, so raftarium assumed Windows-1252 and read this cell:\n%q\n"+
		"If this cell is garbled, the upload would garble your comments too.\n"+
		"In that case, save the table as CSV UTF-8, and grade again.", excerpt(example, slices.IndexFunc(example, isGuessed)))
}

// excerpt returns up to 60 characters around position, marking cuts with ellipses.
func excerpt(text []rune, position int) string {
	const length = 60
	start := max(0, min(position-length/4, len(text)-length))
	end := min(start+length, len(text))

	part := string(text[start:end])
	if start > 0 {
		part = "..." + part
	}
	if end < len(text) {
		part += "..."
	}
	return part
}
