package history

import (
	"strings"
	"unicode/utf8"
)

// A short form is an operation in one word: "Wx1" writes 1 to x, "Rx1" reads 1 from x, and "Ax1" appends 1. In a
// history without keys, they are "W1", "R1" and "A1". A word can have both meanings:
//
//	word   keyedParts   keylessParts
//	Wx1    W x 1        nil
//	W1     nil          W 1
//	Rab    R a b        R ab
//	wait   nil          nil

// cutVerbLetter splits a leading W, R or A from the non-empty rest of a word. ok is false for other words, and for full
// verbs such as "Read". A small letter counts only if the word has a digit or a ?, because ordinary words don't.
func cutVerbLetter(text string) (verb, rest string, ok bool) {
	if isVerb(text) || len(text) < 2 {
		return "", "", false
	}
	verb, rest = text[:1], text[1:]
	return verb, rest, strings.Contains("WRA", verb) || (strings.Contains("wra", verb) && !isLettersOnly(rest))
}

// isShortValue reports whether text is a value like "12", "ab" or "?", which can stand in a short form.
func isShortValue(text string) bool {
	return isDigits(text) || isLettersOnly(text) || text == "?" || oneOf(text, emptyWords)
}

// keyedParts splits a short form such as "Wx1" into verb, key and optional value, or returns nil.
func keyedParts(text string) []word {
	verb, rest, ok := cutVerbLetter(text)
	_, size := utf8.DecodeRuneInString(rest)
	switch key, value := rest[:size], rest[size:]; {
	case !ok || !isLetter(key):
	case value == "":
		return []word{{text: verb}, {text: key}}
	case isShortValue(value):
		return []word{{text: verb}, {text: key}, {text: value}}
	}
	return nil
}

// keylessParts returns the verb and the value of a short form such as "W1", "Ryx" or "R?", or nil.
func keylessParts(text string) []word {
	if verb, value, ok := cutVerbLetter(text); ok && isShortValue(value) {
		return []word{{text: verb}, {text: value}}
	}
	return nil
}

// couldBeWord reports whether a short form with a key is also spelt like an ordinary word, as "Rxab" and "Abort" are.
func couldBeWord(text string) bool {
	parts := keyedParts(text)
	if len(parts) < 3 {
		return false
	}
	value := parts[2].text
	return isLettersOnly(value) && !isLetter(value) && value != strings.ToUpper(value) && !oneOf(value, emptyWords)
}
