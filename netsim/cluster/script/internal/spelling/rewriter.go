package spelling

import (
	"slices"

	"raftarium/netsim/cluster/script/internal/lex"
)

// Rewriter rewrites one line at a time, reusing its buffers. It splits the line into tokens, consumes them from left to
// right, and appends words to the output. For "@ 2 sec: Crash S1, S2":
//
//	after        tokens left                output
//	splitting    at 2 sec : crash s1 , s2
//	the time     crash s1 , s2              at 2s
//	the verb     s1 , s2                    at 2s crash
//	arguments                               at 2s crash s1 s2
type Rewriter struct {
	Grammar *Grammar

	in     typedLine
	tokens []token // the whole line
	out    Form
	whens  int // "when" keywords seen on this line
}

// Rewrite returns line in standard form. The result is valid until the next call. It understands spellings such as `5
// %`, `8-16ms`, `s1, s2` and `seed=42`, as well as // comments and spreadsheet rows. Anything that it doesn't recognize
// is copied through.
func (r *Rewriter) Rewrite(line string, where Place) (*Form, *lex.SyntaxError) {
	r.in.reset(line)
	r.out.reset(line)
	r.whens = 0
	r.tokens = r.in.appendTokens(r.tokens[:0], r.in.chars)
	if len(r.tokens) == 0 || (where == InFile && isSeparatorLine(r.tokens)) {
		return &r.out, nil // the standard form is an empty line
	}
	return &r.out, r.rewriteLine(skipLeadingSymbols(r.tokens), where)
}

// rewriteLine rewrites an optional time, followed by a verb or header and its arguments.
func (r *Rewriter) rewriteLine(list []token, where Place) *lex.SyntaxError {
	first := list[0]
	mayBeStep := where == InFile || where == Step
	switch {
	case mayBeStep && first.is("at"):
		return r.rewriteStep(list[1:], first.at)
	case mayBeStep && r.lacksOnlyAt(list):
		return r.rewriteStep(list, first.at)
	}

	if len(list) == 2 && first.kind == tokenNumber && list[1].is("servers", "clients", "keys") {
		slices.Reverse(list) // "5 servers"
	}
	if where == Action {
		return r.rewriteStatement(list, r.Grammar.Verb)
	}
	return r.rewriteStatement(list, r.Grammar.Header)
}

// lacksOnlyAt reports whether a line begins with a time and a verb, as "2s crash s1" does.
func (r *Rewriter) lacksOnlyAt(list []token) bool {
	if !isNumberAt(list, 0) {
		return false
	}
	a, next, err := amountAt(list, 0)
	mayBeTime := err == nil && a.unit != "" && a.unit != "%"
	return mayBeTime && next < len(list) && r.Grammar.isVerb(list[next].text)
}

// rewriteStep rewrites a step's time and action. start is the step's offset in the typed line.
func (r *Rewriter) rewriteStep(list []token, start int) *lex.SyntaxError {
	r.out.writeWord("at", start)
	list = skipAny(list, ":", "=", ",", ";", "t") // as in "at t=2s"
	if !isNumberAt(list, 0) {
		r.out.writeVerbatim(r.in.fromFirst(list)) // let the parser reject it
		return nil
	}
	a, next, err := amountAt(list, 0)
	if err != nil {
		return locateAmbiguity(err, r.out.typed, list, 0)
	}
	r.out.writeWord(a.String(), list[0].at)
	list = skipAny(list[next:], ":", "=", ",", ";", "-", "->")

	if isNumberAt(list, 1) && list[0].is("event") {
		r.out.writeWord("event", list[0].at)
		r.out.writeWord(list[1].text, list[1].at)
		list = skipAny(list[2:], ":", ",", ";")
	}
	return r.rewriteStatement(list, r.Grammar.Verb)
}

