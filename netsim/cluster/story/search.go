package story

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// checkpointInterval is the number of events between an entrySearch's checkpoints.
const checkpointInterval = 8192

// entrySearch runs forward until an entry appears. The explanation has to start earlier, at the entry's operation, but
// that isn't known until the entry is found, so the search keeps checkpoints to rewind to.
//
// If the operation begins at event 16,000 and the entry appears at event 17,000, the checkpoints are at the start and
// at events 8,192 and 16,384. An entryWatcher then takes over from event 8,192.
type entrySearch struct {
	checkpoints []*cluster.Session // the start, plus the latest two
}

// observe hands over to an entryWatcher once the entry appears.
func (es *entrySearch) observe(t *Teller, r *netsim.Record) {
	if r.Kind == kindInitialState || r.ID%checkpointInterval == 0 {
		if len(es.checkpoints) == 3 {
			es.checkpoints = slices.Delete(es.checkpoints, 1, 2)
		}
		es.checkpoints = append(es.checkpoints, t.session.Checkpoint())
	}
	_, found := t.about.entryIn(&t.view)
	if found == nil {
		return
	}
	t.about.Term = found.Term

	c, hasOperation := clientCommand(found)
	if !hasOperation { // no need to rewind
		t.watcher = &entryWatcher{op: noOperation()}
		t.watcher.observe(t, r)
		return
	}
	start := es.checkpointBefore(Subject{Client: c.Client, Seq: c.Seq})
	t.watch(start, &entryWatcher{op: &operation{client: c.Client, seq: c.Seq}, entryExpected: true})
}

func (es *entrySearch) over() bool { return false }

// checkpointBefore returns the latest checkpoint that definitely precedes op, falling back to the first.
func (es *entrySearch) checkpointBefore(op Subject) *cluster.Session {
	for _, s := range slices.Backward(es.checkpoints[1:]) {
		if op.Before(s) {
			return s
		}
	}
	return es.checkpoints[0]
}
