package core_test

import (
	"fmt"
	"testing"

	"raftarium/raft"
)

// switches has a situation for each rule, with the expected results with and without the
// rule.
var switches = []struct {
	rule          string
	with, without string
	see           func(t *testing.T, off []string) string
}{
	{"election-restriction", "refused", "granted", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1)
		b.give(n, 3, &raft.RequestVote{Term: 2})
		return answer(n)
	}},
	{"compare-last-terms", "refused", "granted", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 2)
		b.give(n, 3, &raft.RequestVote{Term: 3, LastIndex: 9, LastTerm: 1})
		return answer(n)
	}},
	{"one-vote-per-term", "refused", "granted", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := b.nodes[0]
		b.give(n, 2, &raft.RequestVote{Term: 1})
		b.give(n, 3, &raft.RequestVote{Term: 1})
		return answer(n)
	}},
	{"keep-vote-within-term", "refused", "granted", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := b.nodes[0]
		b.give(n, 2, &raft.RequestVote{Term: 1})
		b.give(n, 2, &raft.AppendEntries{Term: 1})
		b.give(n, 3, &raft.RequestVote{Term: 1})
		return answer(n)
	}},
	{"votes-count-for-their-term", "candidate", "leader", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		makeCandidate(b)
		n := makeCandidate(b)
		b.give(n, 2, &raft.RequestVoteReply{Term: 1, Granted: true})
		return n.st.Role.String()
	}},
	{"majority-to-win", "candidate", "leader", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 5, off...)
		n := makeCandidate(b)
		b.give(n, 2, &raft.RequestVoteReply{Term: 1, Granted: true})
		return n.st.Role.String()
	}},
	{"step-down-on-higher-term", "follower in term 9", "leader in term 9", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := makeLeader(b)
		b.give(n, 3, &raft.RequestVoteReply{Term: 9})
		return fmt.Sprintf("%v in term %d", n.st.Role, n.st.Term)
	}},
	{"retry-election", "term 2", "term 1", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		makeCandidate(b)
		return fmt.Sprintf("term %d", makeCandidate(b).st.Term)
	}},
	{"reset-timer-only-on-grant", "timer runs on", "timer restarted", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1)
		b.give(n, 3, &raft.RequestVote{Term: 2})
		return electionTimer(n)
	}},
	{"stale-appends-keep-timer", "timer runs on", "timer restarted", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 2)
		b.give(n, 3, &raft.AppendEntries{Term: 1})
		return electionTimer(n)
	}},
	{"refuse-stale-appends", "refused, 1 entry", "accepted, 2 entries", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 2)
		b.give(n, 3, &raft.AppendEntries{Term: 1, Entries: entries(1, 1, 1)})
		if len(n.st.Log) == 1 {
			return answer(n) + ", 1 entry"
		}
		return fmt.Sprintf("%s, %d entries", answer(n), len(n.st.Log))
	}},
	{"append-consistency-check", "refused", "accepted", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1)
		b.give(n, 3, &raft.AppendEntries{Term: 3, PrevIndex: 1, PrevTerm: 2, Entries: entries(2, 3)})
		return answer(n)
	}},
	{"truncate-on-conflict", "term 2 at index 2", "term 1 at index 2", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1)
		b.give(n, 3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: entries(2, 2)})
		return fmt.Sprintf("term %d at index 2", n.st.Log[1].Term)
	}},
	{"truncate-only-on-conflict", "2 entries", "1 entries", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1)
		b.give(n, 2, &raft.AppendEntries{Term: 1, Entries: entries(1, 1)})
		return fmt.Sprintf("%d entries", len(n.st.Log))
	}},
	{"ignore-stale-replies", "match index 0", "match index 2", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := makeLeader(b)
		b.propose(n, 1)
		b.give(n, 3, &raft.RequestVoteReply{Term: 2})
		makeLeader(b)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
		return fmt.Sprintf("match index %d", n.st.Peers[0].Match)
	}},
	{"match-only-what-was-sent", "match index 1", "match index 4", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := makeLeader(b)
		b.propose(n, 3)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
		return fmt.Sprintf("match index %d", n.st.Peers[0].Match)
	}},
	{"next-above-match", "next index 5", "next index 3", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := makeLeader(b)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
		b.propose(n, 3)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 4})
		b.propose(n, 3)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Index: 5, ConflictIndex: 3})
		return fmt.Sprintf("next index %d", n.st.Peers[0].Next)
	}},
	{"fast-backup", "next index 1", "next index 4", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1, 1, 1)
		makeLeader(b)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Index: 4, ConflictIndex: 1})
		return fmt.Sprintf("next index %d", n.st.Peers[0].Next)
	}},
	{"batching", "2 messages", "16 messages", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := makeLeader(b)
		for id := raft.ID(2); id <= 3; id++ {
			b.give(n, id, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
		}
		b.propose(n, 64)
		return fmt.Sprintf("%d messages", len(n.out.Sends))
	}},
	{"gather-small-appends", "2 messages", "10 messages", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := b.elect(1)
		for range 5 {
			b.propose(n, 1)
		}
		return fmt.Sprintf("%d messages", len(b.net))
	}},
	{"majority-to-commit", "commit index 0", "commit index 1", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 5, off...)
		n := makeLeader(b)
		b.flush(n)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
		return fmt.Sprintf("commit index %d", n.st.Commit)
	}},
	{"current-term-commit", "commit index 0", "commit index 1", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1)
		makeLeader(b)
		b.flush(n)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Success: true, Index: 1})
		return fmt.Sprintf("commit index %d", n.st.Commit)
	}},
	{"leader-noop", "1 entries", "0 entries", func(t *testing.T, off []string) string {
		return fmt.Sprintf("%d entries", len(makeLeader(newPlainBench(t, 3, off...)).st.Log))
	}},
	{"leader-counts-own-disk", "commit index 0", "commit index 1", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := makeLeader(b)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
		return fmt.Sprintf("commit index %d", n.st.Commit)
	}},
	{"commit-up-to-last-new-entry", "commit index 1", "commit index 3", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1, 1)
		b.give(n, 3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Commit: 3})
		return fmt.Sprintf("commit index %d", n.st.Commit)
	}},
	{"persistent-term", "term 5", "term 0", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := b.nodes[0]
		b.give(n, 2, &raft.AppendEntries{Term: 5})
		b.flush(n)
		b.crash(n, 0)
		b.start(n)
		return fmt.Sprintf("term %d", n.st.Term)
	}},
	{"persistent-vote", "voted for s2", "voted for nobody", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := b.nodes[0]
		b.give(n, 2, &raft.RequestVote{Term: 1})
		b.flush(n)
		b.crash(n, 0)
		b.start(n)
		return fmt.Sprintf("voted for %v", n.st.Vote)
	}},
	{"persistent-log", "2 entries", "0 entries", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1)
		b.crash(n, 0)
		b.start(n)
		return fmt.Sprintf("%d entries", len(n.st.Log))
	}},
	{"save-before-send", "the reply waits for Save 1", "the reply waits for Save 0", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n := b.nodes[0]
		b.give(n, 2, &raft.AppendEntries{Term: 1, Entries: entries(1, 1)})
		return fmt.Sprintf("the reply waits for Save %d", b.firstSend(n).After)
	}},
	{"pre-vote", "follower in term 0", "candidate in term 1", func(t *testing.T, off []string) string {
		n := makeCandidate(newBench(t, 3, off...))
		return fmt.Sprintf("%v in term %d", n.st.Role, n.st.Term)
	}},
	{"leader-stickiness", "silent", "granted", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.nodes[0]
		b.give(n, 2, &raft.AppendEntries{Term: 1})
		b.give(n, 3, &raft.RequestVote{Term: 2})
		return answer(n)
	}},
	{"abstain-after-restart", "silent", "granted", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.nodes[0]
		n.state.Term = 1
		b.start(n)
		b.give(n, 3, &raft.RequestVote{Term: 2})
		return answer(n)
	}},
	{"check-quorum", "follower", "leader", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.fire(n, raft.TimerQuorum)
		b.fire(n, raft.TimerQuorum)
		return n.st.Role.String()
	}},
	{"reply-while-writing", "leader", "follower", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.hang(2, 3)
		b.propose(n, 1)
		b.intervals(n, 3)
		return n.st.Role.String()
	}},
	{"yield-when-stalled", "silent", "sends heartbeats", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.hang(2, 3)
		b.propose(n, 1)
		b.intervals(n, 10)
		return heartbeats(n)
	}},
	{"no-proposals-in-transfer", "busy", "accepted", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.step(n, &raft.TransferLeadership{Handle: 100, To: 2})
		return b.answers[b.propose(n, 1)[0]][0].Outcome.String()
	}},
	{"transfer-after-catch-up", "0 TimeoutNow messages", "1 TimeoutNow messages", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.propose(n, 1)
		b.step(n, &raft.TransferLeadership{Handle: 100, To: 2})
		return fmt.Sprintf("%d TimeoutNow messages", len(sends[*raft.TimeoutNow](n)))
	}},
	{"give-up-transfer", "accepted", "busy", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.step(n, &raft.TransferLeadership{Handle: 100, To: 2})
		b.fire(n, raft.TimerTransfer)
		return b.answers[b.propose(n, 1)[0]][0].Outcome.String()
	}},
	{"confirm-before-read", "0 answers", "1 answers", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		return fmt.Sprintf("%d answers", len(b.answers[b.read(b.elect(1), false)]))
	}},
	{"read-from-own-term", "read index 2", "read index 0", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1)
		makeLeader(b)
		h := b.read(n, false)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Index: 2, Round: 1})
		if len(b.answers[h]) == 0 {
			return "the read waits"
		}
		return fmt.Sprintf("read index %d", b.answers[h][0].Index)
	}},
	{"lease-from-sending", "the reply starts 0 timers", "the reply starts 1 timers", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.read(n, true)
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1, Round: 1})
		return fmt.Sprintf("the reply starts %d timers", len(n.out.Timers))
	}},
	{"lease-shorter-than-timeout", "135ms", "300ms", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.read(n, true)
		for _, t := range n.out.Timers {
			if t.Key == raft.TimerLeaseA {
				return t.Max.String()
			}
		}
		return "no lease timer"
	}},
	{"refusal-omits-round", "the read waits", "the read is answered", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		n, follower := b.elect(1), b.nodes[1]
		b.fire(n, raft.TimerHeartbeat)
		old := sends[*raft.AppendEntries](n)[0].Msg
		b.settle()
		b.elect(3)
		b.elect(1)
		read := b.read(n, false)
		b.give(follower, 1, old)
		b.give(n, 2, follower.out.Sends[0].Msg)
		if len(b.answers[read]) == 0 {
			return "the read waits"
		}
		return "the read is answered"
	}},
	{"transfer-ends-lease", "lease false", "lease true", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.read(n, true)
		b.settle()
		b.transfer(n, 2)
		return fmt.Sprintf("lease %v", n.st.Lease)
	}},
	{"bound-batches", "2 entries", "4 entries", func(t *testing.T, off []string) string {
		b := newLimitedBench(t, raft.Limits{Batch: 5}, off...)
		n := b.elect(1)
		b.propose(n, 4) // two bytes each
		return fmt.Sprintf("%d entries", len(sends[*raft.AppendEntries](n)[0].Msg.(*raft.AppendEntries).Entries))
	}},
	{"bound-uncommitted", "busy", "accepted", func(t *testing.T, off []string) string {
		b := newLimitedBench(t, raft.Limits{Uncommitted: 4}, off...)
		n := b.elect(1)
		return b.answers[b.propose(n, 3)[2]][0].Outcome.String()
	}},
	{"send-snapshot", "s3 applied 4", "s3 applied 0", func(t *testing.T, off []string) string {
		return fmt.Sprintf("s3 applied %d", farBehind(t, off...).nodes[2].applied)
	}},
	{"repeat-only-lost-chunks", "a heartbeat resends 0 chunks", "a heartbeat resends 1 chunks", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.crash(b.nodes[2], 0)
		b.silence(n)
		b.propose(n, 100)
		b.settle()
		b.propose(n, 1)
		b.settle()
		b.compact(n, n.applied)
		b.propose(n, 1) // it starts the transfer
		b.fire(n, raft.TimerHeartbeat)
		return fmt.Sprintf("a heartbeat resends %d chunks", len(sends[*raft.InstallSnapshot](n)))
	}},
	{"chunks-in-order", "14 of 16 bytes assembled", "a repeated chunk ends the transfer", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		b.fakeSnapshots = true
		n := b.nodes[0]
		for _, offset := range []uint64{0, 7, 7} {
			b.give(n, 2, &raft.InstallSnapshot{Term: 1, LastIndex: 5, LastTerm: 1, Size: 16, Offset: offset, Data: []byte("1234567")})
		}
		if n.st.Incoming.Index == 0 {
			return "a repeated chunk ends the transfer"
		}
		return fmt.Sprintf("%d of 16 bytes assembled", n.st.Have)
	}},
	{"refuse-older-snapshot", "commit index 3", "commit index 1", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1, 1)
		b.allowViolations = off != nil
		b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 3, PrevTerm: 1, Commit: 3})
		b.give(n, 2, &raft.InstallSnapshot{Term: 1, LastIndex: 1, LastTerm: 1})
		return fmt.Sprintf("commit index %d", n.st.Commit)
	}},
	{"snapshot-keeps-later-entries", "last index 3", "last index 2", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1, 1)
		b.fakeSnapshots = true
		b.give(n, 2, &raft.InstallSnapshot{Term: 1, LastIndex: 2, LastTerm: 1})
		return fmt.Sprintf("last index %d", n.last())
	}},
	{"compacted-prefix-matches", "last index 3", "last index 2", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1, 1, 1)
		b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 3, PrevTerm: 1, Commit: 3})
		b.compact(n, 2)
		b.give(n, 2, &raft.AppendEntries{Term: 1, Entries: entries(1, 1)}) // late
		return fmt.Sprintf("last index %d", n.last())
	}},
	{"snapshot-with-state", "1 save", "2 saves", func(t *testing.T, off []string) string {
		b, n := followerWithLog(t, 3, off, 1)
		b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1, Commit: 1})
		b.compact(n, 1)
		if len(n.out.Saves) == 1 {
			return "1 save"
		}
		return fmt.Sprintf("%d saves", len(n.out.Saves))
	}},
	{"adopt-at-once", "configuration of index 2", "configuration of index 0", func(t *testing.T, off []string) string {
		b := newBenchWith(t, 3, 1, off...)
		n := b.elect(1)
		b.change(n, []raft.ID{1, 2, 3}, []raft.ID{4})
		return fmt.Sprintf("configuration of index %d", n.st.ConfigIndex)
	}},
	{"joint-consensus", "s1 s2 s3 and s1", "s1", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.change(n, []raft.ID{1}, nil)
		return n.st.Config.String()
	}},
	{"both-majorities", "commit index 1", "commit index 2", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.change(n, []raft.ID{1}, nil)
		b.written(n)
		return fmt.Sprintf("commit index %d", n.st.Commit)
	}},
	{"leave-joint-consensus", "s1", "s1 s2 s3 and s1", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.change(n, []raft.ID{1}, nil)
		b.settle()
		return n.st.Config.String()
	}},
	{"one-change-at-a-time", "busy", "accepted", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.change(n, []raft.ID{1, 2}, nil)
		return b.answers[b.change(n, []raft.ID{1}, nil)][0].Outcome.String()
	}},
	{"change-in-own-term", "busy", "accepted", func(t *testing.T, off []string) string {
		b := newPlainBench(t, 3, off...)
		return b.answers[b.change(makeLeader(b), []raft.ID{1, 2}, nil)][0].Outcome.String()
	}},
	{"learners-catch-up", "invalid", "accepted", func(t *testing.T, off []string) string {
		b := newBenchWith(t, 3, 1, off...)
		return b.answers[b.change(b.elect(1), []raft.ID{1, 2, 3, 4}, nil)][0].Outcome.String()
	}},
	{"only-voters-stand", "0 pre-vote requests", "3 pre-vote requests", func(t *testing.T, off []string) string {
		b := newBenchWith(t, 3, 1, off...)
		n := b.nodes[3]
		b.fire(n, raft.TimerElection)
		return fmt.Sprintf("%d pre-vote requests", len(preVotes(n)))
	}},
	{"removed-leader-steps-down", "follower", "leader", func(t *testing.T, off []string) string {
		b := newBench(t, 3, off...)
		n := b.elect(1)
		b.change(n, []raft.ID{2, 3}, nil)
		b.settle()
		return n.st.Role.String()
	}},
}
