package service

import (
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// If Raft sends on applyCh in a select, another branch may run instead. That's correct as long as Raft retries the
// message, so an unsent message never fails a run. It only explains a failure of the service.

// unsentMessages returns the Apply and Restore events that a later UnsentRemark takes back.
func unsentMessages(events []tape.Event) map[*tape.Event]bool {
	type key struct{ group, server, index int }
	offered := map[key]*tape.Event{}
	unsent := map[*tape.Event]bool{}
	group := 0
	for i := range events {
		e := &events[i]
		k := key{group, e.Server, e.N}
		switch {
		case e.Kind == tape.Apply || e.Kind == tape.Restore:
			offered[k] = e
		case e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.GroupRemark):
			group = e.N
		case e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.UnsentRemark) && offered[k] != nil:
			unsent[offered[k]] = true
		}
	}
	return unsent
}

// drop is an unsent message that Raft didn't retry before it sent a later command.
type drop struct {
	message *tape.Event
	server  *incarnation
	certain bool // false if a snapshot that the probe can't see may have replaced the message
}

// wasSentLater reports whether the service got the command after all, though out of order.
func (d drop) wasSentLater() bool { return d.server.ownApplies[d.message.N] != nil }

// holds reports whether the dropped message is the entry for one of op's attempts.
func (d drop) holds(op *operation) bool {
	return slices.ContainsFunc(op.attempts, func(t *attempt) bool { return t.start != nil && t.start.Text == d.message.Text })
}

// likeliestDrop returns the drop that best explains why ops failed on the given server, which may be nil. It prefers
// that server's drops, and then those operations' entries. Other servers count too, because their snapshots can spread
// the corruption.
func likeliestDrop(drops []drop, server *incarnation, ops []*operation) (best drop, found bool) {
	drops = slices.DeleteFunc(slices.Clone(drops), drop.wasSentLater)
	if len(drops) == 0 {
		return drop{}, false
	}
	if local := sliceutil.Filter(drops, func(d drop) bool { return d.server == server }); len(local) > 0 {
		drops = local
	}
	for _, d := range drops {
		if slices.ContainsFunc(ops, d.holds) {
			return d, true
		}
	}
	return drops[0], true
}
