package spy

// This file's checks are for graded tests. Unlike the table in followers.go, they don't prescribe a response, and fail
// only if a server claims something untrue or breaks an earlier promise.

import (
	"fmt"
	"slices"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// newLeaderTerm is the term in which S3 leads the follower of an [Origin].
const newLeaderTerm = 6

// newLeaderLogs either extend [SampleLog] or diverge from it, at a term boundary or mid-term.
var newLeaderLogs = [][]raft.Term{{1, 2, 3, 3, 4, 4, 6, 6}, {1, 2, 3, 3, 5, 6}, {1, 2, 3, 5, 5, 5, 6}, {1, 2, 2, 2, 6}}

// ExpectHonestFollower gives origin's follower each request that a new leader could send first. The leader has already
// committed its whole log on the other servers.
//
// The origin must use five servers. With three, the follower and its old leader would form a majority, so no later
// leader could lack their entries.
func ExpectHonestFollower(code raft.Implementation, origin Origin, taught Lesson) {
	for _, terms := range newLeaderLogs {
		c := repairCase{origin: origin, taught: taught, terms: terms, log: Log(terms...)}
		for previous, e := range c.log {
			for _, end := range slices.Compact([]int{previous, previous + 1, len(terms)}) {
				c.play(c.entries(previous, end), end)
			}
			if taught >= Snapshots {
				c.play(Snapshot(code, newLeaderTerm, e, raft.Config{Voters: []raft.ID{1, 2, 3, 4, 5}}), previous+1)
			}
		}
	}
}

// repairCase tests a follower's first contact with a new leader.
type repairCase struct {
	origin Origin
	taught Lesson
	terms  []raft.Term  // the terms in log
	log    []raft.Entry // the leader's log
}

// entries returns an AppendEntries for the index range (previous, end].
func (c repairCase) entries(previous, end int) *raft.AppendEntries {
	request := &raft.AppendEntries{Term: newLeaderTerm, PrevIndex: raft.Index(previous), Commit: raft.Index(len(c.log))}
	request.Entries = slices.Clip(slices.Clone(c.log[previous:end]))
	if previous > 0 {
		request.PrevTerm = c.terms[previous-1]
	}
	if end == 0 {
		request.Commit = 0 // as in etcd, a follower may trust the Commit of a heartbeat with PrevIndex 0
	}
	return request
}

// play delivers a request that ends at index end, followed by a duplicate and a heartbeat while the disk is still
// writing.
func (c repairCase) play(request raft.Message, end int) {
	m := Mismatch{Had: c.origin.describe(), Got: fmt.Sprintf("%s. That leader's log has the terms %v", describe.Event(From(3, request)), c.terms)}
	p := c.origin.Begin()
	p.Situation = "with " + m.Had
	p.FinishWrites()
	p.SlowDisk = c.taught >= Saving

	c.check(p, m, func() { p.Deliver(3, request) })
	m.Got += ". Then it got the same request again"
	c.check(p, m, func() { p.Deliver(3, request) })
	m.Got += fmt.Sprintf(", and a heartbeat with PrevIndex %d", end)
	c.check(p, m, func() { p.Deliver(3, c.entries(end, end)) })
	c.check(p, m, p.FinishWrites)
	c.check(p, m, p.FireOtherTimers) // a follower may batch its replies
}

// check calls step and verifies the follower's response.
func (c repairCase) check(p *Probe, m Mismatch, step func()) {
	sends, saves := len(p.total.Sends), len(p.total.Saves)
	step()
	st := p.Status()
	memory := p.logInMemory()
	c.checkLog(memory, "in its memory", m)
	if c.taught >= Saving {
		for _, s := range p.total.Saves[saves:] {
			c.checkLog(logOnDisk(p.diskAfter(s.Seq)), "on its disk", m)
		}
	}

	shared := memory.commonPrefix(c.log)
	if committed := max(st.Commit, p.applied); committed > shared {
		m.Mistake = "a follower committed an entry that differs from the leader's"
		m.Rule = "A follower may commit an entry only if a request proves that its log matches the leader's up to that entry. Otherwise its service could apply different commands than the leader's service."
		m.Require(false, fmt.Sprintf("a commit index of at most %d", shared), fmt.Sprintf("commit index %d", committed))
	}

	for _, s := range p.total.Sends[sends:] {
		reply, ok := s.Msg.(*raft.AppendEntriesReply)
		if !ok || !reply.Success || s.To != 3 {
			continue
		}
		if reply.Index > shared {
			m.Mistake = "a follower acknowledged entries that differ from the leader's"
			if reply.Index > memory.last() {
				m.Mistake = "a follower acknowledged entries that it does not have"
			}
			m.Rule = "A follower may acknowledge an entry only if the request proves that its log matches the leader's up to that entry. Otherwise the leader counts copies that don't exist."
			m.Require(false, fmt.Sprintf("an Index of at most %d", shared), fmt.Sprintf("Success with Index %d", reply.Index))
		}
		if c.taught >= Saving && reply.Index > logOnDisk(p.diskAfter(max(s.After, p.durable))).commonPrefix(c.log) {
			m.Mistake = "a follower acknowledged entries that a crash would lose"
			m.Rule = "The leader will count this copy. So an acknowledgement must wait until all the acknowledged entries are durable, even if an earlier call to Step requested the Save."
			m.Require(false, fmt.Sprintf("a reply that waits until index %d is on the disk", reply.Index), "a reply that is sent earlier")
		}
	}
}

func (c repairCase) checkLog(log storedLog, place string, m Mismatch) {
	own := SampleLog()
	if kept := (storedLog{entries: own}).commonPrefix(c.log); log.commonPrefix(c.log) < kept {
		m.Mistake = "a follower lost entries that it had acknowledged"
		m.Rule = "These entries may be committed. So a follower may remove an entry only if that entry, or an earlier one, conflicts with the leader's log."
		m.Require(false, fmt.Sprintf("everything up to index %d still %s", kept, place), log.String())
	}
	if !log.isPrefixOf(own) && !log.isPrefixOf(c.log) {
		m.Mistake = "a follower mixed two logs that conflict"
		m.Rule = "When it finds a conflict, a follower must remove all later entries too. The consistency check assumes that if two logs share an entry, they also share all earlier ones."
		m.Require(false, "a prefix of either its old log or the leader's log "+place, log.String())
	}
}

// ExpectOneVote makes S1, one of five servers, vote for S2 or itself in term 2, and checks that it still refuses S3
// after each of the events. They must belong to term 1, or to term 2 with S2 as leader.
func ExpectOneVote(code raft.Implementation, taught Lesson, events ...raft.Event) {
	timeout := &raft.TimerFired{Key: raft.TimerElection}
	request := &raft.RequestVote{Term: 2, LastIndex: 9, LastTerm: 1}
	for _, voting := range []raft.Event{From(2, request), timeout} {
		p := FreshOfFive(code)
		p.Step(timeout) // a follower may ignore candidates right after starting
		out := p.Step(voting)
		hasVoted := out.Granted(2) || len(Sent[*raft.RequestVote](out, 2)) > 0
		if !hasVoted || p.Status().Term != 2 {
			continue // other tests catch election bugs
		}

		m := Mismatch{
			Had:  "voted in term 2",
			Rule: "A server must keep its vote until its term changes. If it votes twice, the term can get two leaders.",
		}
		for _, ev := range events {
			p.react(ev)
			m.Got = describe.Event(ev)
			if taught >= Saving {
				disk := p.Disk()
				isSafe := disk.State.Term == 2 && (disk.State.Vote != raft.None || !grantsAfterRestart(code, disk, request))
				m.Mistake = "a server would forget its vote in a crash"
				m.Require(isSafe, "a disk with its vote in term 2", fmt.Sprintf("Term %d and Vote %d", disk.State.Term, disk.State.Vote))
			}
			m.Mistake = "a server voted twice in one term"
			m.Got += ", and then a RequestVote with Term 2 from S3"
			m.Require(!p.Deliver(3, request).Granted(3), "no vote for S3", "a granted vote")
		}
	}
}

// grantsAfterRestart reports whether a server that restarts from disk votes for S3. A server may erase its vote if it
// then refuses every candidate in that term.
func grantsAfterRestart(code raft.Implementation, disk raft.Start, request *raft.RequestVote) bool {
	p := Started(code, disk)
	p.Deliver(3, request)
	p.FireOtherTimers() // a follower may ignore candidates right after starting
	p.Deliver(3, request)
	return p.Total().Granted(3)
}
