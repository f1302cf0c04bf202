package script

import (
	"slices"
	"strconv"
	"strings"
)

// People add words and punctuation that the language does not need, as in "crash s1, s2 and s3". This
// file decides which of these fillers the standardizer may drop without changing the meaning of a line.

// isFiller reports whether the piece list[i] means nothing at its place. Any other piece stays in the
// line, so that the parser refuses it: "crash s1 to s3" is not "crash s1 s3".
func (s *standardizer) isFiller(list []piece, i int) bool {
	p := list[i]
	next := piece{kind: pieceSign} // the end of the line is neither a word nor a number
	if i+1 < len(list) {
		next = list[i+1]
	}

	switch p.text {
	case ".": // "heal.", but before a number it may be a decimal point
		return next.kind != pieceNumber
	case "+": // "crash s1 + s2", but before a number it is a sign
		return next.kind == pieceWord
	case "by": // "clock s1 by 10%", but "loss by 5%" may mean a relative change
		return s.verb.is("clock")
	case "<->": // "cut s1 <-> s2" means both directions, as "cut s1 s2" does
		return s.takesLink()
	case ":": // "disk s1: 5ms" and "cut s1:s3", but "crash s1:s3" may be a range
		return !next.endpoint() || s.takesLink()
	case "to": // "loss to 5%" and "transfer to s2", but "s1 to s3" may be a range or a direction
		return !next.endpoint() || s.verb.is("transfer")
	case "from": // "latency from 1ms to 5ms" and "cut s1 from s2", but "isolate s1 from s2" must not isolate both
		betweenEndsOfCut := s.verb.is("cut") && i > 0
		return !next.endpoint() || betweenEndsOfCut
	}
	return p.is(",", ";", "=", "&", "and", `"`, "'", "`", "(", ")", "[", "]", "{", "}", "the")
}

// endpoint reports whether the piece begins the name of a server or a client.
func (p piece) endpoint() bool {
	return shortNames[strings.TrimRight(p.text, "0123456789")] != "" || p.is("leader", "all", "the")
}

// takesLink reports whether two names after the current verb are the ends of a link.
func (s *standardizer) takesLink() bool { return s.verb.is("cut", "mend", "latency") }

// consecutive reports whether the name b follows the name a, as s5 follows s4. "s4-s5" then means the
// same servers, whether it is a pair or a range.
func consecutive(a, b string) bool {
	n, err := strconv.Atoi(a[1:])
	return err == nil && b == a[:1]+strconv.Itoa(n+1)
}

// groupedByPunctuation reports whether only different separators show the groups of a partition, as in
// "s1 s2, s3 s4" or "s1, s2; s3". Dropping them as fillers would silently join the groups.
func groupedByPunctuation(list []piece) bool {
	var separators []string
	for i := 1; i < len(list); i++ {
		before := list[i-1]
		if before.is("(", "[", "{", "|", "/") {
			return false // brackets or bars show the groups
		}
		if beginsName := list[i].endpoint() && !before.is("the"); beginsName {
			separators = append(separators, before.asSeparator())
		}
	}
	return len(slices.Compact(separators)) > 1
}

// asSeparator returns the separator that the piece before a name stands for.
func (p piece) asSeparator() string {
	switch {
	case p.is(",", "and", "&"): // "s1, s2 and s3" is one list
		return ","
	case p.kind == pieceSign:
		return p.text
	}
	return " " // p ends the previous name
}
