package spelling

import (
	"strings"
	"unicode"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This package tokenizes more finely than package lex, because people add and omit spaces. Both "8-16ms" and "8 - 16
// ms" become the tokens 8, -, 16 and ms.

type tokenKind uint8

const (
	tokenWord   tokenKind = iota // starts with a letter; may contain digits and hyphens
	tokenNumber                  // digits, perhaps with separators
	tokenSymbol                  // punctuation, such as ":" or "->"
)

// token is a word, number or symbol outside user text. Whitespace between tokens doesn't matter.
type token struct {
	kind tokenKind
	text string // in lower case
	at   int    // start offset in the typed line
	end  int    // end offset, exclusive
}

// is reports whether t matches any of texts.
func (t token) is(texts ...string) bool {
	for _, text := range texts {
		if len(t.text) == len(text) && t.text[0] == text[0] && t.text == text {
			return true
		}
	}
	return false
}

// beginsName reports whether t starts a server or client name.
func (t token) beginsName() bool {
	return shortNames[strings.TrimRight(t.text, "0123456789")] != "" || t.is("leader", "all", "the")
}

// asSeparator classifies the token before a name as a kind of separator.
func (t token) asSeparator() string {
	switch {
	case t.is(",", "and", "&"): // "s1, s2 and s3" is one list
		return ","
	case t.kind == tokenSymbol:
		return t.text
	}
	return " " // t ends the previous name
}

func isNumberAt(list []token, i int) bool { return i < len(list) && list[i].kind == tokenNumber }

// skipAny drops leading tokens that match any of texts.
func skipAny(list []token, texts ...string) []token {
	for len(list) > 0 && list[0].is(texts...) {
		list = list[1:]
	}
	return list
}

// longSymbols lists the multi-character symbols. "..." must come before its prefix "..".
var longSymbols = []string{"<->", "-->", "->", "=>", "...", ".."}

// scanToken returns the kind and exclusive end index of the token that starts at chars[i].
func scanToken(chars []char, i int) (kind tokenKind, end int) {
	switch r := chars[i].r; {
	case unicode.IsLetter(r):
		return tokenWord, wordEnd(chars, i)
	case r == ',' && startsFraction(chars, i): // ",5" could be 5 or 0.5, so pass it to the parser intact
		return tokenSymbol, numberEnd(chars, i)
	case lex.IsDigit(r), startsFraction(chars, i):
		return tokenNumber, numberEnd(chars, i)
	}
	for _, sign := range longSymbols {
		if hasPrefix(chars[i:], sign) {
			return tokenSymbol, i + len(sign)
		}
	}
	return tokenSymbol, i + 1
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

// toLower returns chars as a lower-case string. typed is the corresponding part of the line.
func toLower(chars []char, typed string) string {
	if len(typed) == len(chars) && hasPrefix(chars, typed) { // no character was replaced, so this may need no allocation
		return strings.ToLower(typed)
	}
	var b strings.Builder
	for _, c := range chars {
		b.WriteRune(unicode.ToLower(c.r))
	}
	return b.String()
}

// numberEnd scans past a number, which is digits with single separators between them.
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

// wordEnd scans past a word, which is letters, digits, underscores and single inner hyphens.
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
