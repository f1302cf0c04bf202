// Package lex splits a scenario line into tokens: bare words, quoted words, "|" and "->". For example, `cut s1 -> s2 #
// one way` has four tokens and a comment. The [Lexer] knows nothing about verbs.
package lex

import "strings"

// Kind is the kind of a token.
type Kind uint8

// Token kinds.
const (
	End    Kind = iota // the end of the line, or an error
	Word               // a bare word
	Quoted             // a word in straight or typographic quotes
	Bar                // |
	Arrow              // ->
)

// Token is a word or symbol.
type Token struct {
	Kind    Kind
	Text    string // with quotes removed and escapes decoded
	Offset  int    // byte offset in the line
	isLower bool   // known to be a lower-case bare word
}

// Lower returns a bare word in lower case, and "" for other tokens.
func (t Token) Lower() string {
	if t.isLower {
		return t.Text
	}
	if t.Kind != Word {
		return ""
	}
	return strings.ToLower(t.Text)
}

// Found describes the token for an error message.
func (t Token) Found() string {
	if t.Kind == End {
		return "the end of the line"
	}
	return QuoteShort(t.Text)
}

// SplitList splits a bare word at commas, dropping empty parts.
func SplitList(t Token) []Token {
	if t.Kind != Word || !strings.Contains(t.Text, ",") {
		return []Token{t}
	}
	var out []Token
	off := t.Offset
	for part := range strings.SplitSeq(t.Text, ",") {
		if part != "" {
			out = append(out, Token{Kind: Word, Text: part, Offset: off})
		}
		off += len(part) + 1
	}
	return out
}

// Locate returns the column of the nth occurrence of word, searching from the given byte offset, or 0 if there is none.
// It also looks inside comma-separated lists.
func Locate(line string, from int, word string, nth int) int {
	if word == "" {
		return 0
	}
	l := Lexer{line: line, pos: from}
	for t := l.Next(); t.Kind != End; t = l.Next() {
		parts := SplitList(t)
		if strings.EqualFold(t.Text, word) { // the word itself may contain commas
			parts = []Token{t}
		}
		for _, part := range parts {
			if !strings.EqualFold(part.Text, word) {
				continue
			}
			if nth <= 1 {
				return Column(line, part.Offset)
			}
			nth--
		}
	}
	return 0
}
