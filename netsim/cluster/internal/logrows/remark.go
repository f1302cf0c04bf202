package logrows

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// A remark is text in parentheses within a row, as in "S2 (leader, term 3): 1 1". It can state which server
// the row describes, its current term, and whether it leads or has crashed. All texts here are in lower case.

// remark is the text in a pair of parentheses.
type remark struct {
	text   string
	offset int // in the line without remarks, in bytes
}

// cutRemarks replaces each remark with as many blanks, so that the columns stay aligned. In
// "(a) 1 (2) (down)", only "(down)" is a remark: "(a)" is the label, and "(2)" begins with no letter.
func cutRemarks(text string) (without string, remarks []remark) {
	var kept strings.Builder
	for {
		before, rest, _ := strings.Cut(text, "(")
		inside, after, closed := strings.Cut(rest, ")")
		if !closed {
			return kept.String() + text, remarks
		}
		kept.WriteString(before)
		isLabel := strings.Trim(kept.String(), " \t|") == "" && !strings.Contains(inside, " ")
		startsWithLetter := strings.IndexFunc(inside, unicode.IsLetter) == 0
		text = after
		if startsWithLetter && !isLabel {
			remarks = append(remarks, remark{inside, kept.Len()})
			kept.WriteString(strings.Repeat(" ", width(inside)+len("()")))
		} else {
			kept.WriteString("(" + inside + ")")
		}
	}
}

// bracketTerm makes a remark of a current term that follows the entries: "s1: 1 1 current term 3" becomes
// "s1: 1 1(current term 3)".
func bracketTerm(text string) string {
	log, rest, _ := strings.Cut(text, " current")
	if strings.Contains(log, ":") && strings.Contains("current"+rest, "term") && !hasAny(text, "(", "|") {
		return log + "(current" + rest + ")"
	}
	return text
}

const termExample = "like `S1 (term 2): 1 1 2`"

// readRemark applies each part of a remark such as "leader, term 3". It keeps the parts without a meaning
// in r.remarks, so that the user learns that they were ignored.
func (r *row) readRemark(m remark) {
	var ignored []string
	for part := range strings.SplitSeq(strings.ReplaceAll(spellTerm(m.text), ";", ","), ",") {
		part = strings.TrimSpace(part)
		if r.down && saysRestarted(part) { // "crashed, then restarted" has no effect as a whole
			r.down = false
			ignored = append(ignored, "("+m.text+")")
			continue
		}
		understood := r.readRemarkPart(part)
		if !understood {
			ignored = append(ignored, "("+part+")")
		}
	}
	if ignored == nil {
		return
	}

	r.remarks = append(r.remarks, ignored...)
	if a, ok := r.annotationOf(m); ok {
		r.annotations = append(r.annotations, a)
	}
}

// readRemarkPart records a fact about the server, or a mistake. It returns false for any other text.
func (r *row) readRemarkPart(part string) (understood bool) {
	beforeTerm, afterTerm, saysTerm := strings.Cut(part, "term")
	qualifiers := tokens(beforeTerm)
	statesCurrentTerm := hasDigit(afterTerm) && allOneOf(qualifiers, "current for of in at leader follower candidate")
	abbreviatesTerm := oneOf(strings.TrimRight(part, digits+" :="), "t ct")
	partKind, _ := kindOf(part)

	switch {
	case statesCurrentTerm: // "leader in term 3"
		r.setTerm(strings.Trim(afterTerm, " :="))
		r.leader = r.leader || slices.Contains(qualifiers, "leader")
	case hasDigit(part) && (saysTerm || abbreviatesTerm): // "last term 3", "t=3"
		r.err = fmt.Errorf("%.30q may be a current term: write it %s, or remove it", part, termExample)
	case isLeaderLabel(part) && partKind != numbered: // "new leader", but not "leader s3"
		r.leader = true
	case oneOf(part, "crashed down dead failed offline stopped"):
		r.down = true
	default:
		return r.readServerName(part)
	}
	return true
}

// readServerName completes a label that lacks a number, as in "leader (s3)" or "follower (b)".
func (r *row) readServerName(part string) (understood bool) {
	if r.kind == numbered {
		return false
	}
	partKind, server := kindOf(part)
	switch {
	case partKind == numbered && hasLetter(part), partKind == lettered && r.kind == role:
		r.kind = partKind
		r.number = server
		r.name += " (" + part + ")"
	case highestServer(part) > 0: // "followers (s4 and s5)"
		r.err = errOneServer
	default:
		return false
	}
	return true
}

// saysRestarted reports whether a remark says that its server runs again.
func saysRestarted(text string) bool {
	words := slices.DeleteFunc(tokens(text), func(w string) bool { return oneOf(w, "and but then now later since again has is was came") })
	return len(words) > 0 && allOneOf(words, "restarted restarts rebooted recovered back up online running")
}
