package script

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// Some editors still save text as Windows-1252 instead of UTF-8. Files don't declare their code page, and a wrong guess
// would silently change keys and notes, so we only decode text that looks Western European, with few accented letters
// in a row.

// The Windows-1252 characters that are common in Western European text. Its other bytes are common letters in other
// code pages.
const (
	westernLetters = "àáâãäåæçèéêëìíîïñòóôõöøùúûüßœ"
	westernSigns   = "€„…‚‘“”•–«»¡¿§°µ·×ªº©"
	westernJoiners = "’—\u00a0" // these may also appear between two letters
)

// decodeWestern decodes non-UTF-8 lines as Windows-1252, provided they all come out looking Western European. Otherwise
// it returns text unchanged.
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
		accented := 0 // accented letters since the last ASCII character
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
