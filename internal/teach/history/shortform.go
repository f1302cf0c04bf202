package history

import (
	"strings"
	"unicode/utf8"
)

// A short form is an operation in one word: "Wx1" writes 1 to x, "Rx1" reads 1 from x, and "Ax1" appends 1. In a
// history without keys, they are "W1", "R1" and "A1". Many ordinary words begin with these letters too, so this
// file says which shapes count. A word can have both meanings:
//
//	word   keyedParts   keylessParts
//	Wx1    W x 1        nil
//	W1     nil          W 1
//	Rab    R a b        R ab
//	wait   nil          nil

// cutVerbLetter splits a leading W, R or A from the non-empty rest of a word. ok is false for other words, and for full
// verbs such as "Read".
func cutVerbLetter(w word) (verb, rest string, ok bool) {
	_, wholeVerb := verbs[strings.ToLower(w.text)]
	if wholeVerb || len(w.text) < 2 || !strings.Contains("WRAwra", w.text[:1]) {
		return "", "", false
	}
	return w.text[:1], w.text[1:], true
}

// cutKey splits off the first character, which is a short form's key.
func cutKey(rest string) (key, value string) {
	_, size := utf8.DecodeRuneInString(rest)
	return rest[:size], rest[size:]
}

// isPlainValue reports whether text is a value like "1", "?" or "nil", which keyed and keyless short forms both accept.
func isPlainValue(text string) bool { return isDigits(text) || text == "?" || oneOf(text, emptyWords) }

// keyedParts splits a short form such as "Wx1" into verb, key and optional value, or returns nil. It rejects values of
// several lowercase letters, which look just like a misspelt verb such as "Apend".
func keyedParts(w word) []word {
	verb, rest, ok := cutVerbLetter(w)
	key, value := cutKey(rest)
	if !ok || !isLettersOnly(key) {
		return nil
	}
	unlikeWord := isLettersOnly(value) && (utf8.RuneCountInString(value) == 1 || strings.ToUpper(value) == value)
	switch {
	case value == "": // "Rx"
		return []word{{text: verb}, {text: key}}
	case isPlainValue(value), unlikeWord: // "Rx12", "Rxa" or "RxAB"
		return []word{{text: verb}, {text: key}, {text: value}}
	}
	return nil
}

// keylessParts returns the verb and the value of a short form such as "W1", "Ryx" or "R?", or nil.
func keylessParts(w word) []word {
	verb, value, ok := cutVerbLetter(w)
	namedValue := isLettersOnly(value) && strings.ToUpper(verb) == verb // unlike "wait"
	if ok && (isPlainValue(value) || namedValue) {
		return []word{{text: verb}, {text: value}}
	}
	return nil
}

func isKeylessShortForm(w word) bool { return keylessParts(w) != nil }

func isShortForm(w word) bool { return keyedParts(w) != nil || isKeylessShortForm(w) }

// isUnmistakableShortForm reports whether w is a short form that can't be an ordinary word: "Wx1", but not "Was".
func isUnmistakableShortForm(w word) bool {
	return keyedParts(w) != nil && strings.ContainsAny(w.text, "0123456789?")
}
