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
)

// This file sets the speed Auto, which the user can choose in place of a fixed speed. Auto plays slowly while
// messages are worth following, hurries while the cluster only waits for a timer, and nearly stops while the user has
// yet to read an important caption. In each tick, it takes the lower of activityRate and readingRate.
//
// A rate is virtual time per real time: at 1/25, a real second plays 40 ms. A hop is the way of one message from its
// sender to its receiver. Speeds of messages are given in hops per real second, so that they look the same at any latency.
//
// Major news is a caption about an event with at least rankMajor. v.shown is the caption on the screen.

// The rates that do not depend on the latency.
const (
	idleRate     = 1.0 / 25 // slow enough that heartbeats do not flicker
	startRate    = 1.0 / 14 // before the first message, so that the first caption stays for more than 2 s
	timerRate    = 1.0 / 8  // while the cluster waits for a timer
	repeatedRate = 1.0 / 25 // for messages that are no longer new to the user
	highestRate  = 1.0 / 2  // on the way to a distant step of a scenario
)

// trafficKind classifies the messages in flight by how closely the user should follow them.
type trafficKind uint8

const (
	noTraffic        trafficKind = iota // nothing to follow: only heartbeats, or attempts that cannot succeed
	operationTraffic                    // requests, replies, entries and snapshots
	retryTraffic                        // the same, if all waiting operations began some time ago
	userTraffic                         // the same, if the user has just given one client an operation
	electionTraffic                     // votes, and the no-op of the winner
)

// hopsPerSecond has the speed at which Auto shows each kind of traffic.
var hopsPerSecond = [...]float64{
	operationTraffic: 0.95, // slow enough to read the letter in a message
	retryTraffic:     1.4,  // the user has seen these letters before
	userTraffic:      1.8,  // the six hops of an operation with a redirect take less than 4 s
	electionTraffic:  1.9,
}

const (
	// holdingHopsPerSecond is the speed while major news waits to be shown, so that the picture does not run ahead.
	holdingHopsPerSecond = 0.15
	// resumingHopsPerSecond is the speed from which Auto accelerates after it has nearly stopped.
	resumingHopsPerSecond = 0.75
	// acceleration limits the growth of the rate to a factor of e³, or about 20, in a real second.
	acceleration = 3
)

// followTime is the real time after the last major news for which Auto follows messages and hurries
// through timers. Later activity is a repetition, such as a workload or an endless retry.
const followTime = 12 * time.Second

// pace is the state of the speed Auto.
type pace struct {
	rate      float64       // of the last tick; 0 before the first
	sinceNews time.Duration // real time since the last major news began to show
}

// Pace returns the virtual time that Auto plays in a tick of a real time. untilStep and untilNote are the virtual
// times until the next scheduled action and until the next note of a recording. Each is 0 if there is none.
func (v *Voice) Pace(run *RunState, real, untilStep, untilNote time.Duration) time.Duration {
	p := &v.pace
	p.sinceNews += real
	if v.shown.rank >= rankMajor && v.shown.age == 0 { // it has appeared since the last tick
		p.sinceNews = 0
	}

	hop := run.hopTime()
	untilNext := min(cmp.Or(untilStep, untilNote), cmp.Or(untilNote, untilStep)) // the lower one that is not 0
	rate := min(v.activityRate(run, hop, untilNext), v.readingRate(run, hop, untilStep))

	// Auto brakes at once, but accelerates gradually.
	if p.rate > 0 {
		rate = min(rate, max(p.rate, hop.Seconds()*resumingHopsPerSecond)*(1+acceleration*real.Seconds()))
	}
	p.rate = rate
	return max(time.Duration(rate*float64(real)), time.Nanosecond)
}

// hopTime returns the typical latency of a message.
func (run *RunState) hopTime() time.Duration {
	const shortest = 2 * time.Millisecond // with a shorter hop, a recording would hardly move
	return max((run.Network.Latency.Min+run.Network.Latency.Max)/2, shortest)
}

