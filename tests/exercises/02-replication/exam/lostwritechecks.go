package exam

// Each of these checks uses a minimal run to show the harm that a missing rule does. If unusual code departs from the
// script, the check passes, leaving the verdict to the graded tests.

import (
	"fmt"
	"time"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// scripted returns a check whose servers start an election only when the test fires their timers.
func scripted(name, what string, play func(*lab.T), servers, clients int) lab.Test {
	return ladder.Check(name, what, play, fmt.Sprint("servers ", servers), fmt.Sprint("clients ", clients), "latency 5ms", "election 2s..3s")
}

// pause is the time allowed for each phase of a script: enough for an election and a few round trips.
const pause = 60 * time.Millisecond

// elect fires a server's election timer and reports whether it wins.
func elect(r *lab.T, id raft.ID) bool {
	if !r.Server(id).Election.Running {
		return false
	}
	r.Timeout(id)
	r.Wait(pause)
	return r.Leader() == id
}

// confirmedWrite is an entry whose success was reported to C1.
type confirmedWrite struct {
	raft.Entry
	committer raft.ID
}

// confirmWrite has C1 write through leader. It returns nil if the write doesn't complete in time.
func confirmWrite(r *lab.T, leader raft.ID) *confirmedWrite {
	r.Do("put c1 x paid via %v", leader)
	r.Wait(pause)
	entry := r.Server(leader).Raft.Entry(r.See().Clients[0].Last.Index)
	if entry == nil {
		return nil
	}
	return &confirmedWrite{Entry: *entry, committer: leader}
}

// expectSurvival has candidate, which lacks the write, run for election, and fails if voter's copy is overwritten. The
// committer must be cut off from candidate, so that its log still shows the write. how completes the phrase "S3 won
// term 2".
func (w *confirmedWrite) expectSurvival(r *lab.T, candidate, voter raft.ID, how string) {
	if !r.Server(candidate).Election.Running {
		return
	}
	r.Timeout(candidate)
	r.Always(pause, func() error {
		entry := r.Server(voter).Raft.Entry(w.Index)
		winner := &r.Server(candidate).Raft
		if winner.Role != raft.Leader || entry == nil || entry.Term == w.Term {
			return nil
		}
		err := fmt.Errorf(`a confirmed write was lost. S%d committed entry %d of term %d, and C1 heard "done". Then S%d won term %d %s, and overwrote it`,
			w.committer, w.Index, w.Term, candidate, winner.Term, how)
		remark := fmt.Sprintf("this was the committed entry of term %d", w.Term)
		return lab.AtEntry(voter, w.Index, &spy.Remarked{Err: err, Remark: remark})
	})
}

// writeSurvivesShortLog checks that a candidate that missed a confirmed write can't overwrite it.
func writeSurvivesShortLog(r *lab.T) {
	if !elect(r, 1) {
		return
	}
	r.Do("isolate s3")
	if write := confirmWrite(r, 1); write != nil {
		r.Do("mend s2 s3")
		write.expectSurvival(r, 3, 2, "without that entry")
	}
}

// writeSurvivesLongLog checks that an old leader can't overwrite a confirmed write just because its log is longer.
func writeSurvivesLongLog(r *lab.T) {
	if !elect(r, 1) {
		return
	}
	r.DoAll("isolate s1", "put c2 y a via s1", "put c3 y b via s1", "put c4 y c via s1")
	if !elect(r, 2) {
		return
	}
	if write := confirmWrite(r, 2); write != nil {
		r.Do("mend s1 s3")
		r.Wait(pause) // S1 learns of the new term, and steps down
		write.expectSurvival(r, 1, 3, "with a longer log that lacks that entry")
	}
}

// lateReplyCommitsNothing elects S1 twice, and delivers S2's first-term replies in the second term. It needs five
// servers, because with three, entries on S1 and S2 couldn't be overwritten.
func lateReplyCommitsNothing(r *lab.T) {
	if !elect(r, 1) {
		return
	}
	r.DoAll("isolate s1 s2", "cut s2 -> s1", "put c1 y a via s1", "put c2 y b via s1", "put c3 y c via s1")
	r.Wait(pause)
	r.Do("partition s2")
	if !elect(r, 3) || !elect(r, 1) {
		return
	}

	beforeWrite := r.Server(1).Raft.Last()
	r.DoAll("partition s1 s3 | s2 | s4 s5", "put c1 x paid via s1")
	r.Wait(pause)
	r.Tap.Node = func(id raft.ID, ev raft.Event, _ *raft.Effects) error {
		st := r.Tap.Status(id)
		reply := replyIn(ev)
		isLate := reply != nil && reply.Term < st.Term
		if id != 1 || !isLate || st.Commit <= beforeWrite {
			return nil
		}
		err := fmt.Errorf(`S1 committed a write that can still be lost. Only S1 and S3 have entry %d of term %d. S1 also counted S2, whose late reply from term %d says "I have everything up to index %d". But that reply was about different entries`,
			st.Commit, st.Term, reply.Term, reply.Index)
		return lab.AtEntry(id, st.Commit, &spy.Remarked{Err: err, Remark: "committed with only 2 of 5 copies"})
	}
	r.Do("resend s2 -> s1")
	r.Wait(pause)
}

// replyIn returns the AppendEntriesReply that an event delivers, or nil.
func replyIn(ev raft.Event) *raft.AppendEntriesReply {
	delivery, ok := ev.(*raft.Deliver)
	if !ok {
		return nil
	}
	reply, _ := delivery.Msg.(*raft.AppendEntriesReply)
	return reply
}
