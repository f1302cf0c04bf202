package proof

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/raft"
)

// Vote is how a server would vote, based on its log.
type Vote struct {
	Server  raft.ID
	Granted bool
	Reason  string // such as "its log ends in a later term (4 > 2)"
	Brief   string // a shorter reason for narrow columns, such as "last term 4 > 2"
}

// String returns the vote with its reason.
func (v Vote) String() string { return v.Text(nil) }

// Text is like String, with the voter's label.
func (v Vote) Text(labels words.Labels) string {
	if v.Granted {
		return labels.Name(v.Server) + " votes yes: " + v.Reason
	}
	return labels.Name(v.Server) + " votes no: " + v.Reason
}

func grant(reason, brief string) Vote { return Vote{Granted: true, Reason: reason, Brief: brief} }

func refuse(reason, brief string) Vote { return Vote{Reason: reason, Brief: brief} }

// VoteOn applies the election restriction (§5.4.1) to the last entries of two logs. off lists the disabled rules. The
// result's Server is left unset.
func VoteOn(voter, candidate Position, off []string) Vote {
	// These surround the reason if log length breaks the tie.
	prefix, suffix := "its log ends in the same term and ", ""
	briefTie := "same term, "
	switch {
	case slices.Contains(off, rulename.ElectionRestriction):
		return grant("the election restriction is off", "the rule is off")
	case voter.Index == 0:
		return grant("its log is empty", "empty log")
	case candidate.Index == 0:
		return refuse("its log has entries, but the candidate's is empty", "it has entries")
	case slices.Contains(off, rulename.CompareLastTerms):
		prefix, suffix = "its log ", ", and the comparison of terms is off"
		briefTie = ""
	case voter.Term > candidate.Term:
		terms := fmt.Sprintf("%d > %d", voter.Term, candidate.Term)
		return refuse("its log ends in a later term ("+terms+")", "last term "+terms)
	case voter.Term < candidate.Term:
		terms := fmt.Sprintf("%d < %d", voter.Term, candidate.Term)
		return grant("its log ends in an earlier term ("+terms+")", "last term "+terms)
	}

	switch {
	case voter.Index > candidate.Index:
		lengths := fmt.Sprintf("%d > %d", voter.Index, candidate.Index)
		return refuse(prefix+"is longer ("+lengths+")"+suffix, briefTie+"longer")
	case voter.Index < candidate.Index:
		lengths := fmt.Sprintf("%d < %d", voter.Index, candidate.Index)
		return grant(prefix+"is shorter ("+lengths+")"+suffix, briefTie+"shorter")
	}
	return grant(prefix+"has the same length"+suffix, briefTie+"as long")
}
