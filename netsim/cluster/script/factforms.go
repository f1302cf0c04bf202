package script

// This file rewrites other spellings of a fact into the standard form. Its input are pieces: the words, numbers
// and signs of the line in lower case, each with its offsets in the typed line. The only effect of its methods
// is to append words to the standard form.

// rewriteFact writes the fact at the start of pieces, and returns the pieces after it:
//
//	typed                     written        rest
//	Server 1 log [1, 2]       s1 log 1 2
//	S1 leads, then crash S1   s1 leads       then crash s1
//	C1 got Paid crash S1      c1 got Paid    crash s1
func (s *standardizer) rewriteFact(pieces []piece) (rest []piece, err *Error) {
	return s.rewriteFactWithin(pieces, len(pieces))
}

// rewriteFactWithin is rewriteFact for a caller that knows that something else begins at pieces[limit]. Only
// keys and values can reach beyond that limit, because they may look like anything.
func (s *standardizer) rewriteFactWithin(pieces []piece, limit int) (rest []piece, err *Error) {
	for i, p := range pieces[:limit] {
		if textsOfFact(p.text) > 0 {
			if err := s.rewriteFactWords(pieces[:i]); err != nil {
				return nil, err
			}
			return s.writeKeywordAndTexts(p), nil
		}
		if beginsAction := p.is("then", "->", "=>") || lookup(verbs, p.text) != nil; beginsAction {
			return pieces[i:], s.rewriteFactWords(pieces[:i])
		}
	}
	return pieces[limit:], s.rewriteFactWords(pieces[:limit])
}

// textsOfFact returns the number of keys and values after a keyword: 2 for "value", and 0 for most words.
func textsOfFact(keyword string) int { return factSyntaxes[FactKind(keyword)].texts }

// rewriteFactWords writes pieces like the arguments of an action, with two exceptions. Numbers stay, because
// "1,2" is two terms and no fraction. The word "to" stays, because the name of a property has it.
func (s *standardizer) rewriteFactWords(pieces []piece) (err *Error) {
	for next := 0; next < len(pieces) && err == nil; {
		if p := pieces[next]; p.kind == pieceNumber || p.is("to") {
			s.writeWord(p.text, p.at)
			next++
		} else {
			next, err = s.rewriteArgument(pieces, next)
		}
	}
	return err
}

// writeKeywordAndTexts writes the end of a fact such as "c1 got Paid", and returns the pieces after it. Pieces
// have lost the spelling of "Paid", so it reads the typed characters, and splits those that remain anew.
func (s *standardizer) writeKeywordAndTexts(keyword piece) (rest []piece) {
	s.writeWord(keyword.text, keyword.at)
	typed := s.typedFrom(keyword.end)
	for range textsOfFact(keyword.text) {
		if typed = trimmed(typed); len(typed) > 0 {
			length := s.sentenceLength(typed) // of a quoted text, or of one word
			s.writeText(typed[:length])
			typed = typed[length:]
		}
	}

	rest = s.appendPieces(nil, typed)
	if FactKind(keyword.text) == FactCopies && isNumberAt(rest, 0) { // the 2 of "copies paid 2"
		s.writeWord(rest[0].text, rest[0].at)
		return rest[1:]
	}
	return rest
}
