package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// tally counts the voters that have voted or confirmed an entry. Outside joint consensus, old is zero.
type tally struct{ current, old part }

// part is the count within one set of voters.
type part struct{ yes, voters int }

func newTally(voters, outgoing []raft.ID, saysYes func(raft.ID) bool) tally {
	return tally{part{facts.Count(voters, saysYes), len(voters)}, part{facts.Count(outgoing, saysYes), len(outgoing)}}
}

// tallyOf counts votes under the server's own configuration.
func tallyOf(s *serverStep, votes []raft.ID) tally {
	config := &s.now.Raft.Config
	voters := config.Voters
	if len(voters) == 0 { // this Raft has no membership changes
		voters = s.view.ServerIDs()
	}
	return newTally(voters, config.Outgoing, func(id raft.ID) bool { return slices.Contains(votes, id) })
}

func (t tally) isJoint() bool { return t.old.voters > 0 }

func (t tally) isMajority() bool {
	oldAgree := !t.isJoint() || t.old.yes >= raft.Quorum(t.old.voters)
	return t.current.yes >= raft.Quorum(t.current.voters) && oldAgree
}

// majorityNoun names what isMajority asks for.
func (t tally) majorityNoun() string {
	return words.Either(t.isJoint(), "both majorities", "a majority")
}

// share returns "2 of 5 votes", or "2 of 3 old and 1 of 3 new votes".
func (t tally) share(noun string) string {
	if t.isJoint() {
		return fmt.Sprintf("%d of %d old and %d of %d new %ss", t.old.yes, t.old.voters, t.current.yes, t.current.voters, noun)
	}
	return fmt.Sprintf("%d of %d %ss", t.current.yes, t.current.voters, noun)
}

// progress is like share, but also says if that's too few.
func (t tally) progress(noun string) string {
	return t.share(noun) + words.Either(t.isMajority(), "", ", not yet a majority")
}
