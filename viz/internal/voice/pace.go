package voice

import (
	"cmp"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// The rates of Auto, as virtual time per real time. Those for messages are in hops per second.
const (
	idleRate    = 1.0 / 25 // heartbeats stay calm
	startRate   = 1.0 / 14 // the first sentence outlasts 2 s
	quietRate   = 1.0 / 8  // the cluster waits for a timer
	cruiseRate  = 1.0 / 25 // messages are no longer new
	highestRate = 1.0 / 2  // on the way to a distant step of a scenario

	letterHops = 0.95
	retryHops  = 1.4 // the user has seen these letters before
	voteHops   = 1.9
	newsHops   = 0.75 // while a major fact waits for its turn
)

// attention is the real time after the last news for which Auto follows messages and hurries
// through timers. Later activity is a repetition, such as a workload or an endless retry.
const attention = 12 * time.Second

// pace is the state of the speed Auto.
type pace struct {
	rate   float64
	lasted time.Duration // real time since the last news
}

// Pace returns the virtual time that Auto plays in a short real time. step and note are the virtual
// times until the next scheduled action and the next note of a recording, or 0.
func (v *Voice) Pace(in *Instant, real, step, note time.Duration) time.Duration {
	p := &v.pace
	if p.lasted += real; v.shown.rank >= major && v.age == 0 {
		p.lasted = 0
	}
	hop, hops := in.traffic()
	rate, fresh := idleRate, p.lasted < attention
	switch {
	case in.Stats.Messages == 0 && in.Playback == nil && fresh:
		rate = startRate
	case hops == voteHops && fresh && v.told[topicSplit]:
		rate = quietRate
	case hops > 0 && fresh && (hops == voteHops || !in.loaded()):
		rate = min(hop.Seconds()*hops, quietRate)
	case hops > 0:
		rate = cruiseRate
	case fresh && in.unsettled():
		rate = quietRate
	default:
		gap := min(cmp.Or(step, note), cmp.Or(note, step))
		rate = min(max(idleRate, gap.Seconds()/3), highestRate)
	}
	waiting := slices.ContainsFunc(v.queue, func(f fact) bool { return f.rank >= major })
	if waiting {
		rate = min(rate, hop.Seconds()*newsHops)
	}
	// The check of its quorum deposes an old leader. The user must see both leaders before that.
	if old := in.oldLeader(); old != nil && old.CheckQuorum.Running && (waiting || v.shown.rank == major && v.age < v.shown.readingTime()) {
		rate = min(rate, old.CheckQuorum.Left.Seconds()/2)
	}
	// The next step of a scenario would end the sentence about the last one.
	action := func(f fact) bool { return f.topic == topicAction }
	if step > 0 && (action(v.shown) && v.age < v.shown.readingTime() || slices.ContainsFunc(v.queue, action)) {
		rate = min(rate, step.Seconds()/2)
	}
	// It brakes at once, and accelerates by a factor of about 20 in a second.
	if p.rate > 0 {
		rate = min(rate, max(p.rate, hop.Seconds()*newsHops)*(1+3*real.Seconds()))
	}
	p.rate = rate
	return max(time.Duration(rate*float64(real)), 1)
}

// traffic returns the typical latency, and the hops per second for the messages in flight. The
// latter is 0 if no message is worth following.
func (in *Instant) traffic() (hop time.Duration, hops float64) {
	hop = (in.Network.Latency.Min + in.Network.Latency.Max) / 2
	for i := range in.InFlight {
		if h := in.interest(&in.InFlight[i]); h > 0 && (hops == 0 || h < hops) {
			hops = h
		}
	}
	young := func(c cluster.ClientView) bool { return c.Busy && in.Now.Sub(c.Since) < recent }
	if hops == letterHops && in.busy() && !slices.ContainsFunc(in.Clients, young) {
		hops = retryHops
	}
	const shortest = 2 * time.Millisecond // slower than this, a recording would hardly move
	return max(hop, shortest), hops
}

// interest returns the hops per second for a message, or 0 for a heartbeat or a repetition.
func (in *Instant) interest(m *cluster.MessageView) float64 {
	from, to := in.Server(m.From.Server), in.Server(m.To.Server)
	arrives := func() bool { return (to == nil || to.Up && !to.Paused) && !in.cut(m.From, m.To) }
	follow := false
	switch p := m.Payload.(type) {
	case *kv.Request:
		follow = p.Try <= 1 || leads(to) && to.Quorum && arrives()
	case *kv.Reply:
		c := in.Client(p.Client)
		follow = p.Status == kv.OK || c != nil && c.Try == 1
	case *raft.AppendEntries:
		if len(p.Entries) > 0 && p.Entries[len(p.Entries)-1].Kind == raft.EntryNoOp && arrives() {
			return voteHops
		}
		follow = len(p.Entries) > 0 && arrives()
	case *raft.AppendEntriesReply:
		follow = leads(to) && to.Quorum && firstCommand(to) != nil
	case *raft.InstallSnapshot:
		follow = arrives()
	case *raft.PreVote, *raft.RequestVote, *raft.TimeoutNow:
		if from != nil && from.Quorum {
			return voteHops
		}
	case *raft.PreVoteReply, *raft.RequestVoteReply:
		if to != nil && to.Quorum && !leads(to) {
			return voteHops
		}
	}
	if follow {
		return letterHops
	}
	return 0
}

// unsettled reports whether a timer is about to change the cluster.
func (in *Instant) unsettled() bool {
	l := in.Leader()
	return l == nil || !l.Quorum || in.oldLeader() != nil || in.serves(l)
}
