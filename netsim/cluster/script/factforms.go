package script

import "slices"

// This file rewrites other spellings of a fact into the standard form, such as "Server 1 log [1, 2]" into
// "s1 log 1 2".

// fact rewrites the fact at the start of pieces, and returns the pieces after it, such as the action of a
// "when". It looks for the end of the fact only among the first limit pieces. It overwrites s.list.
func (s *standardizer) fact(pieces []piece, limit int) (rest []piece, err *Error) {
	end := slices.IndexFunc(pieces[:limit], piece.endsFactWords)
	if end < 0 {
		return pieces[limit:], s.factWords(pieces[:limit])
	}
	if err := s.factWords(pieces[:end]); err != nil {
		return nil, err
	}
	if textsOfFact(pieces[end].text) > 0 {
		return s.factTexts(pieces[end]), nil
	}
	return pieces[end:], nil
}

// endsFactWords reports whether the words that factWords may rewrite end before p. In "s1 leads crash s1",
// they end before the verb. In "c1 got Paid", they end before "got", because the value must keep its spelling.
func (p piece) endsFactWords() bool {
	beginsAction := p.is("then", "->", "=>") || lookup(verbs, p.text) != nil
	return beginsAction || textsOfFact(p.text) > 0
}

// factWords rewrites pieces like the arguments of an action, with two exceptions. Numbers stay, because "1,2"
// is two terms and no fraction. The word "to" stays, because the name of a property has it.
func (s *standardizer) factWords(pieces []piece) (err *Error) {
	s.list = pieces
	for i := 0; i < len(pieces); {
		if p := pieces[i]; p.kind == pieceNumber || p.is("to") {
			s.word(p.text, p.at)
			i++
			continue
		}
		if i, err = s.argument(i); err != nil {
			return s.ambiguous(err)
		}
	}
	return nil
}

// textsOfFact returns the number of keys and values after a keyword.
func textsOfFact(keyword string) int { return factSyntaxes[FactKind(keyword)].texts }

// factTexts copies the keyword of a fact, and its arguments as they were typed. It returns the pieces of the
// rest of the line.
func (s *standardizer) factTexts(keyword piece) []piece {
	s.word(keyword.text, keyword.at)
	rest := s.from(keyword.end)
	for range textsOfFact(keyword.text) {
		if rest = trimmed(rest); len(rest) > 0 {
			end := s.sentenceEnd(rest)
			s.oneText(rest[:end])
			rest = rest[end:]
		}
	}

	pieces := s.appendPieces(nil, rest)
	if FactKind(keyword.text) == FactCopies && isNumberAt(pieces, 0) { // as in "copies paid 2"
		s.word(pieces[0].text, pieces[0].at)
		return pieces[1:]
	}
	return pieces
}
