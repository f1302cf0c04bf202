package script

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/raft"
)

// factArgument reads, prints and checks the last part of a fact, such as the "3 2" of "s1 stores 3 2". Facts
// are also made by programs, so check must not rely on read.
type factArgument interface {
	read(p *parser, f Fact) (Fact, *Error) // returns f with the argument
	print(f Fact) string
	check(f Fact) *Error
}

// numberArgument is Fact.N, from 0 to most.
type numberArgument struct {
	most  int
	usage string // the error text of read
	valid string // the error text of check, with %d for most
}

func leaderCount(kind FactKind) numberArgument {
	usage := fmt.Sprintf("`%s` takes a number from 0 to %d, like `%[1]s 1`", kind, MaxServers)
	return numberArgument{MaxServers, usage, "a run has 0 to %d " + string(kind)}
}

var (
	copyCount   = numberArgument{MaxServers, "`copies` takes a value and a number of logs, like `copies paid 2`", "a run has 0 to %d copies"}
	termNumber  = numberArgument{maxIndex, "`term` takes a number, like `s1 term 3`", "a term is a number from 0 to %d"}
	commitIndex = numberArgument{maxIndex, "`commits` takes the index of an entry, like `s1 commits 3`", "an index is a number from 0 to %d"}
)

func (a numberArgument) read(p *parser, f Fact) (_ Fact, err *Error) {
	f.N, err = p.factNumber(a.most, a.usage)
	return f, err
}

func (numberArgument) print(f Fact) string { return strconv.Itoa(f.N) }

func (a numberArgument) check(f Fact) *Error {
	if f.N < 0 || f.N > a.most {
		return errorAt(strconv.Itoa(f.N), a.valid, a.most)
	}
	return nil
}

// entryArgument is an index in Fact.N, and Fact.Term.
type entryArgument struct{}

func (entryArgument) read(p *parser, f Fact) (_ Fact, err *Error) {
	if f.N, err = p.factNumber(maxIndex, f.entryForm()); err != nil {
		return f, err
	}
	term, err := p.factNumber(maxIndex, f.entryForm())
	f.Term = raft.Term(term)
	return f, err
}

func (entryArgument) print(f Fact) string { return fmt.Sprintf("%d %d", f.N, f.Term) }

func (entryArgument) check(f Fact) *Error {
	if f.N < 1 || f.N > maxIndex {
		return errorAt(strconv.Itoa(f.N), "%s", f.entryForm())
	}
	if f.Term < 1 || f.Term > maxIndex {
		return errorAt(fmt.Sprint(f.Term), "%s", f.entryForm())
	}
	return nil
}

// entryForm returns the error text for a fact that names an entry.
func (f Fact) entryForm() string {
	example := Fact{Kind: f.Kind, Server: 1, N: 3, Term: 2}
	return fmt.Sprintf("`%s` takes the index and the term of an entry, both from 1, like `%v`", f.Kind, example)
}

// logArgument is Fact.Terms.
type logArgument struct{}

func (logArgument) read(p *parser, f Fact) (_ Fact, err *Error) {
	f.Terms, err = p.terms()
	return f, err
}

func (logArgument) print(f Fact) string {
	return cmp.Or(strings.Trim(fmt.Sprint(f.Terms), "[]"), "empty")
}

func (logArgument) check(f Fact) *Error {
	for _, term := range f.Terms {
		if term < 1 || term > maxIndex {
			return errorAt(fmt.Sprint(term), "the term of an entry is a number from 1 to %d", maxIndex)
		}
	}
	return nil
}

// propertyArgument is Fact.Property.
type propertyArgument struct{}

func (propertyArgument) read(p *parser, f Fact) (_ Fact, err *Error) {
	f.Property, err = p.property()
	return f, err
}

func (propertyArgument) print(f Fact) string { return word(f.Property) }

func (propertyArgument) check(f Fact) *Error {
	if !slices.Contains(properties, f.Property) {
		return errorAt(f.Property, "%s", unknownProperty(f.Property))
	}
	return nil
}

// factNumber reads a number from 0 to most. want is the text of the error.
func (p *parser) factNumber(most int, want string) (int, *Error) {
	t := p.next()
	n, err := strconv.ParseUint(t.lower(), 10, 31)
	if err != nil || int(n) > most {
		return 0, p.fail(t, want)
	}
	return int(n), nil
}

// terms reads "1 1 2", "1,1,2" or "empty".
func (p *parser) terms() (list []raft.Term, err *Error) {
	if _, ok := p.optional(tokWord, "empty"); ok {
		return nil, nil
	}
	const want = "`log` takes the term of each entry, like `s1 log 1 1 2` or `s1 log empty`"
	for {
		before := p.lexer
		t := p.next()
		if t.kind != tokWord || !isDigit(rune(t.text[0])) {
			if list == nil {
				return nil, p.fail(t, want)
			}
			p.lexer = before
			return list, nil
		}
		for _, part := range splitList(t) {
			n, bad := strconv.ParseUint(part.text, 10, 31)
			if bad != nil {
				return nil, p.fail(part, want)
			}
			list = append(list, raft.Term(n))
		}
	}
}
