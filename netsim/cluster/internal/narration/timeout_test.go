package narration

import (
	"strings"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

func TestATimeoutClaimsSilenceOnlyIfNoLeaderWasHeard(t *testing.T) {
	const silent = "S1 has not heard from a leader for 300 ms and"
	const plain = "S1 times out after 300 ms and"
	const heard = "S1 times out after 300 ms, although it has heard from a leader in that time, and"
	for name, c := range map[string]struct {
		role      raft.Role      // in term 2
		message   raft.Message   // arrives in event 1
		timerSet  netsim.EventID // the event that set the timer
		seededBug bool
		want      string
	}{
		"a heartbeat that set the timer": {raft.Follower, &raft.AppendEntries{Term: 2}, 1, false, silent},
		"a later heartbeat":              {raft.Follower, &raft.AppendEntries{Term: 2}, 0, false, heard},
		"a later heartbeat, seeded bug":  {raft.Follower, &raft.AppendEntries{Term: 2}, 0, true, plain},
		"a deposed leader's heartbeat":   {raft.Follower, &raft.AppendEntries{Term: 1}, 0, false, silent},
		"a later reply":                  {raft.Follower, &raft.PreVoteReply{Term: 2}, 0, false, silent},
		"a leader's own timer":           {raft.Leader, &raft.PreVoteReply{Term: 2}, 0, false, plain},
	} {
		book := new(lastNote)
		timer := netsim.Event{Kind: netsim.Timer, Node: 1, Key: uint64(raft.TimerElection), Cause: c.timerSet}
		world := &oneEvent{event: timer}
		n := New(world, Run{SeededBug: c.seededBug}, book)
		n.Delivery(Server{ID: 1, Up: true, Status: &raft.Status{Role: c.role, Term: 2}}, 2, c.message)
		world.now = netsim.Time(300 * time.Millisecond)
		n.noteRole(Server{ID: 1, Up: true, Status: &raft.Status{Role: raft.Candidate, Term: 3}}, &previousState{role: c.role, term: 2})
		if !strings.HasPrefix(book.note.Text(), c.want) {
			t.Errorf("%s: got the note %q, want the prefix %q", name, book.note.Text(), c.want)
		}
		if claims := book.note.Because == BecauseNoLeader; claims != (c.want == silent) {
			t.Errorf("%s: the reason is BecauseNoLeader = %t, want %t for %q", name, claims, !claims, book.note.Text())
		}
	}
}
