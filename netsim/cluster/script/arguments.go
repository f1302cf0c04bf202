package script

import "strings"

// This file rewrites arguments that are names, amounts and ranges. It reads a list of pieces, and appends
// one word for each argument to the standard form:
//
//	pieces:  server 1 and s2 : 8 - 16 ms
//	words:   s1           s2   8ms..16ms
//
// A function with an index i reads from the piece i on, and returns the index of the first piece after its
// argument.

// rewriteWords reads names, amounts and ranges.
func (s *standardizer) rewriteWords(list []piece) *Error {
	for i := 0; i < len(list); {
		next, err := s.rewriteArgument(list, i)
		if err != nil {
			return err
		}
		i = next
	}
	return nil
}

// rewriteNumber is like rewriteWords, but first joins the thousands of a number such as "10 000".
func (s *standardizer) rewriteNumber(list []piece) *Error {
	for isNumberAt(list, 0) && isNumberAt(list, 1) && len(list[1].text) == 3 {
		list[1].text = list[0].text + list[1].text
		list[1].at = list[0].at
		list = list[1:]
	}
	return s.rewriteWords(list)
}

// rewriteArgument rewrites one argument, or skips a filler such as "and". It copies a piece that it does not know.
func (s *standardizer) rewriteArgument(list []piece, i int) (next int, err *Error) {
	switch p := &list[i]; {
	case p.kind == pieceWord && isName(p.text): // the usual case
		s.writeWord(p.text, p.at)
	case p.kind == pieceNumber:
		return s.amountOrRange(list, i)
	case p.is("-", "+") && isNumberAt(list, i+1):
		return s.signedAmount(list, i)
	case s.isFiller(list, i): // dropped
	case p.is("=>", "-->"):
		s.writeWord("->", p.at)
	case p.kind == pieceWord:
		return s.rewriteName(list, i), nil
	default:
		s.writeWord(p.text, p.at)
	}
	return i + 1, nil
}

// signedAmount rewrites "+ 10 %" as "+10%".
func (s *standardizer) signedAmount(list []piece, i int) (next int, err *Error) {
	sign := list[i]
	a, next, err := amountAt(list, i+1)
	if err != nil {
		return i, s.ambiguous(list, err)
	}
	s.writeWord(sign.text+a.String(), sign.at)
	return next, nil
}

// amountOrRange rewrites "8 ms" as "8ms", and "8 to 16 ms" as "8ms..16ms".
func (s *standardizer) amountOrRange(list []piece, i int) (next int, err *Error) {
	low, next, err := amountAt(list, i)
	if err != nil {
		return i, s.ambiguous(list, err)
	}
	high, afterRange, isRange := upperBoundAt(list, next)
	if !isRange {
		s.writeWord(low.String(), list[i].at)
		return next, nil
	}

	isZero := strings.Trim(low.text, "0") == "" // which needs no unit
	if low.unit == "" && !isZero {
		low.unit = high.unit
	}
	s.writeWord(low.String()+".."+high.String(), list[i].at)
	return afterRange, nil
}

// upperBoundAt reads the rest of a range, such as "to 16ms". The language has no ranges of percentages.
func upperBoundAt(list []piece, i int) (high amount, next int, ok bool) {
	if !isNumberAt(list, i+1) || !list[i].is("-", "..", "...", "to", "~") {
		return amount{}, i, false
	}
	high, next, err := amountAt(list, i+1)
	return high, next, err == nil && high.unit != "%"
}

// shortNames maps words for servers and clients to the letter of their names.
var shortNames = map[string]string{"server": "s", "servers": "s", "node": "s", "s": "s", "client": "c", "c": "c"}

// rewriteName reads a name such as s1, also as "server 1", or any other word.
func (s *standardizer) rewriteName(list []piece, i int) int {
	p := list[i]
	letters := strings.TrimRight(p.text, "0123456789")
	digits, next := p.text[len(letters):], i+1
	if digits == "" && isNumberAt(list, next) {
		digits = list[next].text
		next++
	}
	short := shortNames[letters]
	if short != "" && digits != "" {
		s.writeWord(short+digits, p.at)
		return next
	}

	// "s1-s3" is a pair in "cut s1-s3". In "crash s1-s3" it may be a range, so it stays for the parser to refuse.
	a, b, _ := strings.Cut(p.text, "-")
	isTwoNames := isName(a) && isName(b)
	if isTwoNames && (s.takesLink() || consecutive(a, b)) {
		s.writeWord(a, p.at)
		s.writeWord(b, p.at+len(a)+1)
		return i + 1
	}
	s.writeWord(p.text, p.at)
	return i + 1
}

// ambiguous places the error of a number with two meanings.
func (s *standardizer) ambiguous(list []piece, err *Error) *Error {
	for _, p := range list {
		if p.kind == pieceNumber && p.text == err.word {
			err.Column = column(s.typed, p.at)
			break
		}
	}
	err.word = ""
	return err
}
