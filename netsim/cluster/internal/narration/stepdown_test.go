package narration

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/raft"
)

// oneEvent is a world with the facts that the sentence about a step-down needs.
type oneEvent struct {
	World
	event    netsim.Event
	diskFull bool
	without  []string
	now      netsim.Time
}

func (w *oneEvent) Now() netsim.Time             { return w.now }
func (w *oneEvent) Events() netsim.EventID       { return 1 }
func (w *oneEvent) Event() *netsim.Event         { return &w.event }
func (w *oneEvent) Waited(raft.ID) time.Duration { return 300 * time.Millisecond }
func (w *oneEvent) DiskFull(raft.ID) bool        { return w.diskFull }
func (w *oneEvent) Without() []string            { return w.without }

// lastNote is a notebook that keeps one note.
type lastNote struct {
	Notebook
	note Note
}

func (b *lastNote) Write(n *Note) { b.note = *n }

func TestStepDownNoteGivesOnlyAnObservedReason(t *testing.T) {
	timer := func(key raft.TimerKey) netsim.Event {
		return netsim.Event{Kind: netsim.Timer, Node: 1, Key: uint64(key)}
	}
	message := func(m raft.Message) netsim.Event {
		return netsim.Event{Kind: netsim.Delivery, Node: 1, Peer: 2, Payload: m}
	}
	heartbeat := message(&raft.AppendEntries{Term: 1})
	refusal := message(&raft.RequestVoteReply{Term: 1})
	const noReason = "S1 steps down and is a follower in term 1"
	for name, c := range map[string]struct {
		role     raft.Role // in term 1
		event    netsim.Event
		diskFull bool
		term     raft.Term // after the event
		leader   raft.ID
		want     string
	}{
		"heartbeat from the recorded leader":     {raft.Candidate, heartbeat, false, 1, 2, "S1 steps down and follows S2, the leader of term 1"},
		"heartbeat with no leader recorded":      {raft.Candidate, heartbeat, false, 1, 0, noReason},
		"heartbeat with another leader recorded": {raft.Candidate, heartbeat, false, 1, 3, noReason},
		"a candidate's full disk":                {raft.Candidate, heartbeat, true, 1, 0, noReason},
		"a refused vote":                         {raft.Candidate, refusal, false, 1, 0, noReason},
		"a candidate's timer":                    {raft.Candidate, timer(raft.TimerQuorum), false, 1, 0, noReason},
		"a message to a leader":                  {raft.Leader, refusal, true, 1, 0, noReason},
		"a leader's election timer":              {raft.Leader, timer(raft.TimerElection), false, 1, 1, noReason},
		"a new term without message":             {raft.Leader, timer(raft.TimerElection), false, 2, 0, "S1 steps down and is a follower in term 2"},
		"a higher term":                          {raft.Leader, message(&raft.RequestVote{Term: 2}), false, 2, 0, "S1 steps down as leader of term 1: it has seen term 2"},
		"check-quorum":                           {raft.Leader, timer(raft.TimerQuorum), false, 1, 0, "S1 has not heard from a majority in the last 300 ms and steps down"},
		"check-quorum in heartbeats":             {raft.Leader, timer(raft.TimerHeartbeat), false, 1, 0, "S1 has not heard from a majority and steps down"},
		"a leader's full disk":                   {raft.Leader, timer(raft.TimerQuorum), true, 1, 0, "S1 steps down: its disk is full, and the servers that reply are not a majority"},
	} {
		t.Run(name, func(t *testing.T) {
			book := new(lastNote)
			n := New(&oneEvent{event: c.event, diskFull: c.diskFull}, Run{}, book)
			n.noteRole(Server{ID: 1, Up: true, Status: &raft.Status{Role: raft.Follower, Term: c.term, Leader: c.leader}}, &previousState{role: c.role, term: 1})
			expect.Equal(t, fmt.Sprintf("note when the %v S1 becomes a follower", c.role), book.note.Text(), c.want)
		})
	}
}