// activityRate returns the rate that suits the activity of the cluster. hop is the typical latency, and untilNext
// is the virtual time until the next scheduled event, or 0.
func (v *Voice) activityRate(run *RunState, hop, untilNext time.Duration) float64 {
	hasRecentNews := v.pace.sinceNews < followTime
	traffic := run.traffic()
	electing := traffic == electionTraffic
	switch {
	// No message has been sent yet. A recording does not have that counter.
	case hasRecentNews && run.Stats.Messages == 0 && facts.CoversInternals(run.View):
		return startRate
	case hasRecentNews && electing && v.queue.told[splitVoteTopic]: // the user has seen an election fail already
		return timerRate
	// Follow the messages one by one. Under a workload they never end, so Auto then follows only elections.
	case hasRecentNews && traffic != noTraffic && (electing || !run.HasWorkload()):
		return min(hop.Seconds()*hopsPerSecond[traffic], timerRate)
	case traffic != noTraffic:
		return repeatedRate
	case hasRecentNews && run.awaitsTimer():
		return timerRate
	}

	// Nothing happens before the next scheduled event. The further away it is, the faster Auto plays.
	const approachSeconds = 3
	return min(max(idleRate, untilNext.Seconds()/approachSeconds), highestRate)
}

// readingRate returns the highest rate at which the user can read the captions before they become false. hop is the
// typical latency, and untilStep is the virtual time until the next scheduled action, or 0.
func (v *Voice) readingRate(run *RunState, hop, untilStep time.Duration) float64 {
	holdingRate := hop.Seconds() * holdingHopsPerSecond
	if run.CaptionCovered { // nobody reads the caption
		holdingRate = hop.Seconds() * resumingHopsPerSecond
	}
	rate := highestRate
	majorIsQueued := v.queue.hasMajorNews()
	if majorIsQueued {
		rate = holdingRate
	}

	// An election is over within two hops. It must not begin or end before the user has read the caption with its
	// reason, and neither must the events after a heal. A caption about the user's own operation is no such reason,
	// and that operation must not wait for the last votes of a won election.
	isReading := !v.shown.isRead()
	showsReason := v.shown.rank >= rankMajor && run.userClient() == nil
	showsIntroduction := run.Stats.Messages == 0
	if isReading && (showsReason || showsIntroduction) && !run.CaptionCovered {
		// Each limit spreads the virtual time until the event over the real time that the reader still needs.
		secondsToRead := (v.shown.readAt - v.shown.age).Seconds()
		lowestRate := holdingRate / 4 // time never stands still
		if left, ok := run.untilElectionNews(); ok {
			rate = min(rate, max(left.Seconds()/secondsToRead, lowestRate))
		}
		if left, ok := v.untilRepairNews(run); ok {
			rate = min(rate, max(left.Seconds()/secondsToRead, lowestRate))
		}
	}

	// Each of the next two limits keeps an event at least this many real seconds away.
	const marginSeconds = 2

	// Check-quorum deposes an old leader. The user must see both leaders before that.
	readsMajor := v.shown.rank == rankMajor && isReading
	if old := run.OldLeader(); old != nil && diagnosis.ChecksQuorum(run.View, old) && (majorIsQueued || readsMajor) {
		rate = min(rate, old.CheckQuorum.Left.Seconds()/marginSeconds)
	}

	// The next step of a scenario would end the caption about the last one.
	readsAction := v.shown.topic == actionTopic && isReading
	if untilStep > 0 && (readsAction || v.queue.has(actionTopic)) {
		rate = min(rate, untilStep.Seconds()/marginSeconds)
	}
	return rate
}

// untilElectionNews returns the least virtual time until a running election ends, or else until the
// next one begins. ok is false if no election with a chance is in sight.
func (run *RunState) untilElectionNews() (left time.Duration, ok bool) {
	keepShortest := func(d time.Duration) {
		if !ok || d < left {
			left, ok = d, true
		}
	}
	for i := range run.InFlight {
		m := &run.InFlight[i]
		if hops, leadsToVote := hopsToVote(m); leadsToVote && run.trafficOf(m) != noTraffic {
			keepShortest(m.Due.Sub(run.Now) + time.Duration(hops)*run.Network.Latency.Min)
		}
	}
	if ok {
		return left, true
	}

	for i := range run.Servers {
		if s := &run.Servers[i]; run.awaitsElection(s) {
			keepShortest(s.Election.Left)
		}
	}
	return left, ok
}

