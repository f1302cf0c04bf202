package sim

import (
	"bytes"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// viewCopier makes copies of a view that neither later events nor refilling that view can change.
//
// A condition in [Cluster.Until] may take a view after every event, and an event changes little. So a copy shares each
// machine's unchanged lists with the previous copy.
type viewCopier struct {
	previous *cluster.View
	logs     map[raft.ID][]raft.Entry // append-only, because copying whole logs would take quadratic time
}

func newViewCopier() viewCopier {
	return viewCopier{previous: new(cluster.View), logs: map[raft.ID][]raft.Entry{}}
}

func (c *viewCopier) copy(original *cluster.View) *cluster.View {
	v := *original
	old := c.previous
	v.InFlight = clone(v.InFlight)
	v.Lost = clone(v.Lost)
	v.Changes = clone(v.Changes)
	v.Confirmed = clone(v.Confirmed)
	v.Leases = clone(v.Leases)
	v.Network.Cuts = cloneIfChanged(v.Network.Cuts, old.Network.Cuts)
	v.Network.Links = cloneIfChanged(v.Network.Links, old.Network.Links)

	v.Servers = clone(v.Servers)
	for i := range v.Servers {
		s := &v.Servers[i]
		before := old.Server(s.ID)
		if before == nil {
			before = new(cluster.ServerView)
		}
		s.Raft.Log = c.copyLog(s.ID, s.Raft.Log)
		detachRaft(&s.Raft, &before.Raft)
		detachService(&s.KV, &before.KV)
	}

	v.Clients = clone(v.Clients)
	for i := range v.Clients {
		var before []kv.Outstanding
		if i < len(old.Clients) {
			before = old.Clients[i].Outstanding
		}
		v.Clients[i].Outstanding = cloneIfChanged(v.Clients[i].Outstanding, before)
	}

	c.previous = &v
	return &v
}

// copyLog returns a copy of a server's log, which the machine's next step could overwrite.
func (c *viewCopier) copyLog(id raft.ID, log []raft.Entry) []raft.Entry {
	copied := c.logs[id]
	if !isPrefix(copied, log) {
		copied = nil
	}
	c.logs[id] = append(copied, log[len(copied):]...)
	return slices.Clip(c.logs[id])
}

// isPrefix reports whether log begins with old. By the Log Matching property, it's enough to compare old's last entry.
func isPrefix(old, log []raft.Entry) bool {
	last := len(old) - 1
	return last >= 0 && last < len(log) && old[last].Index == log[last].Index && old[last].Term == log[last].Term
}

// detachRaft replaces st's lists, except the log, by copies. old is an earlier copy.
func detachRaft(st, old *raft.Status) {
	st.Votes = cloneIfChanged(st.Votes, old.Votes)
	st.PreVotes = cloneIfChanged(st.PreVotes, old.PreVotes)
	st.Peers = cloneIfChanged(st.Peers, old.Peers)
	st.Without = cloneIfChanged(st.Without, old.Without)
	st.Config.Voters = cloneIfChanged(st.Config.Voters, old.Config.Voters)
	st.Config.Outgoing = cloneIfChanged(st.Config.Outgoing, old.Config.Outgoing)
	st.Config.Learners = cloneIfChanged(st.Config.Learners, old.Config.Learners)
}

// detachService replaces st's lists by copies. old is an earlier copy.
func detachService(st, old *kv.ServerStatus) {
	st.Waiting = cloneIfChanged(st.Waiting, old.Waiting)
	st.Reading = cloneIfChanged(st.Reading, old.Reading)

	if slices.EqualFunc(st.Keys, old.Keys, equalKeyValues) {
		st.Keys = old.Keys
	} else {
		st.Keys = clone(st.Keys)
	}

	if equalSessions(st.Sessions, old.Sessions) {
		st.Sessions = old.Sessions
		return
	}
	st.Sessions = clone(st.Sessions)
	for i := range st.Sessions {
		st.Sessions[i].Kept = clone(st.Sessions[i].Kept)
	}
}

func equalKeyValues(a, b kv.KeyValue) bool { return a.Key == b.Key && bytes.Equal(a.Value, b.Value) }

func equalSessions(a, b []kv.Session) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		x, y := &a[i], &b[i]
		isSameSession := x.Client == y.Client && x.ID == y.ID
		isSameState := x.Seq == y.Seq && x.Used == y.Used && x.Lowest == y.Lowest && slices.Equal(x.Kept, y.Kept)
		if !isSameSession || !isSameState {
			return false
		}
	}
	return true
}

// clone returns a copy without spare capacity, so that a caller's append can't affect another view.
func clone[T any](list []T) []T { return slices.Clip(append([]T(nil), list...)) }

// cloneIfChanged returns old, an earlier copy, if it still equals list. Otherwise it returns a new copy.
func cloneIfChanged[T comparable](list, old []T) []T {
	if slices.Equal(list, old) {
		return old
	}
	return clone(list)
}
