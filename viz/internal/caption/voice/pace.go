package voice

import (
	"cmp"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/known"
)

// The rates of Auto, as virtual time per real time.
const (
	idleRate     = 1.0 / 25 // slow enough that heartbeats do not flicker
	startRate    = 1.0 / 14 // the first sentence stays for more than 2 s
	timerRate    = 1.0 / 8  // the cluster waits for a timer
	repeatedRate = 1.0 / 25 // the messages are no longer new to the user
	highestRate  = 1.0 / 2  // on the way to a distant step of a scenario
)

// The speeds at which Auto shows messages, in hops per real second. A hop is the typical latency.
const (
	operationHops = 0.95 // slow enough to read the letter in a message
	retryHops     = 1.4  // the user has seen these letters before
	ownHops       = 1.8  // the six hops of an operation with a redirect take less than 4 s
	electionHops  = 1.9
	resumingHops  = 0.75 // the speed from which Auto accelerates
	holdingHops   = 0.15 // while a major fact waits for the reader, the picture must not run ahead
)

// followTime is the real time after the last major fact for which Auto follows messages and hurries
// through timers. Later activity is a repetition, such as a workload or an endless retry.
const followTime = 12 * time.Second

// pace is the state of the speed Auto.
type pace struct {
	rate      float64       // of the last tick
	sinceNews time.Duration // real time since the last major fact
}

// Pace returns the virtual time that Auto plays in a short real time. step and note are the virtual
// times until the next scheduled action and the next note of a recording, or 0.
func (v *Voice) Pace(in *Instant, real, step, note time.Duration) time.Duration {
	p := &v.pace
	p.sinceNews += real
	if v.shown.rank >= major && v.shownFor == 0 {
		p.sinceNews = 0
	}
	hop, hops := in.traffic()
	untilNext := min(cmp.Or(step, note), cmp.Or(note, step))
	rate := min(v.activityRate(in, hop, hops, untilNext), v.readingRate(in, hop, step))
	// It brakes at once, and accelerates by a factor of about 20 in a second.
	if p.rate > 0 {
		rate = min(rate, max(p.rate, hop.Seconds()*resumingHops)*(1+3*real.Seconds()))
	}
	p.rate = rate
	return max(time.Duration(rate*float64(real)), 1)
}

// activityRate returns the rate that suits the activity of the cluster. hop and hops are the results of
// traffic. untilNext is the virtual time until the next scheduled event, or 0.
func (v *Voice) activityRate(in *Instant, hop time.Duration, hops float64, untilNext time.Duration) float64 {
	follows := v.pace.sinceNews < followTime
	electing := hops == electionHops
	switch {
	case follows && in.Stats.Messages == 0 && known.Internals(in.View):
		return startRate
	case follows && electing && v.told[splitVoteTopic]:
		return timerRate
	case follows && hops > 0 && (electing || !in.HasWorkload()):
		return min(hop.Seconds()*hops, timerRate)
	case hops > 0:
		return repeatedRate
	case follows && in.awaitsTimer():
		return timerRate
	}
	return min(max(idleRate, untilNext.Seconds()/3), highestRate)
}

// readingRate returns the highest rate at which the user can read the facts before they become false.
func (v *Voice) readingRate(in *Instant, hop, step time.Duration) float64 {
	rate, holding := highestRate, hop.Seconds()*holdingHops
	if in.Hidden {
		holding = hop.Seconds() * resumingHops
	}
	unread, majorQueued := v.unread > 0, v.hasMajorNews()
	if majorQueued {
		rate = holding
	}
	// An election is over within two hops. It must not begin or end before the user has read its reason.
	// The user's operation is no such reason, and must not wait for the last votes of a won election.
	worthReading := v.shown.rank >= major && in.ownClient() == nil || in.Stats.Messages == 0
	waitBefore := func(left time.Duration, inSight bool) {
		if inSight {
			rate = min(rate, max(left.Seconds()/v.unread.Seconds(), holding/4))
		}
	}
	if unread && worthReading && !in.Hidden {
		waitBefore(in.untilElectionNews())
		// If the wait came after such an event, the picture would show it under the sentence of the one before.
		waitBefore(v.untilRepairNews(in))
	}
	// The check of its quorum deposes an old leader. The user must see both leaders before that.
	majorPending := majorQueued || v.shown.rank == major && unread
	if old := in.OldLeader(); old != nil && diagnosis.ChecksQuorum(in.View, old) && majorPending {
		rate = min(rate, old.CheckQuorum.Left.Seconds()/2)
	}
	// The next step of a scenario would end the sentence about the last one.
	actionPending := v.shown.topic == actionTopic && unread || v.isQueued(actionTopic)
	if step > 0 && actionPending {
		rate = min(rate, step.Seconds()/2)
	}
	return rate
}

