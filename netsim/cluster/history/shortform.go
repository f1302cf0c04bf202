package history

import (
	"strings"
	"unicode"
)

// A short form is an operation in one word: "Wx1" writes 1 to x, "Rx1" reads 1 from x, and "Ax1" appends 1. In a
// history without keys, they are "W1", "R1" and "A1". Many ordinary words begin with these letters too, so this
// file accepts only shapes that are unlike a word. expandWord reads them. The predicates also help other files to
// guess the kind of a line, before it is known whether the history has keys:
//
//	                          Wx1   W1    Rab   wait
//	expandShortForm           yes   no    yes   no
//	isKeylessShortForm        no    yes   yes   no
//	isUnmistakableShortForm   yes   no    no    no

// isPlainValue reports whether a text is a value in both kinds of short forms, such as "1", "?" or "nil".
func isPlainValue(text string) bool { return isDigits(text) || text == "?" || oneOf(text, emptyWords) }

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
	case isPlainValue(value), unlikeWord:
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
	return ok && (isPlainValue(value) || namedValue)
}

// expandWord returns the parts of a short form, or nil for another word. alone means that no word follows it.
//
//	word   with keys   without keys   after the line `keys none`
//	Wx1    W x 1       nil            W x1
//	W1     nil         W 1            W 1
//	Rab    R a b       R ab           R ab
//	Rxab   R x ab      R xab          R xab
func (r *reader) expandWord(w word, alone bool) []word {
	verb, rest, ok := cutVerbLetter(w)
	if r.keyless {
		if ok && (r.declared || isKeylessShortForm(w)) {
			return []word{verb, {text: string(rest)}}
		}
		return nil
	}

	parts := expandShortForm(w)
	// Alone, "Rxab" is no misspelt verb, because a verb has arguments. But "Abort" has the same shape, so
	// checkWordlikeForms later looks for the key in the other operations.
	if parts == nil && alone && isLettersOnly(w.text) && isKeylessShortForm(w) {
		r.wordlikeForms = append(r.wordlikeForms, wordlikeForm{op: len(r.Ops), text: w.text})
		key, value := string(rest[0]), string(rest[1:])
		return []word{verb, {text: key}, {text: value}}
	}
	return parts
}

// expandSentence replaces a short form at the start of an operation with separate words. It drops a full stop
// after it, as in "Rx1.", except in quotes and after `keys none`, where a value can have any characters.
func (r *reader) expandSentence(line int, words []word) []word {
	form := words[0]
	if isLiteral := form.quoted || (r.keyless && r.declared); !isLiteral {
		form.text = strings.TrimRight(form.text, ".!")
	}

	parts := r.expandWord(form, len(words) == 1)
	if parts == nil {
		return words
	}
	if form.text != words[0].text {
		r.noteReading("%s in line %d is read without its punctuation.", quoteStart(words[0].text), line)
	}
	return append(parts, words[1:]...)
}
