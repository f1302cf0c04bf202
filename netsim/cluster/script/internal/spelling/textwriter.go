package spelling

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// textWriter rewrites arguments that include user text: keys, values, notes and quoted sentences. User text is
// preserved as typed, so "PUT C1 Name Ann" becomes "put c1 Name Ann".
type textWriter struct {
	in    *typedLine
	out   *Form
	words wordWriter // handles the surrounding words and symbols
}

// rewriteOperation rewrites a client followed by the given number of keys and values: "Client 1, X, Ann" becomes "c1 X
// Ann".
func (w textWriter) rewriteOperation(list []token, texts int) *lex.SyntaxError {
	if len(list) == 0 {
		return nil
	}
	nameLength := w.words.rewriteName(list, 0) // one token for "c1", two for "client 1"
	afterName := w.in.from(list[nameLength-1].end)
	if startsWithAny(afterName, ",;") {
		afterName = separatorsToSpaces(afterName[1:], afterName[0].r, texts)
	}
	return w.rewriteTexts(afterName, texts)
}

// separatorsToSpaces returns a copy of chars with the separators between the first n items replaced by spaces.
func separatorsToSpaces(chars []char, sep rune, n int) []char {
	chars = slices.Clone(chars)
	for i := range chars {
		if n > 1 && chars[i].r == sep {
			chars[i].r = ' '
			n--
		}
	}
	return chars
}

// rewriteCountAndKey rewrites the number of clients, and copies the key as it was typed.
func (w textWriter) rewriteCountAndKey(list []token) *lex.SyntaxError {
	if !isNumberAt(list, 0) {
		return w.words.rewriteWords(list)
	}

	count := list[0]
	rest := w.in.from(count.end) // the typed characters after the number
	switch {
	case len(rest) == 1 && startsWithAny(rest, ".x×"): // "fire 5." and "fire 5x" have no key
		rest = nil
	case startsWithAny(rest, ",;"): // "fire 5, y"
		rest = rest[1:]
	case len(rest) > 0 && !lex.IsGap(rest[0].r): // "fire 3-5" is not a number and a key
		w.out.writeVerbatim(w.in.fromFirst(list))
		return nil
	}
	w.out.writeWord(count.text, count.at)
	return w.rewriteTexts(rest, 1)
}

// rewriteTexts writes the first n keys or values in typed, then the rest of the line.
func (w textWriter) rewriteTexts(typed []char, n int) *lex.SyntaxError {
	rest := trimmed(typed)
	for ; n > 0 && len(rest) > 0; n-- {
		length := w.in.textLength(rest)
		w.out.writeText(rest[:length])
		rest = trimmed(rest[length:])
	}

	if tokens := w.in.appendTokens(nil, rest); len(tokens) > 1 && tokens[0].is("via") {
		return w.words.rewriteWords(tokens) // "Via server 1" becomes "via s1"
	}
	if isComment := hasPrefix(rest, "//"); !isComment {
		w.out.writeVerbatim(rest) // let the parser decide
	}
	return nil
}

// rewriteFreeText copies the text after a verb such as "note" as it was typed. It adds quotes if the text has
// invisible characters, as many emoji do, because the parser accepts those only in quotes.
func (w textWriter) rewriteFreeText(afterVerb []char) {
	chars := withoutSeparator(afterVerb)
	text := textOf(w.in.text, chars)
	text = text[:lex.CommentIn(text, 0)]
	if strings.ContainsFunc(text, lex.IsInvisible) && text[0] != '"' {
		w.out.writeWord(strconv.Quote(strings.TrimFunc(text, lex.IsGap)), chars[0].at)
	} else {
		w.out.writeVerbatim(chars)
	}
}

// withoutSeparator trims the characters after a verb, and drops a separator that touches the verb or stands alone. For
// example, "note:Hi" and "note = Hi" have the text "Hi", but "note :)" keeps its colon.
func withoutSeparator(afterVerb []char) []char {
	text := trimmed(afterVerb)
	if !startsWithAny(text, ":=,;") {
		return text
	}
	touchesVerb := !lex.IsGap(afterVerb[0].r)
	standsAlone := len(text) == 1 || lex.IsGap(text[1].r)
	if touchesVerb || standsAlone {
		return trimmed(text[1:])
	}
	return text
}

// rewriteNameList is like rewriteFreeText, but quotes the whole list if it starts with a quote, as in `"Cut off S1",
// "Time out S2".` The inner quotes are harmless, because they're ignored when move names are compared. list is
// afterVerb tokenized, without a leading separator.
func (w textWriter) rewriteNameList(afterVerb []char, list []token) {
	if len(list) == 0 || !list[0].is(`"`, "'") {
		w.rewriteFreeText(afterVerb)
		return
	}
	typed := textOf(w.in.text, w.in.fromFirst(list))
	w.out.writeWord(strconv.Quote(typed[:lex.CommentIn(typed, 0)]), list[0].at)
}

// rewriteSentences copies each sentence in chars, and rewrites the words before, between and after
// the sentences. It drops separators such as commas, and a comment.
//
//	typed:     ask: "Lost?", "No", "It is old." | RIGHT "Yes", "S5 can win.".
//	standard:  ask "Lost?" "No" "It is old." | right "Yes" "S5 can win."
func (w textWriter) rewriteSentences(chars []char, maxSentences int) *lex.SyntaxError {
	// One sentence too many is enough for the parser to reject the line.
	for range maxSentences + 1 {
		words, rest := cutAtOpeningQuote(chars)
		if err := w.words.rewriteWords(w.in.appendTokens(nil, words)); err != nil {
			return err
		}
		typed := textOf(w.in.text, words)
		hasComment := strings.Contains(typed, "#") || strings.Contains(typed, "//")
		if len(rest) == 0 || hasComment {
			return nil // a quote inside a comment doesn't start a sentence
		}

		end := w.in.sentenceLength(rest)
		w.out.writeVerbatim(rest[:end])
		chars = rest[end:]
	}
	return nil
}