// hopsToVote returns the number of further messages between the arrival of m and that of a vote at its candidate.
// ok is false if m is no part of a pre-vote or an election.
func hopsToVote(m *cluster.MessageView) (hops int, ok bool) {
	switch m.Payload.(type) {
	case *raft.PreVote:
		return 3, true
	case *raft.PreVoteReply:
		return 2, true
	case *raft.RequestVote:
		return 1, true
	case *raft.RequestVoteReply:
		return 0, true
	}
	return 0, false
}

// traffic classifies all messages in flight. The kind with the lowest speed wins.
func (run *RunState) traffic() trafficKind {
	slowest := noTraffic
	for i := range run.InFlight {
		kind := run.trafficOf(&run.InFlight[i])
		if kind != noTraffic && (slowest == noTraffic || hopsPerSecond[kind] < hopsPerSecond[slowest]) {
			slowest = kind
		}
	}

	switch {
	case slowest != operationTraffic:
		return slowest
	case run.userClient() != nil:
		return userTraffic
	case run.HasBusyClient() && !slices.ContainsFunc(run.Clients, run.hasJustBegun):
		return retryTraffic
	}
	return operationTraffic
}

// trafficOf classifies one message as noTraffic, operationTraffic or electionTraffic. A server with Quorum is
// connected to a majority, so its election or its entries can succeed.
func (run *RunState) trafficOf(m *cluster.MessageView) trafficKind {
	from, to := run.Server(m.From.Server), run.Server(m.To.Server) // nil for a client
	arrives := func() bool { return (to == nil || facts.IsRunning(to)) && !run.IsCut(m.From, m.To) }
	toWorkingLeader := facts.Leads(to) && to.Quorum

	worthFollowing := false
	// Attempts that repeat without a chance are not worth following: a retry that reaches no working leader, its
	// refusal, and the election of a minority. Neither are heartbeats, nor the votes that arrive after the win.
	switch p := m.Payload.(type) {
	case *kv.Request:
		isFirstTry := p.Try <= 1
		worthFollowing = isFirstTry || (toWorkingLeader && arrives())
	case *kv.Reply:
		c := run.Client(p.Client)
		answersFirstTry := c != nil && c.Try == 1
		worthFollowing = p.Status == kv.OK || answersFirstTry
	case *raft.AppendEntries:
		worthFollowing = len(p.Entries) > 0 && arrives()
		if worthFollowing && p.Entries[len(p.Entries)-1].Kind == raft.EntryNoOp {
			return electionTraffic
		}
	case *raft.AppendEntriesReply:
		worthFollowing = toWorkingLeader && firstUncommittedCommand(to) != nil
	case *raft.InstallSnapshot:
		worthFollowing = arrives()
	case *raft.PreVote, *raft.RequestVote, *raft.TimeoutNow:
		if from != nil && from.Quorum {
			return electionTraffic
		}
	case *raft.PreVoteReply, *raft.RequestVoteReply:
		if to != nil && to.Quorum && !facts.Leads(to) {
			return electionTraffic
		}
	}
	if worthFollowing {
		return operationTraffic
	}
	return noTraffic
}

// awaitsTimer reports whether a timer is about to change the cluster: it will start an election, let a client
// retry, or depose an old leader, by check-quorum or by a heartbeat of the new one.
func (run *RunState) awaitsTimer() bool {
	leader := run.Leader()
	if leader == nil || !leader.Quorum || run.hasWaitingClient(leader) {
		return true
	}
	old := run.OldLeader()
	return old != nil && (diagnosis.ChecksQuorum(run.View, old) || run.Connected(leader, old))
}
