package script

import (
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// grammar describes the language to package spelling. It's derived from the verb, header and fact tables, so adding to
// those needs no change here.
var grammar = &spelling.Grammar{
	Verb:     func(word string) (spelling.Style, bool) { return styleOf(lookup(verbs, word)) },
	Header:   func(word string) (spelling.Style, bool) { return styleOf(lookup(headers, word)) },
	Fact:     factSpelling,
	IsMove:   isMove,
	MaxFacts: maxFacts,

	// A question has the most: one for itself, and two per choice.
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

// standardForm rewrites one line. For many lines, reuse a [spelling.Rewriter] to save allocations.
func standardForm(line string, where spelling.Place) (form *spelling.Form, ambiguous *lex.SyntaxError) {
	rewriter := spelling.Rewriter{Grammar: grammar}
	return rewriter.Rewrite(line, where)
}
