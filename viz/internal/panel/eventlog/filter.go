package eventlog

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Filter selects event log notes and Space-time events by kind, server and client. An event must match all three. The
// zero value matches everything.
type Filter struct {
	kind   int         // index into noteKinds; 0 for all kinds
	server raft.ID     // raft.None for all servers
	client kv.ClientID // 0 for all clients
}

// Client returns the client that the filter selects, or 0 for all.
func (f Filter) Client() kv.ClientID { return f.client }

func (f *Filter) passesKind(kind cluster.NoteKind) bool {
	return f.kind == 0 || slices.Contains(noteKinds[f.kind].kinds, kind)
}

func (f *Filter) passes(n *cluster.Note) bool {
	server := f.server == raft.None || n.Involves(script.Endpoint{Server: f.server})
	client := f.client == 0 || n.Involves(script.Endpoint{Client: f.client})
	return f.passesKind(n.Kind) && server && client
}

// PassesEvent reports whether a Space-time event matches the filter.
func (f Filter) PassesEvent(e *chart.Event) bool {
	touches := func(n netsim.NodeID) bool { return e.Node == n || e.Peer == n }
	// A server's node ID equals its server ID, but client IDs need converting.
	server := f.server == raft.None || touches(netsim.NodeID(f.server))
	client := f.client == 0 || touches(script.ClientNode(f.client))
	return f.passesKind(topicNotes[e.Topic]) && server && client
}

// noteKinds are the kinds of lines that a filter can select.
var noteKinds = [...]struct {
	name  string
	kinds []cluster.NoteKind
}{
	{"All", nil},
	{"Elections", []cluster.NoteKind{cluster.NoteElection, cluster.NoteLeader, cluster.NoteStepDown}},
	{"Logs", []cluster.NoteKind{cluster.NoteCommit, cluster.NoteConflict}},
	{"Operations", []cluster.NoteKind{cluster.NoteClient, cluster.NoteDuplicate}},
	{"Actions", []cluster.NoteKind{cluster.NoteAction}},
	{"Violations", []cluster.NoteKind{cluster.NoteViolation}},
}

// topicNotes maps each topic to a representative note kind, so that filters work on Space-time events, which have
// topics instead of kinds.
var topicNotes = [...]cluster.NoteKind{chart.Replication: cluster.NoteCommit, chart.Service: cluster.NoteClient, chart.Election: cluster.NoteElection}

// String returns the filter button's label.
func (f Filter) String() string {
	var parts []string
	if f.server != raft.None {
		parts = append(parts, words.Name(f.server))
	}
	if f.client != 0 {
		parts = append(parts, words.Client(f.client))
	}
	if f.kind != 0 {
		parts = append(parts, noteKinds[f.kind].name)
	}
	return cmp.Or(strings.Join(parts, " "), "Filter")
}