// untilElectionNews returns the least virtual time until a running election ends, or else until the
// next one begins. ok is false if no election with a chance is in sight.
func (in *Instant) untilElectionNews() (left time.Duration, ok bool) {
	lower := func(d time.Duration) {
		if !ok || d < left {
			left, ok = d, true
		}
	}
	for i := range in.InFlight {
		m := &in.InFlight[i]
		var hopsAfter time.Duration // until a vote arrives
		switch m.Payload.(type) {
		case *raft.RequestVoteReply:
		case *raft.RequestVote:
			hopsAfter = 1
		case *raft.PreVoteReply:
			hopsAfter = 2
		case *raft.PreVote:
			hopsAfter = 3
		default:
			continue
		}
		if in.hopsFor(m) > 0 {
			lower(m.Due.Sub(in.Now) + hopsAfter*in.Network.Latency.Min)
		}
	}
	if ok {
		return left, true
	}
	for i := range in.Servers {
		if s := &in.Servers[i]; in.awaitsElection(s) {
			lower(s.Election.Left)
		}
	}
	return left, ok
}

// traffic returns the typical latency, and the hops per second for the messages in flight. The
// latter is 0 if no message is worth following.
func (in *Instant) traffic() (hop time.Duration, hops float64) {
	hop = (in.Network.Latency.Min + in.Network.Latency.Max) / 2
	for i := range in.InFlight {
		if h := in.hopsFor(&in.InFlight[i]); h > 0 && (hops == 0 || h < hops) {
			hops = h
		}
	}
	switch {
	case hops != operationHops:
	case in.ownClient() != nil:
		hops = ownHops
	case in.HasBusyClient() && !slices.ContainsFunc(in.Clients, in.hasJustBegun):
		hops = retryHops
	}
	const shortest = 2 * time.Millisecond // slower than this, a recording would hardly move
	return max(hop, shortest), hops
}

// hopsFor returns the hops per second for a message, or 0 for a heartbeat or a repetition.
func (in *Instant) hopsFor(m *cluster.MessageView) float64 {
	from, to := in.Server(m.From.Server), in.Server(m.To.Server)
	arrives := func() bool { return (to == nil || facts.IsRunning(to)) && !in.IsCut(m.From, m.To) }
	follow := false
	switch p := m.Payload.(type) {
	case *kv.Request:
		follow = p.Try <= 1 || facts.Leads(to) && to.Quorum && arrives()
	case *kv.Reply:
		c := in.Client(p.Client)
		follow = p.Status == kv.OK || c != nil && c.Try == 1
	case *raft.AppendEntries:
		if len(p.Entries) > 0 && p.Entries[len(p.Entries)-1].Kind == raft.EntryNoOp && arrives() {
			return electionHops
		}
		follow = len(p.Entries) > 0 && arrives()
	case *raft.AppendEntriesReply:
		follow = facts.Leads(to) && to.Quorum && firstUncommittedCommand(to) != nil
	case *raft.InstallSnapshot:
		follow = arrives()
	case *raft.PreVote, *raft.RequestVote, *raft.TimeoutNow:
		if from != nil && from.Quorum {
			return electionHops
		}
	case *raft.PreVoteReply, *raft.RequestVoteReply:
		if to != nil && to.Quorum && !facts.Leads(to) {
			return electionHops
		}
	}
	if follow {
		return operationHops
	}
	return 0
}

// awaitsTimer reports whether a timer is about to change the cluster.
func (in *Instant) awaitsTimer() bool {
	l := in.Leader()
	if l == nil || !l.Quorum || in.hasWaitingClient(l) {
		return true
	}
	old := in.OldLeader()
	return old != nil && (diagnosis.ChecksQuorum(in.View, old) || in.Connected(l, old))
}