// rewriteStatement rewrites a verb or a header with its arguments. styleOf looks up the first word.
func (r *Rewriter) rewriteStatement(list []token, styleOf func(string) (Style, bool)) *lex.SyntaxError {
	if len(list) == 0 {
		return nil
	}
	verb := list[0]
	style, known := styleOf(verb.text)
	if !known {
		r.out.writeVerbatim(r.in.fromFirst(list)) // let the parser reject it
		return nil
	}
	r.out.writeWord(verb.text, verb.at)
	return r.rewriteArguments(verb, style, skipAny(list[1:], ":", "=", ",", ";"))
}

// rewriteArguments dispatches a verb's arguments to the writer for its style.
func (r *Rewriter) rewriteArguments(verb token, style Style, list []token) *lex.SyntaxError {
	words := wordWriter{out: &r.out, verb: verb}
	texts := textWriter{in: &r.in, out: &r.out, words: words}
	facts := factWriter{in: &r.in, out: &r.out, words: words, grammar: r.Grammar}

	switch style {
	case Number:
		return words.rewriteNumber(list)
	case Groups:
		return words.rewriteGroups(list)
	case Direction:
		return words.rewriteDirection(list)
	case ClientKey:
		return texts.rewriteOperation(list, 1)
	case ClientKeyValue:
		return texts.rewriteOperation(list, 2)
	case ClientKeyValues:
		return texts.rewriteOperation(list, 3)
	case CountAndKey:
		return texts.rewriteCountAndKey(list)
	case FreeText:
		texts.rewriteFreeText(r.in.from(verb.end))
		return nil
	case NameList:
		texts.rewriteNameList(r.in.from(verb.end), list)
		return nil
	case Sentences:
		return texts.rewriteSentences(r.in.from(verb.end), r.Grammar.MaxSentences)
	case OneFact:
		rest, err := facts.rewriteFact(list)
		if err != nil {
			return err
		}
		return words.rewriteWords(rest) // let the parser reject any leftovers
	case FactsAndSentence:
		rest, err := facts.rewriteFacts(list)
		if err != nil {
			return err
		}
		return texts.rewriteSentences(r.in.fromFirst(rest), r.Grammar.MaxSentences)
	case FactAndAction:
		return r.rewriteWhen(facts, list)
	case LabelAndAction:
		return r.rewriteMove(words, list)
	}
	return words.rewriteWords(list)
}

// rewriteWhen rewrites "server 5 leads, then isolate S5" as "s5 leads isolate s5".
func (r *Rewriter) rewriteWhen(facts factWriter, list []token) *lex.SyntaxError {
	r.whens++
	if r.whens > r.Grammar.MaxFacts {
		return nil // the parser will reject the line here
	}
	rest, err := facts.rewriteFact(list)
	if err != nil {
		return err
	}

	action := skipAny(rest, "then", "->", "=>", ":", ",", ";")
	return r.rewriteStatement(action, r.Grammar.Verb)
}

// rewriteMove rewrites a move's arguments. The tokens in list are lowercased, so it copies the label from the typed
// characters.
//
//	typed:     move "Stop it": Crash server 1
//	standard:  move "Stop it" crash s1
func (r *Rewriter) rewriteMove(words wordWriter, list []token) *lex.SyntaxError {
	if len(list) == 0 {
		return nil
	}
	typed := r.in.from(list[0].at)
	if hasLabel := lex.StartsWithQuote(textOf(r.in.text, typed[:1])); !hasLabel {
		return words.rewriteWords(list)
	}

	labelLength := r.in.sentenceLength(typed)
	r.out.writeText(typed[:labelLength])

	afterLabel := r.in.appendTokens(nil, typed[labelLength:])
	action := skipAny(afterLabel, ":", "=", ",", ";")
	if len(action) > 0 && !r.Grammar.IsMove(action[0].text) {
		r.out.writeVerbatim(r.in.fromFirst(action)) // let the parser reject it
		return nil
	}
	return r.rewriteStatement(action, r.Grammar.Verb)
}
