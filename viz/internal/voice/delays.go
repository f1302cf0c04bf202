package voice

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file estimates the time that a vote or a commit needs.

// delay is the typical duration of an exchange of messages, by its causes.
type delay struct {
	latency time.Duration
	disks   time.Duration
	queues  time.Duration // on links with a limited bandwidth
}

// endless is the delay of a reply that never comes. Other delays can be added without an overflow.
var endless = delay{disks: math.MaxInt64 / 4}

func (d delay) plus(other delay) delay {
	return delay{d.latency + other.latency, d.disks + other.disks, d.queues + other.queues}
}

// steady returns the part that follows from the settings. A sentence names only this one, because the
// queues change with each message.
func (d delay) steady() time.Duration { return d.latency + d.disks }

func (d delay) total() time.Duration { return d.steady() + d.queues }

// remedy returns the step against the larger steady part.
func (d delay) remedy() Step {
	if d.disks > d.latency {
		return SpeedUpDisks
	}
	return RepairNetwork
}

// needsDisks reports whether the disks have a share that is worth a mention.
func (d delay) needsDisks() bool { return d.disks > d.latency/10 }

// link returns the speed of a directed link.
func (in *Instant) link(from, to script.Endpoint) cluster.LinkView {
	i, found := slices.BinarySearchFunc(in.Network.Links, from, func(l cluster.LinkView, from script.Endpoint) int {
		return cmp.Or(compareEndpoints(l.From, from), compareEndpoints(l.To, to))
	})
	if !found {
		return cluster.LinkView{From: from, To: to, Latency: in.Network.Latency}
	}
	return in.Network.Links[i]
}

func endpoint(s *cluster.ServerView) script.Endpoint { return script.Endpoint{Server: s.ID} }

// oneWay returns the delay of a short message.
func (in *Instant) oneWay(from, to script.Endpoint) delay {
	const shortMessage = 4 // bytes: the mean of a RequestVote and its reply
	l := in.link(from, to)
	d := delay{latency: (l.Latency.Min + l.Latency.Max) / 2}
	if mostAreReordered := in.Network.Reorder >= netsim.Always/2; mostAreReordered {
		detour := cmp.Or(in.Network.Detour, netsim.Range{Min: l.Latency.Max, Max: 4 * l.Latency.Max})
		d.latency += (detour.Min + detour.Max) / 2
	}
	if from.Client == 0 && to.Client == 0 {
		d.queues = l.Backlog + in.Network.Bandwidth.Time(shortMessage)
	}
	return d
}

func (in *Instant) roundTrip(a, b script.Endpoint) delay {
	return in.oneWay(a, b).plus(in.oneWay(b, a))
}

// majorityDelay returns the time in which a majority receives a request of a server, writes it and
// replies. own is the time for which the server waits for itself.
func (in *Instant) majorityDelay(s *cluster.ServerView, own delay) delay {
	var replies []delay
	voters := in.voters(s)
	for _, id := range voters {
		switch voter := in.Server(id); {
		case !in.connected(s, voter) || voter.DiskFull:
		case voter == s:
			replies = append(replies, own)
		default:
			replies = append(replies, in.roundTrip(endpoint(s), endpoint(voter)).plus(delay{disks: voter.DiskTime}))
		}
	}
	if !isMajority(len(replies), len(voters)) {
		return endless
	}
	// A queue can change the order of the replies, but not the time that the settings demand.
	last := raft.Quorum(len(voters)) - 1
	slices.SortStableFunc(replies, func(a, b delay) int { return cmp.Compare(a.total(), b.total()) })
	total := replies[last].total()
	slices.SortStableFunc(replies, func(a, b delay) int { return cmp.Compare(a.steady(), b.steady()) })
	d := replies[last]
	d.queues = total - d.steady()
	return d
}

// voteDelay returns the time from a server's timeout to the vote that completes its majority. The
// candidate writes its own vote before it asks.
func (in *Instant) voteDelay(s *cluster.ServerView) delay {
	return in.majorityDelay(s, delay{}).plus(delay{disks: s.DiskTime})
}

// commitDelay returns the time in which a leader commits a new entry. It writes while it sends.
func (in *Instant) commitDelay(l *cluster.ServerView) delay {
	return in.majorityDelay(l, delay{disks: l.DiskTime})
}

// shortestTimeout returns the true length of the shortest election timeout on the clock of a server.
func (in *Instant) shortestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(in.Timing.ElectionMin)
}

// longestTimeout is shortestTimeout for the longest one.
func (in *Instant) longestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(in.Timing.ElectionMax)
}

// hasLongQueue reports whether a new message of a server waits for more than a timeout on one of its links.
func (in *Instant) hasLongQueue(s *cluster.ServerView) bool {
	return slices.ContainsFunc(in.Network.Links, func(l cluster.LinkView) bool {
		return l.From.Server == s.ID && l.Backlog > in.shortestTimeout(s)
	})
}

// hasSlowDisk reports whether a write takes a server longer than any of its election timeouts.
func (in *Instant) hasSlowDisk(s *cluster.ServerView) bool { return s.DiskTime > in.longestTimeout(s) }

// hasQuickDisks reports whether a connected majority completes a new write within an election timeout
// of a server.
func (in *Instant) hasQuickDisks(s *cluster.ServerView) bool {
	return in.connectedMajority(s, func(voter *cluster.ServerView) bool {
		return !voter.DiskFull && voter.DiskTime <= in.longestTimeout(s)
	})
}

// awaitsEarlierWrites reports whether each connected majority has a disk that is full, or busy with a
// write from a time when it was slower. The last moments of such a write do not count.
func (in *Instant) awaitsEarlierWrites(s *cluster.ServerView) bool {
	return !in.connectedMajority(s, func(voter *cluster.ServerView) bool {
		return !voter.DiskFull && voter.WriteLeft <= max(voter.DiskTime, in.Timing.Heartbeat)
	})
}

// milliseconds returns a duration for a sentence, without its unit. Only a short one has a decimal.
func milliseconds(d time.Duration) string {
	if d < 10*time.Millisecond {
		return strconv.FormatFloat(float64(d/(time.Millisecond/10))/10, 'f', -1, 64)
	}
	return strconv.FormatInt(d.Milliseconds(), 10)
}
