package script

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/raft"
)

// factArgument parses, prints and validates the last part of a fact, such as "3 2" in "s1 stores 3 2". Facts can also
// be built in code, so check can't assume that read has run.
type factArgument interface {
	read(args arguments, f Fact) Fact // returns f with the argument filled in
	print(f Fact) string
	check(f Fact) *Error
}

// numberArgument handles Fact.N, in the range [0, limit].
type numberArgument struct {
	limit int
	usage string // read's error message
	valid string // check's error message, with %d for limit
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

func (a numberArgument) read(args arguments, f Fact) Fact {
	f.N = args.numberUpTo(a.limit, a.usage)
	return f
}

func (numberArgument) print(f Fact) string { return strconv.Itoa(f.N) }

func (a numberArgument) check(f Fact) *Error {
	if f.N < 0 || f.N > a.limit {
		return errorAt(strconv.Itoa(f.N), a.valid, a.limit)
	}
	return nil
}

// entryArgument handles an entry's index (Fact.N) and term (Fact.Term).
type entryArgument struct{}

func (entryArgument) read(args arguments, f Fact) Fact {
	want := entryUsage(f.Kind)
	f.N = args.numberUpTo(maxIndex, want)
	f.Term = raft.Term(args.numberUpTo(maxIndex, want))
	return f
}

func (entryArgument) print(f Fact) string { return fmt.Sprintf("%d %d", f.N, f.Term) }

func (entryArgument) check(f Fact) *Error {
	if f.N < 1 || f.N > maxIndex {
		return errorAt(strconv.Itoa(f.N), "%s", entryUsage(f.Kind))
	}
	if f.Term < 1 || f.Term > maxIndex {
		return errorAt(fmt.Sprint(f.Term), "%s", entryUsage(f.Kind))
	}
	return nil
}

// entryUsage returns the usage message for a fact that names an entry.
func entryUsage(kind FactKind) string {
	example := Fact{Kind: kind, Server: 1, N: 3, Term: 2}
	return fmt.Sprintf("`%s` takes an entry's index and term, both at least 1, like `%v`", kind, example)
}

// logArgument handles Fact.Terms.
type logArgument struct{}

// read reads "1 1 2", "1,1,2" or "empty".
func (logArgument) read(args arguments, f Fact) Fact {
	if args.accept("empty") {
		return f
	}

	const want = "`log` takes the term of each entry, like `s1 log 1 1 2` or `s1 log empty`"
	beginsWithDigit := func(t lex.Token) bool { return t.Kind == lex.Word && lex.IsDigit(rune(t.Text[0])) }
	for beginsWithDigit(args.peek()) {
		for _, part := range lex.SplitList(args.next()) {
			term, ok := parseNumber(part, 0, maxIndex)
			if !ok {
				args.fail(part, want)
			}
			f.Terms = append(f.Terms, raft.Term(term))
		}
	}
	if f.Terms == nil {
		args.fail(args.next(), want)
	}
	return f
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

// propertyArgument handles Fact.Property.
type propertyArgument struct{}

func (propertyArgument) read(args arguments, f Fact) Fact {
	f.Property = readProperty(args)
	return f
}

func (propertyArgument) print(f Fact) string { return quoteIfNeeded(f.Property) }

func (propertyArgument) check(f Fact) *Error {
	if !slices.Contains(properties, f.Property) {
		return errorAt(f.Property, "%s", unknownProperty(f.Property))
	}
	return nil
}
