package script

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// Some editors still save text in the code page Windows-1252 instead of UTF-8. A file does not say which
// code page it uses, and a wrong guess would silently change its keys and notes. So this file decodes
// only text that looks Western European, with few accented letters in a row.

// The characters of Windows-1252 that are usual in Western European text. Its other bytes are
// frequent letters of other code pages.
const (
	westernLetters = "àáâãäåæçèéêëìíîïñòóôõöøùúûüßœ"
	westernSigns   = "€„…‚‘“”•–«»¡¿§°µ·×ªº©"
	westernJoiners = "’—\u00a0" // these may also stand between two letters
)

// decodeWestern decodes the lines that are not UTF-8 as Windows-1252, if all of them then look like
// Western European text. Otherwise it returns the text as it is.
func decodeWestern(text string) string {
	if utf8.ValidString(text) {
		return text
	}
	var b strings.Builder
	for line := range strings.Lines(text) {
		if utf8.ValidString(line) {
			b.WriteString(line)
			continue
		}
		isLetterAt := func(i int) bool {
			return i >= 0 && i < len(line) && unicode.IsLetter(charmap.Windows1252.DecodeByte(line[i]))
		}
		accented := 0 // letters since the last ASCII character
		for i := range len(line) {
			r := charmap.Windows1252.DecodeByte(line[i])
			switch {
			case r < utf8.RuneSelf:
				accented = 0
			case accented < 2 && strings.ContainsRune(westernLetters, unicode.ToLower(r)):
				accented++
			case strings.ContainsRune(westernJoiners, r):
			case !strings.ContainsRune(westernSigns, r), isLetterAt(i-1) && isLetterAt(i+1), accented > 0 && r == '–':
				return text
			}
			b.WriteRune(r)
		}
	}
	return b.String()
}
