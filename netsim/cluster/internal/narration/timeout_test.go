package narration

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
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
		"a heartbeat that set the timer":          {raft.Follower, &raft.AppendEntries{Term: 2}, 1, false, silent},
		"a heartbeat that didn't reset the timer": {raft.Follower, &raft.AppendEntries{Term: 2}, 0, false, heard},
		"no timer reset, with a seeded bug":       {raft.Follower, &raft.AppendEntries{Term: 2}, 0, true, plain},
		"a deposed leader's heartbeat":            {raft.Follower, &raft.AppendEntries{Term: 1}, 0, false, silent},
		"a pre-vote reply":                        {raft.Follower, &raft.PreVoteReply{Term: 2}, 0, false, silent},
		"a leader's own timer":                    {raft.Leader, &raft.PreVoteReply{Term: 2}, 0, false, plain},
	} {
		t.Run(name, func(t *testing.T) {
			book := new(lastNote)
			timer := netsim.Event{Kind: netsim.Timer, Node: 1, Key: uint64(raft.TimerElection), Cause: c.timerSet}
			world := &oneEvent{event: timer}
			n := New(world, Run{SeededBug: c.seededBug}, book)
			n.Delivery(Server{ID: 1, Up: true, Status: &raft.Status{Role: c.role, Term: 2}}, 2, c.message)
			world.now = netsim.Time(300 * time.Millisecond)
			n.noteRole(Server{ID: 1, Up: true, Status: &raft.Status{Role: raft.Candidate, Term: 3}}, &previousState{role: c.role, term: 2})
			if !strings.HasPrefix(book.note.Text(), c.want) {
				t.Errorf("the note on S1's timeout is %q, want the prefix %q", book.note.Text(), c.want)
			}
			expect.Equal(t, fmt.Sprintf("the note %q has the reason BecauseNoLeader", book.note.Text()), book.note.Because == BecauseNoLeader, c.want == silent)
		})
	}
}
