package script

import (
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// grammar describes the language to package spelling. It derives its answers from the tables of verbs, header
// lines and facts, so a new entry in those needs no change here.
var grammar = &spelling.Grammar{
	Verb:     func(word string) (spelling.Style, bool) { return styleOf(lookup(verbs, word)) },
	Header:   func(word string) (spelling.Style, bool) { return styleOf(lookup(headers, word)) },
	Fact:     factSpelling,
	IsMove:   isMove,
	MaxFacts: maxWhens,

	// A question has the most: its own text, and an answer and an explanation for each choice.
	MaxSentences: 1 + 2*MaxChoices,
}

func styleOf(info *VerbInfo) (_ spelling.Style, known bool) {
	if info == nil {
		return spelling.Words, false
	}
	return info.style, true
}

func factSpelling(keyword string) (_ spelling.Fact, known bool) {
	syntax, known := factSyntaxes[FactKind(keyword)]
	return spelling.Fact{
		HasSubject:  syntax.subject != aboutCluster,
		Texts:       syntax.texts,
		HasArgument: syntax.argument != nil,
		MayBeQuoted: FactKind(keyword) == FactViolation,
	}, known
}

// standard returns the standard form of one line. For many lines, a [spelling.Rewriter] saves allocations.
func standard(line string, where spelling.Place) (form *spelling.Form, ambiguous *lex.Mistake) {
	rewriter := spelling.Rewriter{Grammar: grammar}
	return rewriter.Rewrite(line, where)
}
