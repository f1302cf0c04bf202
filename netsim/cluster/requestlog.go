package cluster

import (
	"slices"

	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// A machine may ignore snapshots, reads without the log, transfers and membership changes. The run then passes without
// testing them, so the verdict names each kind of request that some machine received and that no machine acted on.

// requestSet is a bitmask of the kinds of requests.
type requestSet uint8

const (
	serviceSnapshot requestSet = 1 << iota // the service has applied kv.ServerStart.LogLimit bytes
	serviceRead                            // the service got a Get that should bypass the log
	nodeSnapshot                           // raft.Compact
	nodeRead                               // raft.Read
	nodeTransfer                           // raft.TransferLeadership
	nodeChange                             // raft.ChangeMembership
)

// optionalRequests describes each kind of request for the user.
var optionalRequests = [...]struct {
	kind    requestSet
	feature raft.Feature // "" if no feature covers it
	ignored check.Ignored
}{
	{serviceSnapshot, raft.NeedsSnapshots, check.Ignored{Request: "snapshot",
		Text: `the "snapshot" setting, because the server never added a snapshot to out.Compacts after applying LogLimit bytes`}},
	{nodeSnapshot, raft.NeedsSnapshots, check.Ignored{Request: "Compact",
		Text: `the "snapshot" setting, because the Raft never saved a snapshot after a Compact event`}},
	{serviceRead, raft.NeedsReads, check.Ignored{Request: "reads",
		Text: `the "reads" setting, because the server sent every Get through the log, and never added to out.Reads`}},
	{nodeRead, raft.NeedsReads, check.Ignored{Request: "Read",
		Text: `reads without the log, because the Raft never answered a Read event`}},
	{nodeTransfer, "", check.Ignored{Request: "TransferLeadership",
		Text: `the "transfer" action, because the Raft never answered a TransferLeadership event`}},
	{nodeChange, raft.NeedsMembership, check.Ignored{Request: "ChangeMembership",
		Text: `membership changes, because the Raft never answered a ChangeMembership event`}},
}

// requestLog records which kinds of requests the machines have received and acted on. It doesn't affect the run.
type requestLog struct {
	asked, acted requestSet
	logBytes     int // the size of the committed log; counted only until a service takes a snapshot
}

func (l *requestLog) ask(kind requestSet) { l.asked |= kind }
func (l *requestLog) act(kind requestSet) { l.acted |= kind }

// countEntries counts the entries after index committed, which a service has just been the first to apply.
func (l *requestLog) countEntries(entries []raft.Entry, committed raft.Index, limit int) {
	if limit == 0 || (l.asked|l.acted)&serviceSnapshot != 0 {
		return
	}
	for i := range entries {
		if entries[i].Index > committed {
			l.logBytes += entries[i].Size()
		}
	}
	if l.logBytes >= limit {
		l.ask(serviceSnapshot)
	}
}

// noteAnswer records a node's answer. Only its handle or its outcome tells which kind of request it belongs to.
func (l *requestLog) noteAnswer(a *raft.Answer) {
	switch {
	case a.Handle == transferHandle:
		l.act(nodeTransfer)
	case a.Handle >= expireHandle: // an ordinary proposal
	case a.Handle >= changeHandle:
		l.act(nodeChange)
	case a.Outcome == raft.Done: // a proposal never gets this outcome
		l.act(nodeRead)
	}
}

// noteStep records a node's step for a request. The answer may come much later, so a message or a status that shows
// work in progress counts too.
func (l *requestLog) noteStep(kind requestSet, out *raft.Effects, st *raft.Status) {
	l.ask(kind)
	isWaiting := (kind == nodeRead && st.Reads > 0) || (kind == nodeTransfer && st.Transferee != raft.None)
	if isWaiting || len(out.Answers) > 0 || len(out.Sends) > 0 {
		l.act(kind)
	}
}

// ignored returns the ignored requests that code's author should hear about, or nil.
func (l *requestLog) ignored(code *Code) (list []check.Ignored) {
	unanswered := l.asked &^ l.acted
	if unanswered == 0 || code.Playback != nil {
		return nil
	}
	for _, r := range optionalRequests {
		isExpected := !code.Exercise || slices.Contains(code.Features, r.feature)
		if unanswered&r.kind != 0 && isExpected {
			list = append(list, r.ignored)
		}
	}
	return list
}

// actedOn returns the names of the requests that a machine has acted on.
func (l *requestLog) actedOn() (names []string) {
	for _, r := range optionalRequests {
		if l.acted&r.kind != 0 {
			names = append(names, r.ignored.Request)
		}
	}
	return names
}
