package spelling

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// factWriter rewrites facts. Unlike other arguments, a fact need not end its line, so the methods return the
// pieces after it.
type factWriter struct {
	in      *typedLine
	out     *Form
	words   wordWriter
	grammar *Grammar
}

// rewriteFact writes the fact at the start of pieces, and returns the pieces after it:
//
//	typed                     written        rest
//	Server 1 log [1, 2]       s1 log 1 2
//	S1 leads, then crash S1   s1 leads       then crash s1
//	C1 got Paid crash S1      c1 got Paid    crash s1
func (w factWriter) rewriteFact(pieces []piece) (rest []piece, err *lex.Mistake) {
	return w.rewriteFactWithin(pieces, len(pieces))
}

// rewriteFactWithin is rewriteFact for a caller that knows that something else begins at pieces[limit]. Only
// keys and values can reach beyond that limit, because they may look like anything.
func (w factWriter) rewriteFactWithin(pieces []piece, limit int) (rest []piece, err *lex.Mistake) {
	for i, p := range pieces[:limit] {
		if fact, _ := w.grammar.Fact(p.text); fact.Texts > 0 {
			if err := w.rewriteFactWords(pieces[:i]); err != nil {
				return nil, err
			}
			return w.writeKeywordAndTexts(p, fact), nil
		}
		if beginsAction := p.is("then", "->", "=>") || w.grammar.isVerb(p.text); beginsAction {
			return pieces[i:], w.rewriteFactWords(pieces[:i])
		}
	}
	return pieces[limit:], w.rewriteFactWords(pieces[:limit])
}

// rewriteFactWords writes pieces like the arguments of an action, with two exceptions. Numbers stay, because
// "1,2" is two terms and no fraction. The word "to" stays, because the name of a property has it.
func (w factWriter) rewriteFactWords(pieces []piece) (err *lex.Mistake) {
	for next := 0; next < len(pieces) && err == nil; {
		if p := pieces[next]; p.kind == pieceNumber || p.is("to") {
			w.out.writeWord(p.text, p.at)
			next++
		} else {
			next, err = w.words.rewriteArgument(pieces, next)
		}
	}
	return err
}

// writeKeywordAndTexts writes the end of a fact such as "c1 got Paid", and returns the pieces after it. Pieces
// have lost the spelling of "Paid", so it reads the typed characters, and splits those that remain anew.
func (w factWriter) writeKeywordAndTexts(keyword piece, fact Fact) (rest []piece) {
	w.out.writeWord(keyword.text, keyword.at)
	typed := w.in.from(keyword.end)
	for range fact.Texts {
		if typed = trimmed(typed); len(typed) > 0 {
			length := w.in.sentenceLength(typed) // of a quoted text, or of one word
			w.out.writeText(typed[:length])
			typed = typed[length:]
		}
	}

	rest = w.in.appendPieces(nil, typed)
	if fact.HasArgument && isNumberAt(rest, 0) { // the 2 of "copies paid 2"
		w.out.writeWord(rest[0].text, rest[0].at)
		return rest[1:]
	}
	return rest
}

// rewriteFacts rewrites the facts at the start of pieces, joins them with "and", and returns the pieces after
// the last fact. A fact is a statement about the run. It has an optional "not", a subject unless it
// is about the whole cluster, a keyword, and the arguments of that keyword:
//
//	not s1 leads
//	s2 log 1 2
//	leaders 1
//
// So `C2 done, not S1 leads: "At last."` becomes `c2 done and not s1 leads`, and the sentence remains.
func (w factWriter) rewriteFacts(pieces []piece) (rest []piece, err *lex.Mistake) {
	for range w.grammar.MaxFacts { // the parser refuses a line with more facts
		pieces, err = w.rewriteFactWithin(pieces, w.firstFactLimit(pieces))
		if err != nil {
			return nil, err
		}
		pieces = skipAny(pieces, "and", "&", "+", ",", ";", ":", ".", "then", "->", "=>")
		if len(pieces) == 0 || !w.beginsFact(pieces[0]) {
			break
		}
		w.out.writeWord("and", pieces[0].at)
	}
	return pieces, nil
}

// firstFactLimit returns the number of pieces that can belong to the first fact. The user may leave out
// the "and" between two facts, so a fact reaches up to the first piece that must belong to something else:
//
//	pieces:  s2 log 1 2 , leaders 1 " ...
//	index:   0  1   2 3 4 5       6 7
//
// The keyword is "log". After it, "leaders" is the first piece that begins a fact, so the limit is 5.
// The comma counts as part of the first fact, and rewriteFactWithin drops it.
func (w factWriter) firstFactLimit(pieces []piece) int {
	keyword := slices.IndexFunc(pieces, func(p piece) bool {
		_, isKeyword := w.grammar.Fact(p.text)
		return isKeyword
	})
	if keyword < 0 {
		return len(pieces) // the parser refuses the line
	}
	fact, _ := w.grammar.Fact(pieces[keyword].text)
	if fact.Texts > 0 {
		// A value can look like anything, as in `c2 got "not paid"`. rewriteFactWithin finds the end of such a
		// fact by counting its arguments.
		return len(pieces)
	}

	limit := keyword + 1
	if fact.MayBeQuoted {
		// In `violation "log matching"`, the quotes enclose the name of a property, and not the sentence.
		limit += quotedLength(pieces[limit:])
	}
	for limit < len(pieces) && !w.endsPreviousFact(pieces[limit]) {
		limit++
	}
	return limit
}

// quotedLength returns the number of pieces from a double quote at the start of pieces to the next
// one, including both. It returns 0 if pieces starts otherwise, and 1 if the second quote is missing.
func quotedLength(pieces []piece) int {
	if len(pieces) == 0 || !pieces[0].is(`"`) {
		return 0
	}
	for i := 1; i < len(pieces); i++ {
		if pieces[i].is(`"`) {
			return i + 1
		}
	}
	return 1
}

// endsPreviousFact reports whether p begins the sentence, introduces it, or begins another fact.
func (w factWriter) endsPreviousFact(p piece) bool {
	return p.is(`"`, "'", "then", "->", "=>") || w.beginsFact(p)
}

// beginsFact reports whether p can be the first piece of a fact.
func (w factWriter) beginsFact(p piece) bool {
	isSubject := shortNames[strings.TrimRight(p.text, "0123456789")] != "" // such as "s1", "c2" or "server"
	fact, isKeyword := w.grammar.Fact(p.text)
	return p.text == "not" || isSubject || (isKeyword && !fact.HasSubject)
}
