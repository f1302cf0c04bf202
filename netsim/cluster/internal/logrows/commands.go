package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/words"
)

// People often write an entry's command after its term, as in "S1: 1(x=2) 1(y=3)". The logs keep only the terms, but we
// still compare the commands, because different commands with the same index and term violate Log Matching.

// assignmentOrCall matches the start of "x=2" and "put(x,2)".
var assignmentOrCall = regexp.MustCompile(`^(\pL[\pN_]* *(=|←|<-|:=)|[\pL_]+\()`)

// checkCommands rejects a command that could be a remark, as in "1 2(lost)" and "1 (slow)". An assignment or a call is
// always a command. Other text is one if every entry of the row has some, unless it begins with a keyword.
func checkCommands(entries []entry) error {
	lacksCommand := slices.ContainsFunc(entries, func(e entry) bool { return e.command == "" })
	for _, e := range entries {
		if e.command == "" || assignmentOrCall.MatchString(e.command) {
			continue
		}
		isAssignment := !e.isDetached && strings.ContainsAny(e.command, "=←")
		mayBeRemark := (lacksCommand && !isAssignment) || (e.isDetached && len(entries) == 1)
		if mayBeRemark || beginsWithKeyword(e.command) {
			return notation.TwoReadings("("+e.command+")",
				"a command or a remark: write a command like `1(x=2)`, a keyword in the label, and a remark after a #")
		}
	}
	return nil
}

func beginsWithKeyword(command string) bool {
	parts := letterRuns(command)
	return len(parts) > 0 && oneOf(parts[0], downWords+" "+roleWords+" term currentterm committed uncommitted commit commitindex")
}

// commandPiece matches a quoted string, a word, an arrow or any other character in a command.
var commandPiece = regexp.MustCompile(`"[^"]*"|“[^”]*”|[\pL\pM\pN_]+|<-|:=|\S`)

// normalizeCommand makes different spellings of a command compare equal, such as "x <- 1" and "x=1".
func normalizeCommand(command string) string {
	pieces := commandPiece.FindAllString(command, -1)
	for i, piece := range pieces {
		if oneOf(piece, "← <- :=") {
			pieces[i] = "="
		}
	}
	return strings.Join(pieces, " ")
}

// CompareCommands describes the first two entries that have the same index and term, but different commands. It returns
// "" if there are none.
func CompareCommands(rows []Row, labels words.Labels) string {
	for k, b := range rows {
		for _, a := range rows[:k] {
			for i := range min(len(a.Log), len(b.Log)) {
				first, second := a.Commands[i], b.Commands[i]
				areComparable := a.Log[i] == b.Log[i] && first != "" && second != ""
				if areComparable && first != second && normalizeCommand(first) != normalizeCommand(second) {
					return fmt.Sprintf("At index %d, in term %d, %s has %.30q and %s has %.30q. "+
						"A leader creates at most one entry for each index in its term (Log Matching, §5.3).",
						i+1, a.Log[i], labels.Name(a.ID), first, labels.Name(b.ID), second)
				}
			}
		}
	}
	return ""
}
