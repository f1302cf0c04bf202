package spelling

import (
	"strings"
	"unicode"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This package splits a line more finely than the lexer does, because people leave out blanks or add
// them. Both "8-16ms" and "8 - 16 ms" become the pieces 8, -, 16 and ms.

type pieceKind uint8

const (
	pieceWord   pieceKind = iota // letters, and digits and hyphens after them
	pieceNumber                  // digits, perhaps with separators
	pieceSign                    // a symbol, or several that belong together
)

// piece is a word, a number or a symbol in the part of a line that holds no text of the
// user. Blanks between pieces do not matter.
type piece struct {
	kind pieceKind
	text string // in lower case
	at   int    // its offset in the typed line
	end  int    // the offset after it
}

// is reports whether the piece is one of some symbols or words.
func (p piece) is(texts ...string) bool {
	for _, t := range texts {
		if len(p.text) == len(t) && p.text[0] == t[0] && p.text == t {
			return true
		}
	}
	return false
}

// beginsName reports whether the piece begins the name of a server or a client.
func (p piece) beginsName() bool {
	return shortNames[strings.TrimRight(p.text, "0123456789")] != "" || p.is("leader", "all", "the")
}

// asSeparator returns the separator that the piece before a name stands for.
func (p piece) asSeparator() string {
	switch {
	case p.is(",", "and", "&"): // "s1, s2 and s3" is one list
		return ","
	case p.kind == pieceSign:
		return p.text
	}
	return " " // p ends the previous name
}

func isNumberAt(list []piece, i int) bool { return i < len(list) && list[i].kind == pieceNumber }

// skipAny returns list without the given symbols and words at its start.
func skipAny(list []piece, texts ...string) []piece {
	for len(list) > 0 && list[0].is(texts...) {
		list = list[1:]
	}
	return list
}

// longSigns has the signs of several characters. "..." must come before its prefix "..".
var longSigns = []string{"<->", "-->", "->", "=>", "...", ".."}

// scanPiece returns the kind of the piece that begins at chars[i], and the index after its last character.
func scanPiece(chars []char, i int) (kind pieceKind, end int) {
	switch r := chars[i].r; {
	case unicode.IsLetter(r):
		return pieceWord, wordEnd(chars, i)
	case r == ',' && startsFraction(chars, i): // ",5" can be 5 or 0.5, so it stays whole for the parser to judge
		return pieceSign, numberEnd(chars, i)
	case lex.IsDigit(r), startsFraction(chars, i):
		return pieceNumber, numberEnd(chars, i)
	}
	for _, sign := range longSigns {
		if hasPrefix(chars[i:], sign) {
			return pieceSign, i + len(sign)
		}
	}
	return pieceSign, i + 1
}

// startsFraction reports whether a number without its leading zero begins at i, as in "loss=.5%".
func startsFraction(chars []char, i int) bool {
	r := chars[i].r
	isPoint := r == '.' || r == ','
	if !isPoint || i+1 == len(chars) || !lex.IsDigit(chars[i+1].r) {
		return false
	}
	if i == 0 {
		return r == '.'
	}
	before := chars[i-1].r
	pointInList := r == '.' && strings.ContainsRune(`,"'`, before)
	return unicode.IsSpace(before) || strings.ContainsRune("=:;+-~@([{", before) || pointInList
}

// lowered returns characters in lower case. typed is their part of the line.
func lowered(chars []char, typed string) string {
	if len(typed) == len(chars) && hasPrefix(chars, typed) { // no character was replaced, so this may need no allocation
		return strings.ToLower(typed)
	}
	var b strings.Builder
	for _, c := range chars {
		b.WriteRune(unicode.ToLower(c.r))
	}
	return b.String()
}

// numberEnd finds the end of a number: of digits with single separators between them.
func numberEnd(chars []char, i int) int {
	for i++; i < len(chars); i++ {
		if lex.IsDigit(chars[i].r) {
			continue
		}
		if !strings.ContainsRune(".,'_", chars[i].r) || i+1 == len(chars) || !lex.IsDigit(chars[i+1].r) {
			break
		}
	}
	return i
}

// wordEnd finds the end of a word: of letters, digits and single hyphens between them.
func wordEnd(chars []char, i int) int {
	for i++; i < len(chars); i++ {
		r := chars[i].r
		if unicode.IsLetter(r) || lex.IsDigit(r) || r == '_' {
			continue
		}
		innerHyphen := r == '-' && i+1 < len(chars) && (unicode.IsLetter(chars[i+1].r) || lex.IsDigit(chars[i+1].r))
		if !innerHyphen {
			break
		}
	}
	return i
}
