package proof

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/rulename"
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
func (v Vote) String() string {
	if v.Granted {
		return words.Name(v.Server) + " votes yes: " + v.Reason
	}
	return words.Name(v.Server) + " votes no: " + v.Reason
}

func grant(reason, brief string) Vote { return Vote{Granted: true, Reason: reason, Brief: brief} }

func refuse(reason, brief string) Vote { return Vote{Reason: reason, Brief: brief} }

// VoteOn applies the election restriction (§5.4.1) to the last entries of two logs. off lists the disabled rules. The
// result's Server is left unset.
func VoteOn(voter, candidate Position, off []string) Vote {
	// Prefixes for the reason, used if log length breaks the tie.
	tie, briefTie := "its last entry has the same term", "same term, "
	switch {
	case slices.Contains(off, rulename.ElectionRestriction):
		return grant("the election restriction is off", "the rule is off")
	case voter.Index == 0:
		return grant("its log is empty", "empty log")
	case candidate.Index == 0:
		return refuse("it has entries, and the candidate has none", "it has entries")
	case slices.Contains(off, rulename.CompareLastTerms):
		tie, briefTie = "terms are not compared", ""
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
		return refuse(tie+", and its log is longer ("+lengths+")", briefTie+"longer")
	case voter.Index < candidate.Index:
		lengths := fmt.Sprintf("%d < %d", voter.Index, candidate.Index)
		return grant(tie+", and its log is shorter ("+lengths+")", briefTie+"shorter")
	}
	return grant(tie+", and its log has the same length", briefTie+"as long")
}
