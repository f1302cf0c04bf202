package spelling

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// factWriter rewrites facts. Unlike other arguments, a fact needn't end the line, so the methods return the remaining
// tokens.
type factWriter struct {
	in      *typedLine
	out     *Form
	words   wordWriter
	grammar *Grammar
}

// rewriteFact writes the fact at the start of tokens, and returns the rest:
//
//	typed                     written        rest
//	Server 1 log [1, 2]       s1 log 1 2
//	S1 leads, then crash S1   s1 leads       then crash s1
//	C1 got Paid crash S1      c1 got Paid    crash s1
func (w factWriter) rewriteFact(tokens []token) (rest []token, err *lex.SyntaxError) {
	return w.rewriteFactWithin(tokens, len(tokens))
}

// rewriteFactWithin is like rewriteFact, but stops at tokens[limit]. Only keys and values can extend past the limit,
// because they may look like anything.
func (w factWriter) rewriteFactWithin(tokens []token, limit int) (rest []token, err *lex.SyntaxError) {
	for i, t := range tokens[:limit] {
		if fact, _ := w.grammar.Fact(t.text); fact.Texts > 0 {
			if err := w.rewriteFactWords(tokens[:i]); err != nil {
				return nil, err
			}
			return w.writeKeywordAndTexts(t, fact), nil
		}
		if beginsAction := t.is("then", "->", "=>") || w.grammar.isVerb(t.text); beginsAction {
			return tokens[i:], w.rewriteFactWords(tokens[:i])
		}
	}
	return tokens[limit:], w.rewriteFactWords(tokens[:limit])
}

// rewriteFactWords treats tokens like an action's arguments, with two exceptions. It leaves numbers alone, because here
// "1,2" is two terms rather than a decimal. It also keeps "to", which occurs in a property name.
func (w factWriter) rewriteFactWords(tokens []token) (err *lex.SyntaxError) {
	for next := 0; next < len(tokens) && err == nil; {
		if t := tokens[next]; t.kind == tokenNumber || t.is("to") {
			w.out.writeWord(t.text, t.at)
			next++
		} else {
			next, err = w.words.rewriteArgument(tokens, next)
		}
	}
	return err
}

// writeKeywordAndTexts writes the end of a fact such as "c1 got Paid", and returns the remaining tokens. Tokens don't
// preserve the case of "Paid", so it reads the original characters and then retokenizes what's left.
func (w factWriter) writeKeywordAndTexts(keyword token, fact Fact) (rest []token) {
	w.out.writeWord(keyword.text, keyword.at)
	typed := w.in.from(keyword.end)
	for range fact.Texts {
		if typed = trimmed(typed); len(typed) > 0 {
			length := w.in.sentenceLength(typed) // a quoted string or a single word
			w.out.writeText(typed[:length])
			typed = typed[length:]
		}
	}

	rest = w.in.appendTokens(nil, typed)
	if fact.HasArgument && isNumberAt(rest, 0) { // the 2 in "copies paid 2"
		w.out.writeWord(rest[0].text, rest[0].at)
		return rest[1:]
	}
	return rest
}

// rewriteFacts rewrites the facts at the start of tokens, joins them with "and", and returns the rest. A fact is a
// statement about the run. It consists of an optional "not", a subject (unless it's about the whole cluster), a keyword
// and the keyword's arguments:
//
//	not s1 leads
//	s2 log 1 2
//	leaders 1
//
// For example, `C2 done, not S1 leads: "At last."` becomes `c2 done and not s1 leads`, with the sentence left over.
func (w factWriter) rewriteFacts(tokens []token) (rest []token, err *lex.SyntaxError) {
	for range w.grammar.MaxFacts { // the parser rejects any more
		tokens, err = w.rewriteFactWithin(tokens, w.firstFactLimit(tokens))
		if err != nil {
			return nil, err
		}
		tokens = skipAny(tokens, "and", "&", "+", ",", ";", ":", ".", "then", "->", "=>")
		if len(tokens) == 0 || !w.beginsFact(tokens[0]) {
			break
		}
		w.out.writeWord("and", tokens[0].at)
	}
	return tokens, nil
}

// firstFactLimit returns how many tokens can belong to the first fact. The "and" between facts is optional, so a fact
// extends to the first token that must belong to something else:
//
//	tokens:  s2 log 1 2 , leaders 1 " ...
//	index:   0  1   2 3 4 5       6 7
//
// Here the keyword is "log", and the next token that starts a fact is "leaders", so the limit is 5. The comma counts as
// part of the first fact, and rewriteFactWithin drops it.
func (w factWriter) firstFactLimit(tokens []token) int {
	keyword := slices.IndexFunc(tokens, func(t token) bool {
		_, isKeyword := w.grammar.Fact(t.text)
		return isKeyword
	})
	if keyword < 0 {
		return len(tokens) // the parser will reject the line
	}
	fact, _ := w.grammar.Fact(tokens[keyword].text)
	if fact.Texts > 0 {
		// A value can look like anything, as in `c2 got "not paid"`. rewriteFactWithin finds the end of such a
		// fact by counting its arguments.
		return len(tokens)
	}

	limit := keyword + 1
	if fact.MayBeQuoted {
		// In `violation "log matching"`, the quotes enclose a property name rather than the sentence.
		limit += quotedLength(tokens[limit:])
	}
	for limit < len(tokens) && !w.endsPreviousFact(tokens[limit]) {
		limit++
	}
	return limit
}

// quotedLength returns the length of the double-quoted span at the start of tokens, including both quotes. It returns 0
// if there is no opening quote, and 1 if there is no closing quote.
func quotedLength(tokens []token) int {
	if len(tokens) == 0 || !tokens[0].is(`"`) {
		return 0
	}
	for i := 1; i < len(tokens); i++ {
		if tokens[i].is(`"`) {
			return i + 1
		}
	}
	return 1
}

// endsPreviousFact reports whether t starts or introduces the sentence, or starts another fact.
func (w factWriter) endsPreviousFact(t token) bool {
	return t.is(`"`, "'", "then", "->", "=>") || w.beginsFact(t)
}

// beginsFact reports whether a fact can start with t.
func (w factWriter) beginsFact(t token) bool {
	isSubject := shortNames[strings.TrimRight(t.text, "0123456789")] != "" // such as "s1", "c2" or "server"
	fact, isKeyword := w.grammar.Fact(t.text)
	return t.text == "not" || isSubject || (isKeyword && !fact.HasSubject)
}
