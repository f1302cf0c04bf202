package script

import (
	"slices"
	"strconv"
	"strings"
)

// People add words and punctuation that the language does not need, as in "crash s1, s2 and s3". This
// file decides which of these fillers the standardizer may drop without changing the meaning of a line.

// isFiller reports whether the piece s.list[i] means nothing at its place. Any other piece stays in the
// line, so that the parser refuses it: "crash s1 to s3" is not "crash s1 s3".
func (s *standardizer) isFiller(i int) bool {
	p, next := s.list[i], piece{kind: pieceSign}
	if i+1 < len(s.list) {
		next = s.list[i+1]
	}
	switch p.text {
	case ".":
		return next.kind != pieceNumber // otherwise it may be a decimal point
	case "+":
		return next.kind == pieceWord // before a number, it is a sign
	case "by":
		return s.verb == "clock"
	case "<->":
		return s.takesLink()
	case ":":
		return !next.endpoint() || s.takesLink()
	case "to":
		return !next.endpoint() || s.verb == "transfer"
	case "from":
		withinCut := s.verb == "cut" && i > 0
		return !next.endpoint() || withinCut
	}
	return p.is(",", ";", "=", "&", "and", `"`, "'", "`", "(", ")", "[", "]", "{", "}", "the")
}

// endpoint reports whether the piece begins the name of a server or a client.
func (p piece) endpoint() bool {
	return shortNames[strings.TrimRight(p.text, "0123456789")] != "" || p.is("leader", "all", "the")
}

// takesLink reports whether two names after the current verb are the ends of a link.
func (s *standardizer) takesLink() bool {
	return s.verb == "cut" || s.verb == "mend" || s.verb == "latency"
}

// consecutive reports whether the name b follows the name a, as s5 follows s4. "s4-s5" then means the
// same servers, whether it is a pair or a range.
func consecutive(a, b string) bool {
	n, err := strconv.Atoi(a[1:])
	return err == nil && b == a[:1]+strconv.Itoa(n+1)
}

// groupedByPunctuation reports whether only different separators show the groups of a partition,
// as in "s1 s2, s3 s4" or "s1, s2; s3".
func groupedByPunctuation(list []piece) bool {
	var separators []string
	for i := 1; i < len(list); i++ {
		switch before := list[i-1]; {
		case before.is("(", "[", "{", "|", "/"):
			return false
		case !list[i].endpoint() || before.is("the"):
		case before.is(",", "and", "&"):
			separators = append(separators, ",")
		case before.kind == pieceSign:
			separators = append(separators, before.text)
		default:
			separators = append(separators, " ")
		}
	}
	return len(slices.Compact(separators)) > 1
}
