package history

import (
	"fmt"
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

// cutVerbLetter splits a word that begins with W, R or A into this letter and the rest, which is not empty. ok is
// false for other words, and for whole verbs such as "Read".
func cutVerbLetter(w word) (verb, rest string, ok bool) {
	_, wholeVerb := verbs[strings.ToLower(w.text)]
	if wholeVerb || len(w.text) < 2 || !strings.Contains("WRAwra", w.text[:1]) {
		return "", "", false
	}
	return w.text[:1], w.text[1:], true
}

// cutKey splits the rest of a short form into its first character and the others.
func cutKey(rest string) (key, value string) {
	_, size := utf8.DecodeRuneInString(rest)
	return rest[:size], rest[size:]
}

// isPlainValue reports whether a text is a value in both kinds of short forms, such as "1", "?" or "nil".
func isPlainValue(text string) bool { return isDigits(text) || text == "?" || oneOf(text, emptyWords) }

// keyedParts returns the verb, the key and any value of a short form such as "Wx1", or nil. A value of several
// small letters does not count, because any misspelt verb has that shape, such as "Apend".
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

// isUnmistakableShortForm reports whether a word is a short form that no sentence has: "Wx1", but not "Was".
func isUnmistakableShortForm(w word) bool {
	return keyedParts(w) != nil && strings.ContainsAny(w.text, "0123456789?")
}

// expandShortForm replaces a short form at the start of the next operation with its parts. It returns other
// operations as they are. words must not be empty.
func (r *reader) expandShortForm(line int, words []word) []word {
	form, others := words[0], words[1:]
	if !form.quoted && !r.saysKeysNone {
		form.text = strings.TrimRight(form.text, ".!") // "Rx1." ends a sentence
	}
	verb, rest, ok := cutVerbLetter(form)
	if !ok {
		return words
	}

	parts := keyedParts(form)
	switch {
	case r.saysKeysNone: // the user has ruled keys out, so any value counts: "Wx1" writes x1
		parts = []word{{text: verb}, {text: rest}}
	case r.keyless:
		parts = keylessParts(form)
	case parts == nil && len(others) == 0 && isLettersOnly(rest) && isKeylessShortForm(form): // "Rxab"
		key, value := cutKey(rest)
		parts = []word{{text: verb}, {text: key}, {text: value}}
		r.wordlikeForms = append(r.wordlikeForms, wordlikeForm{op: len(r.Ops), text: form.text})
	}
	if parts == nil {
		return words
	}

	if form != words[0] {
		r.noteReading("%s in line %d is read without its punctuation.", quoteStart(words[0].text), line)
	}
	return append(parts, others...)
}

// wordlikeForm is a whole operation such as "Rxab", which keyedParts refuses. It is no misspelt verb, because it
// has no arguments. But "Abort" has the same shape, so it is valid only if another operation has its key too.
type wordlikeForm struct {
	op   int // index in Ops
	text string
}

// checkWordlikeForms applies that rule, once all operations are read.
func (r *reader) checkWordlikeForms() error {
	for i, form := range r.wordlikeForms {
		o := &r.Ops[form.op]
		if len(r.opsOn(o.Key)) == 1 {
			return fmt.Errorf("line %d: %w", o.Line, unknownVerb(form.text))
		}
		if i == 0 {
			r.noteReading("a key in a short form has one letter, so %s is %s.", form.text, o)
		}
	}
	return nil
}
