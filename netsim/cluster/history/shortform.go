package history

import (
	"strings"
	"unicode"
)

// A short form is an operation in one word: "Wx1" writes 1 to x, "Rx1" reads 1 from x, and "Ax1" appends 1. In a
// history without keys, they are "W1", "R1" and "A1". Many ordinary words begin with these letters too, so this
// file accepts only shapes that are unlike a word.

// cutVerbLetter splits a word that begins with W, R or A into this verb and the rest. ok is false for other
// words, and for whole verbs such as "Read".
func cutVerbLetter(w word) (verb word, rest []rune, ok bool) {
	text := []rune(w.text)
	_, wholeVerb := verbs[strings.ToLower(w.text)]
	if wholeVerb || len(text) < 2 || !strings.ContainsRune("WRAwra", text[0]) {
		return word{}, nil, false
	}
	return word{text: string(text[0])}, text[1:], true
}

// expandShortForm divides a short form such as "Wx1" into its verb, its key and its value. It returns nil
// for another word. A value of several small letters does not count, because any misspelt verb has that
// shape, such as "Apend".
func expandShortForm(w word) []word {
	verb, rest, ok := cutVerbLetter(w)
	if !ok || !unicode.IsLetter(rest[0]) {
		return nil
	}
	words := []word{verb, {text: string(rest[0])}}
	value := string(rest[1:])
	unlikeWord := isLettersOnly(value) && (len(rest) == 2 || strings.ToUpper(value) == value)
	switch {
	case value == "":
		return words
	case isDigits(value), value == "?", oneOf(value, emptyWords), unlikeWord:
		return append(words, word{text: value})
	}
	return nil
}

// isUnmistakableShortForm reports whether a word is a short form that no sentence has, such as "Wx1".
func isUnmistakableShortForm(w word) bool {
	return expandShortForm(w) != nil && strings.ContainsAny(w.text, "0123456789?") && len(w.text) > 2
}

// isKeylessShortForm reports whether a word is like "W1", "Ryx" or "R?". A mix of letters and digits, such
// as "Wx1", has a key.
func isKeylessShortForm(w word) bool {
	verb, rest, ok := cutVerbLetter(w)
	value := string(rest)
	capital := strings.ToUpper(verb.text) == verb.text // unlike "wait"
	namedValue := capital && isLettersOnly(value)
	return ok && (isDigits(value) || value == "?" || oneOf(value, emptyWords) || namedValue)
}

// expandFirstWord replaces a short form at the start of an operation with separate words. It returns other
// words unchanged.
//
//	word   with keys   without keys   after the line `keys none`
//	Wx1    W x 1       unchanged      W x1
//	W1     unchanged   W 1            W 1
//	Rab    R a b       R ab           R ab
//	Rxab   R x ab      R xab          R xab
func (r *reader) expandFirstWord(words []word) []word {
	first, others := words[0], words[1:]
	verb, rest, ok := cutVerbLetter(first)
	if !ok {
		return words
	}

	if r.keyless {
		if r.declared || isKeylessShortForm(first) {
			return append([]word{verb, {text: string(rest)}}, others...)
		}
		return words
	}

	if parts := expandShortForm(first); parts != nil {
		return append(parts, others...)
	}
	// Alone, "Rxab" is no misspelt verb, because a verb has arguments. But "Abort" has the same shape, so
	// checkWordlikeForms later looks for the key in the other operations.
	if len(others) == 0 && isLettersOnly(first.text) && isKeylessShortForm(first) {
		r.wordlikeForms = append(r.wordlikeForms, wordlikeForm{op: len(r.Ops), text: first.text})
		key, value := string(rest[0]), string(rest[1:])
		return []word{verb, {text: key}, {text: value}}
	}
	return words
}

// expandSentence is like expandFirstWord, but also accepts a full stop after a short form, as in "Rx1.".
func (r *reader) expandSentence(line int, words []word) []word {
	expanded := r.expandFirstWord(words)
	form := strings.TrimRight(words[0].text, ".!")
	if isVerb(expanded[0]) || form == words[0].text || words[0].quoted {
		return expanded
	}
	without := r.expandFirstWord(append([]word{{text: form}}, words[1:]...))
	if len(without) == len(words) {
		return expanded
	}
	r.noteReading("%s in line %d is read without its punctuation.", quoteStart(words[0].text), line)
	return without
}
