package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// checkRestart compares the first state after a restart with the promises of the server. It accuses
// the server only of losing a value that was read from the same field before the crash.
func (j *judge) checkRestart(e *tape.Event) {
	const section = "Figure 2"
	j.restarts++
	s, st := &j.servers[e.Server], e.State
	restart := j.fact(s.boot, "", "restarts from its Persister after a crash")
	if p := s.lastAcceptance; p != nil && st.Term >= 0 && st.Term < j.requestOf(p).Term && s.stateBeforeCrash.Term >= j.requestOf(p).Term {
		j.fail(Persistence, section, fmt.Sprintf("%s restarts in term %d, but it has already replied in term %d.", nameOf(e), st.Term, j.requestOf(p).Term),
			j.acceptanceFact(p), restart)
	}
	if p := j.votes[serverTerm{e.Server, st.Term}]; p != nil && st.Vote == tape.None && s.stateBeforeCrash.Term == st.Term && s.stateBeforeCrash.Vote == p.Message.To {
		// This alone is safe if the server votes only when its term rises. See grants.
		s.voteLostInRestart = p
		j.warn("forgotten vote", "A server restarts without its vote. This is safe only if it never votes in a term that it already has (Figure 2).", j.acceptanceFact(p), restart)
	}
	s.commitWithOwnReplica = nil
	logsKnown := st.Base >= 0 && s.logBeforeCrash.Base >= 0
	if logsKnown && s.log.Last() < s.logBeforeCrash.Last() {
		j.lostEntries = new(j.fact(s.boot, "", "restarts with a log up to index %d, which reached index %d before its crash", s.log.Last(), s.logBeforeCrash.Last()))
		if c := s.appliedCommitWithOwnReplica; c != nil && s.log.Last() < c.State.Commit && c.State.Commit <= s.logBeforeCrash.Last() {
			j.failAt(c.State.Commit, Persistence, section, fmt.Sprintf("%s restarts without entry %d, but as leader it has counted its own replica to commit this entry.", nameOf(e), c.State.Commit),
				j.fact(c, c.State.CommitSite, "commits entry %d", c.State.Commit), *j.lostEntries)
		}
	}
	// A later leader may have replaced the entry in the last step before the crash.
	if p := s.highestAck; p != nil && st.Base >= 0 && hasLastEntry(&s.logBeforeCrash, j.requestOf(p)) && !hasLastEntry(&s.log, j.requestOf(p)) && !s.unobservedRequest {
		j.failAt(lastIndex(j.requestOf(p)), Persistence, section, fmt.Sprintf("%s restarts without entry %d, but it has acknowledged this entry to the leader.", nameOf(e), lastIndex(j.requestOf(p))),
			j.acceptanceFact(p), restart)
	}
}

func (j *judge) acceptanceFact(p *tape.Event) job.Line {
	if p.Message.RPC == tape.RequestVote {
		return j.voteFact(p)
	}
	return j.fact(p, p.Site, "acknowledges entry %d to %s in term %d", lastIndex(j.requestOf(p)), job.Name(p.Message.To), j.requestOf(p).Term)
}
