package judge

import (
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// application is an Apply event with the events that led to it on its server. They're kept because the command may turn
// out to be wrong only much later.
type application struct {
	apply            *tape.Event
	commit           *tape.Event // the Change in which commitIndex reached the index, or nil
	commitsAtRestart bool        // commit is the first state after a restart
	badSuccess       *tape.Event // see acknowledgements.despiteMismatch
}

// mayBeLeadersCommit reports whether the server may have committed the entry itself, as leader.
func (app *application) mayBeLeadersCommit() bool {
	return app.commit == nil || app.commit.State.Role == tape.Leader
}

// facts explains why the server took the entry for committed.
func (app *application) facts(c *cluster) (facts []job.Line) {
	if reply := app.badSuccess; reply != nil {
		prevLogIndex := c.requestOf(reply).Index
		facts = append(facts, serverFact(reply, reply.Site, "replies with success, although the term of its entry %d isn't prevLogTerm", prevLogIndex))
	}
	if app.commit != nil {
		facts = append(facts, app.commitFact())
	}
	return facts
}

// commitFact cites the line that made commitIndex cover the entry. app.commit must not be nil.
func (app *application) commitFact() job.Line {
	state := app.commit.State
	if app.commitsAtRestart {
		return serverFact(app.commit, state.CommitSite, "restarts with commitIndex %d, before it hears from any leader", state.Commit)
	}
	return serverFact(app.commit, state.CommitSite, "has commitIndex %d", state.Commit)
}
