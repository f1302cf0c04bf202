package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/scene"
)

// wantRows selects a thing, and checks the rows of the inspector by their labels.
func (r *rig) wantRows(thing scene.Thing, want map[string]any) {
	r.t.Helper()
	r.Apply(Select{thing})
	r.details()
	got := map[string]string{}
	for _, n := range r.tree.Nodes {
		if strings.HasPrefix(n.ID, "inspector/") {
			got[n.Label] = n.Value
		}
	}
	for label, value := range want {
		if got[label] != fmt.Sprint(value) {
			r.t.Fatalf("the inspector of %s: the row %q is %q, want \"%v\"", thing.ID(), label, got[label], value)
		}
	}
}

// figure2Fields returns the name and the fields of a message of Figure 2, or nil for another one.
func figure2Fields(m *cluster.MessageView) map[string]any {
	from := names.Endpoint(m.From)
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		return map[string]any{"type": "RequestVote", "term": q.Term, "candidateId": from, "lastLogIndex": q.LastIndex, "lastLogTerm": q.LastTerm}
	case *raft.RequestVoteReply:
		return map[string]any{"type": "RequestVote reply", "term": q.Term, "voteGranted": q.Granted}
	case *raft.AppendEntries:
		return map[string]any{
			"type": "AppendEntries", "term": q.Term, "leaderId": from, "prevLogIndex": q.PrevIndex, "prevLogTerm": q.PrevTerm, "leaderCommit": q.Commit,
		}
	case *raft.AppendEntriesReply:
		return map[string]any{"type": "AppendEntries reply", "term": q.Term, "success": q.Success}
	}
	return nil
}

func TestTheInspectorHasTheNamesOfFigure2(t *testing.T) {
	r := open(t, wide).lead()
	r.perform("fire 5 x", "200ms", "crash leader")
	seen := map[any]bool{}
	for range 60 {
		r.perform("10ms")
		if len(r.view.InFlight) == 0 {
			continue
		}
		m := &r.view.InFlight[0]
		if want := figure2Fields(m); want != nil {
			seen[want["type"]] = true
			r.wantRows(scene.Thing{Kind: scene.Message, Message: m.ID}, want)
		}
	}
	if len(seen) != 4 {
		t.Errorf("the inspected message types are %v, want RequestVote, AppendEntries and both replies", seen)
	}
	l := &r.view.Leader().Raft
	peer := l.Peers[0]
	r.wantRows(scene.ThingServer(l.ID), map[string]any{
		"currentTerm": l.Term, "votedFor": words.Name(l.ID), "commitIndex": l.Commit, "lastApplied": l.Applied,
	})
	r.inspector.Scroll(draw.Point{Y: 160})
	r.details().find("inspector/", fmt.Sprintf("matchIndex %d · nextIndex %d", peer.Match, peer.Next))
}
