package script

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/kv"
)

// This file reads the arguments of get, put, append and cas: a client, one to three texts, and perhaps a
// server, as in "cas c1 x old new via s2". The parser reads this standard form, and the standardizer rewrites
// other spellings into it.

// operationReader returns the function that reads an operation of a kind.
func operationReader(kind kv.Kind) func(*parser) (action, *Error) {
	return func(p *parser) (action, *Error) { return p.operation(kind) }
}

// textFields returns the fields of op that its line has, in their order, and describes the line for errors.
func textFields(op *kv.Op) (fields []*string, what string) {
	switch op.Kind {
	case kv.Get:
		return []*string{&op.Key}, "a client and a key"
	case kv.CompareAndSwap:
		return []*string{&op.Key, &op.Old, &op.Value}, "a client, a key, the old value and the new value"
	}
	return []*string{&op.Key, &op.Value}, "a client, a key and a value"
}

func (p *parser) operation(kind kv.Kind) (action, *Error) {
	op := kv.Op{Kind: kind}
	fields, what := textFields(&op)

	t := p.next()
	e, err := p.endpoint(t, what)
	if err != nil {
		return nil, err
	}
	if e.Client == 0 {
		return nil, p.fail(t, "only clients do operations, "+p.verb.likeExamples())
	}

	lastTextAt := 0
	for _, field := range fields {
		p.skipBlanks()
		lastTextAt = p.pos
		if *field, err = p.text(what); err != nil {
			return nil, err
		}
	}

	do := Do{Client: e.Client, Op: op}
	if _, ok := p.optional(tokWord, "via"); ok {
		return p.via(do)
	}
	if endsWithValue := kind != kv.Get; endsWithValue {
		if extra := p.next(); extra.kind != tokEnd {
			return nil, p.fail(extra, p.explainExtraWord(op, lastTextAt, extra))
		}
	}
	return do, nil
}

// explainExtraWord returns the error text for a word after the value of op, which begins at the offset valueAt.
func (p *parser) explainExtraWord(op kv.Op, valueAt int, extra token) string {
	// In "put c1 x via s1", the value is missing, and "via" was taken for it.
	if strings.EqualFold(op.Value, "via") && isName(extra.lower()) {
		if op.Kind == kv.CompareAndSwap {
			return "a key and two values belong before `via`, like `cas c1 x a b via s1`"
		}
		return "a key and a value belong before `via`, like `" + p.verb.Name + " c1 x a via s1`"
	}

	// In "put c1 x two words", the rest of the line is probably the value.
	rest := lexer{line: p.line, pos: valueAt}
	value := strings.Trim(rest.tail(), "\"'“”„‟«»‘’‚")
	corrected := shorten(p.line[p.start:valueAt]) + " " + shorten(strconv.Quote(value))
	return "a value that is more than one word is written in quotes: `" + corrected + "`"
}

// via reads the word after "via", and returns the operation with that receiver.
func (p *parser) via(do Do) (action, *Error) {
	t := p.next()
	switch name := t.lower(); {
	case isName(name) && name[0] == 's':
		e, err := p.endpoint(t, "a server")
		do.Via = e.Server
		return do, err
	case !p.inMove:
		return nil, p.fail(t, "`via` takes one server, like `via s1`")
	case name == "leader": // only the line "move" has this form, and unwraps the result
		return viaLeader{do}, nil
	}
	return nil, p.fail(t, "`via` takes `leader` or one server, like "+moveExample)
}

// text reads a key or a value.
func (p *parser) text(what string) (string, *Error) {
	p.skipBlanks()
	if p.hashStartsWord() { // the lexer would take "#fff" for a comment
		start := p.pos
		for p.pos++; p.pos < len(p.line); p.pos++ {
			if r, _ := utf8.DecodeRuneInString(p.line[p.pos:]); unicode.IsSpace(r) {
				break
			}
		}
		return p.line[start:p.pos], nil
	}
	t := p.next()
	switch t.kind {
	case tokEnd:
		return "", p.needs(t, what)
	case tokBar, tokArrow:
		return "", p.fail(t, "keys and values with `|` or `->` in them are written in quotes, like \"a|b\"")
	}
	return t.text, nil
}

// operationRewriter returns the function that rewrites a client and a number of texts: "Client 1, X, Ann"
// becomes "c1 X Ann". Its pieces are in lower case, so it takes the texts from the typed characters.
func operationRewriter(texts int) func(*standardizer, []piece) *Error {
	return func(s *standardizer, pieces []piece) *Error {
		if len(pieces) == 0 {
			return nil
		}
		nameLength := s.rewriteName(pieces, 0) // one piece for "c1", two for "client 1"
		afterName := s.typedFrom(pieces[nameLength-1].end)
		if startsWithAny(afterName, ",;") {
			afterName = separatorsToBlanks(afterName[1:], afterName[0].r, texts)
		}
		return s.rewriteTexts(afterName, texts)
	}
}

// separatorsToBlanks replaces the first n-1 separators, which stand between n texts, with blanks.
func separatorsToBlanks(chars []char, sep rune, n int) []char {
	chars = slices.Clone(chars)
	for i := range chars {
		if n > 1 && chars[i].r == sep {
			chars[i].r = ' '
			n--
		}
	}
	return chars
}
