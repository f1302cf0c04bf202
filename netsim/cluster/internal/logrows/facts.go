package logrows

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// serverFacts holds everything the input says about a server other than its log. It's filled in from the label and then
// from each remark. Its methods expect lowercase text.
//
//	s2                    kind numbered, number 2
//	(b) (crashed)         kind lettered, number 2, down
//	leader                kind role, leader
//	leader (s3, term 4)   kind numbered, number 3, leader, term 4
type serverFacts struct {
	name   string // the label, or ""
	kind   labelKind
	number int // server number of a numbered or lettered label; sortByLabel assigns the rest

	term         raft.Term // the current term, if hasTerm is set
	hasTerm      bool
	leader, down bool

	err error // the latest error, reported only if the line is a log
}

const termExample = "like `S1 (term 2): 1 1 2`"

func (f *serverFacts) readLabel(l label) {
	if l.term != "" {
		f.setTerm(l.term)
	}
	if l.text != "" {
		f.name = strings.Join(strings.Fields(l.text), " ")
		f.kind, f.number = classifyLabel(f.name)
		f.leader = isLeaderLabel(f.name)
		f.down = isDownLabel(f.name)
	}
}

// readRemark applies each part of a remark, and returns the unrecognised parts. For "leader, slow", it sets leader and
// returns "(slow)".
func (f *serverFacts) readRemark(text string) (ignored []string) {
	for part := range strings.SplitSeq(strings.ReplaceAll(expandShortTerm(text), ";", ","), ",") {
		part = strings.TrimSpace(part)
		partKind, _ := classifyLabel(part)

		// These cases are mutually exclusive.
		switch {
		case mentionsTerm(part):
			f.readTerm(part)
			if strings.Contains(part, "candidate") {
				ignored = append(ignored, "(candidate)")
			}
		case isLeaderLabel(part) && partKind != numbered: // "new leader", but not "leader s3"
			f.leader = true
		case inList(part, downWords):
			f.down = true
		case f.down && saysRestarted(part): // "crashed, then restarted" cancels out
			f.down = false
			ignored = append(ignored, "("+text+")")
		default:
			if understood := f.readServerName(part); !understood {
				ignored = append(ignored, "("+part+")")
			}
		}
	}
	return ignored
}

// mentionsTerm reports whether a text is like "term 3", "last term 3" or "t=3".
func mentionsTerm(text string) bool {
	abbreviated := inList(strings.TrimRight(text, digits+" :="), "t ct")
	return hasDigit(text) && (abbreviated || strings.Contains(text, "term"))
}

// readTerm records a term that is clearly the current term, as in "leader in term 3". Otherwise it sets err.
func (f *serverFacts) readTerm(text string) {
	before, after, _ := strings.Cut(text, "term")
	qualifiers := tokens(before)
	if !hasDigit(after) || !allInList(qualifiers, "current for of in at leader follower candidate") {
		f.err = fmt.Errorf("%.30q may be a current term: if so, write it %s, and otherwise remove it", text, termExample)
		return
	}
	f.setTerm(strings.Trim(after, " :="))
	f.leader = f.leader || slices.Contains(qualifiers, "leader")
}

func (f *serverFacts) setTerm(text string) {
	n, ok := parseNumber(text)
	if !ok || n > MaxTerm || f.hasTerm {
		f.err = fmt.Errorf("a server can have only one current term, a number up to %d, %s", MaxTerm, termExample)
	}
	f.term = raft.Term(n)
	f.hasTerm = true
}

// readServerName completes a label that lacks a number, as in "leader (s3)" or "follower (b)".
func (f *serverFacts) readServerName(part string) (understood bool) {
	if f.kind == numbered {
		return false
	}
	partKind, server := classifyLabel(part)
	switch {
	case partKind == numbered && hasLetter(part), partKind == lettered && f.kind == role:
		f.kind = partKind
		f.number = server
		f.name += " (" + part + ")"
	case highestServer(part) > 0: // "followers (s4 and s5)"
		f.err = errOneServer
	default:
		return false
	}
	return true
}

// saysRestarted reports whether a remark says that its server is back up.
func saysRestarted(text string) bool {
	const fillers = "and but then now later since again has is was came"
	words := slices.DeleteFunc(tokens(text), func(w string) bool { return inList(w, fillers) })
	return len(words) > 0 && allInList(words, "restarted restarts rebooted recovered back up online running")
}

// hasServerNumber reports whether the label contains a valid server number, as in "S2".
func (f *serverFacts) hasServerNumber() bool {
	return f.kind == numbered && f.number >= 1 && f.number <= raft.MaxServers
}
