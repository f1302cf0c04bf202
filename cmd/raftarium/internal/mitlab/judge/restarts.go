package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// restarted compares the first state after a restart with the promises of the server. It accuses
// the server only of losing a value that was read from the same field before the crash.
func (j *judge) restarted(e *tape.Event) {
	const section = "Figure 2"
	j.restarts++
	s, st := &j.servers[e.Server], e.State
	restart := j.fact(s.boot, "", "restarts from its Persister after a crash")
	if p := s.termPromise; p != nil && st.Term >= 0 && st.Term < j.request(p).Term && s.oldState.Term >= j.request(p).Term {
		j.fail(Persistence, section, fmt.Sprintf("%s restarts in term %d, but it has already replied in term %d.", name(e), st.Term, j.request(p).Term),
			j.promiseFact(p), restart)
	}
	if p := j.votes[ballot{e.Server, st.Term}]; p != nil && st.Vote == tape.None && s.oldState.Term == st.Term && s.oldState.Vote == p.Message.To {
		// This alone is safe if the server votes only when its term rises. See grants.
		s.forgot = p
		j.warn("forgotten vote", "A server restarts without its vote. This is safe only if it never votes in a term that it already has (Figure 2).", j.promiseFact(p), restart)
	}
	s.ownCommit = nil
	logsKnown := st.Base >= 0 && s.oldLog.Base >= 0
	if logsKnown && s.log.Last() < s.oldLog.Last() {
		j.loss = new(j.fact(s.boot, "", "restarts with a log up to index %d, which reached index %d before its crash", s.log.Last(), s.oldLog.Last()))
		if c := s.appliedCommit; c != nil && s.log.Last() < c.State.Commit && c.State.Commit <= s.oldLog.Last() {
			j.failAt(c.State.Commit, Persistence, section, fmt.Sprintf("%s restarts without entry %d, but as leader it has counted its own replica to commit this entry.", name(e), c.State.Commit),
				j.fact(c, c.State.CommitSite, "commits entry %d", c.State.Commit), *j.loss)
		}
	}
	// A later leader may have replaced the entry in the last step before the crash.
	if p := s.logPromise; p != nil && st.Base >= 0 && holdsLast(&s.oldLog, j.request(p)) && !holdsLast(&s.log, j.request(p)) && !s.unsettled {
		j.failAt(last(j.request(p)), Persistence, section, fmt.Sprintf("%s restarts without entry %d, but it has acknowledged this entry to the leader.", name(e), last(j.request(p))),
			j.promiseFact(p), restart)
	}
}

func (j *judge) promiseFact(p *tape.Event) job.Line {
	if p.Message.RPC == tape.RequestVote {
		return j.voteFact(p)
	}
	return j.fact(p, p.Site, "acknowledges entry %d to %s in term %d", last(j.request(p)), job.Name(p.Message.To), j.request(p).Term)
}
