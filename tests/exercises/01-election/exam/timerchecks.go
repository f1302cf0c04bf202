package exam

// These checks cover timers.

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// timerLimits checks that election timeouts are within range, and are random or differ between servers.
func timerLimits(r *lab.T) {
	timing := raft.DefaultTiming
	m := spy.Mismatch{
		Mistake: "a server set its election timer to the wrong duration",
		Had:     "no state yet",
		Got:     "Start",
		Rule:    "The election timer must run for a random time between Timing.ElectionMin and Timing.ElectionMax, so that the servers don't all time out together.",
	}
	expected := fmt.Sprintf("a time between %v and %v", timing.ElectionMin, timing.ElectionMax)

	servers := []raft.ID{1, 2, 3}
	var timers []raft.Timer
	for _, id := range servers {
		t := spy.Started(r.Code.Raft, raft.Start{ID: id, Servers: servers}).LastTimer(raft.TimerElection)
		m.Require(timing.ElectionMin <= t.Min && t.Min <= t.Max && t.Max <= timing.ElectionMax, expected, describeLimits(t))
		timers = append(timers, t)
	}
	isRandom := timers[0].Min < timers[0].Max
	m.Require(isRandom || timers[0] != timers[1], expected, "the same fixed time on several servers")
}

func describeLimits(t raft.Timer) string { return fmt.Sprintf("Min %v and Max %v", t.Min, t.Max) }

// timerAtVotes checks that granting a vote resets the timer, but refusing doesn't. It asks a candidate, because a
// follower may ignore requests right after starting.
func timerAtVotes(r *lab.T) {
	m := spy.Mismatch{Rule: "A server must restart its election timer when it grants a vote. A follower must not restart the timer when it refuses a vote, or when it only learns of a newer term."}
	p := newCandidate(r, 3)

	out := p.Deliver(2, &raft.RequestVote{Term: 2})
	m.Mistake = "a server granted its vote, but did not restart its election timer"
	m.Had = "become a candidate in term 1"
	m.Got = "a RequestVote with Term 2 from S2"
	m.Require(out.SetsTimer(raft.TimerElection), "a restart of TimerElection", "no restart")

	m.Mistake = "a follower restarted its election timer without granting a vote"
	m.Had = "voted for S2 in term 2"
	for _, message := range []raft.Message{&raft.RequestVote{Term: 2}, &raft.RequestVoteReply{Term: 3}} {
		m.Got = fmt.Sprintf("a %v with Term %d from S3", message.Kind(), message.MessageTerm())
		m.Require(!p.Deliver(3, message).SetsTimer(raft.TimerElection), "no change to the timer", "a restart of TimerElection")
	}
}

// repeatsHeartbeats checks that a leader keeps sending heartbeats and doesn't campaign against itself.
func repeatsHeartbeats(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Elect()
	m := spy.Mismatch{
		Had:  "become a candidate in term 1",
		Got:  "the votes of a majority",
		Rule: "Whenever a leader sends its heartbeats, it must set TimerHeartbeat to Timing.Heartbeat. When that timer fires, it must send them again.",
	}
	expectHeartbeatTimer(p, m)

	out := p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
	m.Mistake = "a leader did not repeat its heartbeats"
	m.Had = "won term 1"
	m.Got = "TimerFired for TimerHeartbeat"
	expectHeartbeats(out, m)
	expectHeartbeatTimer(p, m)

	if p.Runs(raft.TimerElection) { // a leader may leave it running and ignore it
		p.Step(electionTimeout)
		m.Mistake = "a leader gave up its role when its own election timer fired"
		m.Got = "TimerFired for TimerElection, which was still running"
		m.Rule = "A leader must not start an election, so it cancels its election timer when it wins."
		m.Require(p.Status().Role == raft.Leader, "a leader in term 1", roleAndTerm(p))
	}
}

func expectHeartbeatTimer(p *spy.Probe, m spy.Mismatch) {
	m.Mistake = "a leader did not set its heartbeat timer"
	m.Require(p.Runs(raft.TimerHeartbeat), "a running TimerHeartbeat", "no such timer")

	t := p.LastTimer(raft.TimerHeartbeat)
	m.Mistake = "a leader set its heartbeat timer to the wrong duration"
	isInTime := 0 < t.Min && t.Min <= t.Max && t.Max < raft.DefaultTiming.ElectionMin
	m.Require(isInTime, fmt.Sprintf("a duration of %v", raft.DefaultTiming.Heartbeat), describeLimits(t))
}

// onlyLeadersSendHeartbeats checks that a deposed leader stops sending heartbeats.
func onlyLeadersSendHeartbeats(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Elect()
	p.Deliver(3, &raft.RequestVoteReply{Term: 2})
	if !p.Runs(raft.TimerHeartbeat) {
		return
	}

	out := p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
	m := spy.Mismatch{
		Mistake: "a former leader sent heartbeats",
		Had:     "led term 1, and then become a follower in term 2",
		Got:     "TimerFired for TimerHeartbeat",
		Rule:    "A server may send heartbeats only while it is the leader. The receivers would mistake this server for the leader of term 2.",
	}
	m.Require(len(spy.Sent[*raft.AppendEntries](out, 2)) == 0, "no AppendEntries", "an AppendEntries to S2")
}
