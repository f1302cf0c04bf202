package spelling

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// wordWriter rewrites arguments that are names, amounts or ranges, appending one word per argument:
//
//	tokens:  server 1 and s2 : 8 - 16 ms
//	words:   s1           s2   8ms..16ms
//
// Rewriting methods that take an index i start at list[i], and return the index just past the argument.
type wordWriter struct {
	out  *Form
	verb token // the verb or header, which determines the filler words
}

// rewriteWords rewrites every argument in list.
func (w wordWriter) rewriteWords(list []token) *lex.SyntaxError {
	for i := 0; i < len(list); {
		next, err := w.rewriteArgument(list, i)
		if err != nil {
			return err
		}
		i = next
	}
	return nil
}

// rewriteNumber is like rewriteWords, but first joins the digit groups in a number such as "10 000".
func (w wordWriter) rewriteNumber(list []token) *lex.SyntaxError {
	for isNumberAt(list, 0) && isNumberAt(list, 1) && len(list[1].text) == 3 {
		list[1].text = list[0].text + list[1].text
		list[1].at = list[0].at
		list = list[1:]
	}
	return w.rewriteWords(list)
}

// rewriteGroups rewrites a partition's groups, which may be in brackets.
func (w wordWriter) rewriteGroups(list []token) *lex.SyntaxError {
	if groupedByPunctuation(list) {
		return &lex.SyntaxError{Column: lex.Column(w.out.typed, list[0].at), Found: "names with different separators",
			Want: "groups must be separated by `|`, like `partition s1 s2 | s3 s4 s5`"}
	}
	atGroupStart := true // so an opening bracket needs no bar
	for i := 0; i < len(list); {
		t := list[i]
		switch {
		case t.is("(", "[", "{", "|", "/", "||"):
			secondBar := t.text == "|" && i > 0 && list[i-1].text == "|"
			if !atGroupStart || secondBar {
				w.out.writeWord("|", t.at)
			}
			atGroupStart = true
			i++
			continue
		case t.is(")", "]", "}") && !atGroupStart && slices.ContainsFunc(list[i:], token.beginsName):
			w.out.writeWord("|", t.at)
			atGroupStart = true
			i++
			continue
		case w.isFiller(list, i):
			i++
			continue
		}
		atGroupStart = false
		next, err := w.rewriteArgument(list, i)
		if err != nil {
			return err
		}
		i = next
	}
	return nil
}

// rewriteDirection rewrites "from s2 to s3" as "s2 -> s3".
func (w wordWriter) rewriteDirection(list []token) *lex.SyntaxError {
	for i := 0; i < len(list); {
		switch t := list[i]; {
		case t.is("to"):
			w.out.writeWord("->", t.at)
			i++
		case t.is("from") && i == 0, w.isFiller(list, i):
			i++
		default:
			next, err := w.rewriteArgument(list, i)
			if err != nil {
				return err
			}
			i = next
		}
	}
	return nil
}

// rewriteArgument rewrites one argument, or skips a filler such as "and". Unknown tokens are copied through.
func (w wordWriter) rewriteArgument(list []token, i int) (next int, err *lex.SyntaxError) {
	switch t := &list[i]; {
	case t.kind == tokenWord && lex.IsName(t.text): // the usual case
		w.out.writeWord(t.text, t.at)
	case t.kind == tokenNumber:
		return w.amountOrRange(list, i)
	case t.is("-", "+") && isNumberAt(list, i+1):
		return w.signedAmount(list, i)
	case w.isFiller(list, i): // dropped
	case t.is("=>", "-->"):
		w.out.writeWord("->", t.at)
	case t.kind == tokenWord:
		return w.rewriteName(list, i), nil
	default:
		w.out.writeWord(t.text, t.at)
	}
	return i + 1, nil
}

// signedAmount rewrites "+ 10 %" as "+10%".
func (w wordWriter) signedAmount(list []token, i int) (next int, err *lex.SyntaxError) {
	sign := list[i]
	a, next, err := amountAt(list, i+1)
	if err != nil {
		return i, locateAmbiguity(err, w.out.typed, list, i+1)
	}
	w.out.writeWord(sign.text+a.String(), sign.at)
	return next, nil
}

