package script

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/raft"
)

// This file reads the arguments of get, put, append and cas: a client, one to three texts, and perhaps a
// server, as in "cas c1 x old new via s2". The parser reads this standard form, and the standardizer rewrites
// other spellings into it.

// operation returns the function that reads an operation of a kind.
func operation(kind kv.Kind) func(*parser) (action, *Error) {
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

	via, err := p.via()
	if err != nil {
		return nil, err
	}
	if endsWithValue := kind != kv.Get && via == raft.None; endsWithValue {
		if extra := p.next(); extra.kind != tokEnd {
			return nil, p.fail(extra, p.explainExtraWord(op, lastTextAt, extra))
		}
	}
	return Do{Client: e.Client, Op: op, Via: via}, nil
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

// via reads "via s7", if the line continues with that word.
func (p *parser) via() (raft.ID, *Error) {
	if _, ok := p.optional(tokWord, "via"); !ok {
		return raft.None, nil
	}
	t := p.next()
	if p.inMove != nil && t.lower() == "leader" {
		p.inMove.ViaLeader = true
		return raft.None, p.finish()
	}
	if name := t.lower(); !isName(name) || name[0] != 's' {
		if p.inMove != nil {
			return raft.None, p.fail(t, "`via` takes `leader` or one server, like "+moveExample)
		}
		return raft.None, p.fail(t, "`via` takes one server, like `via s1`")
	}
	e, err := p.endpoint(t, "a server")
	return e.Server, err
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

func (s *standardizer) get() *Error { return s.operation(1) }

func (s *standardizer) update() *Error { return s.operation(2) }

func (s *standardizer) swap() *Error { return s.operation(3) }

// operation reads a client and n texts: a key and up to two values.
func (s *standardizer) operation(n int) *Error {
	if len(s.list) == 0 {
		return nil
	}
	clientPieces := s.name(0) // "client 1" has two
	rest := s.from(s.list[clientPieces-1].end)
	if startsWithAny(rest, ",;") { // as in "put c1, x, 1"
		rest = separatorsToBlanks(rest[1:], rest[0].r, n)
	}
	return s.texts(rest, n)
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