// amountOrRange rewrites "8 ms" as "8ms", and "8 to 16 ms" as "8ms..16ms".
func (w wordWriter) amountOrRange(list []token, i int) (next int, err *lex.SyntaxError) {
	low, next, err := amountAt(list, i)
	if err != nil {
		return i, locateAmbiguity(err, w.out.typed, list, i)
	}
	high, afterRange, isRange := upperBoundAt(list, next)
	if !isRange {
		w.out.writeWord(low.String(), list[i].at)
		return next, nil
	}

	isZero := strings.Trim(low.text, "0") == "" // zero needs no unit
	if low.unit == "" && !isZero {
		low.unit = high.unit
	}
	w.out.writeWord(low.String()+".."+high.String(), list[i].at)
	return afterRange, nil
}

// shortNames maps words for servers and clients to their one-letter prefixes.
var shortNames = map[string]string{"server": "s", "servers": "s", "node": "s", "s": "s", "client": "c", "c": "c"}

// rewriteName rewrites a name such as "server 1" as "s1". Other words are copied through.
func (w wordWriter) rewriteName(list []token, i int) int {
	t := list[i]
	letters := strings.TrimRight(t.text, "0123456789")
	digits, next := t.text[len(letters):], i+1
	if digits == "" && isNumberAt(list, next) {
		digits = list[next].text
		next++
	}
	short := shortNames[letters]
	if short != "" && digits != "" {
		w.out.writeWord(short+digits, t.at)
		return next
	}

	// "s1-s3" is a pair in "cut s1-s3". In "crash s1-s3" it may be a range, so leave it for the parser to reject.
	a, b, _ := strings.Cut(t.text, "-")
	isTwoNames := lex.IsName(a) && lex.IsName(b)
	if isTwoNames && (w.takesLink() || consecutive(a, b)) {
		w.out.writeWord(a, t.at)
		w.out.writeWord(b, t.at+len(a)+1)
		return i + 1
	}
	w.out.writeWord(t.text, t.at)
	return i + 1
}

// isFiller reports whether list[i] can be dropped without changing the meaning, like the comma and "and" in "crash s1,
// s2 and s3". Other tokens must be kept for the parser to reject: "crash s1 to s3" doesn't mean "crash s1 s3".
func (w wordWriter) isFiller(list []token, i int) bool {
	t := list[i]
	next := token{kind: tokenSymbol} // the end of the line is neither a word nor a number
	if i+1 < len(list) {
		next = list[i+1]
	}

	switch t.text {
	case ".": // "heal.", but before a number it may be a decimal point
		return next.kind != tokenNumber
	case "+": // "crash s1 + s2", but before a number it is a sign
		return next.kind == tokenWord
	case "by": // "clock s1 by 10%", but "loss by 5%" may mean a relative change
		return w.verb.is("clock")
	case "<->": // "cut s1 <-> s2" means both directions, as "cut s1 s2" does
		return w.takesLink()
	case ":": // "disk s1: 5ms" and "cut s1:s3", but "crash s1:s3" may be a range
		return !next.beginsName() || w.takesLink()
	case "to": // "loss to 5%" and "transfer to s2", but "s1 to s3" may be a range or a direction
		return !next.beginsName() || w.verb.is("transfer")
	case "from": // "latency from 1ms to 5ms" and "cut s1 from s2", but "isolate s1 from s2" must not isolate both
		betweenEndsOfCut := w.verb.is("cut") && i > 0
		return !next.beginsName() || betweenEndsOfCut
	}
	return t.is(",", ";", "=", "&", "and", `"`, "'", "`", "(", ")", "[", "]", "{", "}", "the")
}

// takesLink reports whether two names after the current verb are the ends of a link.
func (w wordWriter) takesLink() bool { return w.verb.is("cut", "mend", "latency") }

// consecutive reports whether name b follows name a, as s5 follows s4. "s4-s5" then means the same servers, whether it
// is a pair or a range.
func consecutive(a, b string) bool {
	n, err := strconv.Atoi(a[1:])
	return err == nil && b == a[:1]+strconv.Itoa(n+1)
}

// groupedByPunctuation reports whether a partition's groups are distinguished only by mixed separators, as in "s1 s2,
// s3 s4" or "s1, s2; s3". Dropping those as fillers would silently merge the groups.
func groupedByPunctuation(list []token) bool {
	var separators []string
	for i := 1; i < len(list); i++ {
		before := list[i-1]
		if before.is("(", "[", "{", "|", "/") {
			return false // brackets or bars delimit the groups
		}
		if beginsName := list[i].beginsName() && !before.is("the"); beginsName {
			separators = append(separators, before.asSeparator())
		}
	}
	return len(slices.Compact(separators)) > 1
}
