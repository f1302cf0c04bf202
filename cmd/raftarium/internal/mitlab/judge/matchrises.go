package judge

import (
	"sort"

	"raftarium/netsim/cluster/recording/tape"
)

// matchRise is a leader raising a follower's matchIndex after that follower has accepted an AppendEntries. If matchIndex
// is unreadable, a commit by a bare majority reveals the rise instead.
type matchRise struct {
	reply   *tape.Event // the latest reply that has arrived from the follower
	request *tape.Message
	match   int
	// The leader's own term covers these indexes of its log. The range may be empty.
	firstOwnIndex, lastIndex int
}

// riseFinder reads a tape ahead of the checks, and collects its rises.
type riseFinder struct {
	cluster     *cluster
	latestReply [tape.MaxServers][tape.MaxServers]int // message numbers plus 1, by recipient and then by sender
	// received holds the highest index in any request that has reached a server, by the request's term. Unlike
	// cluster.receiversOf, it counts a request whose entries the server stores only after its reply.
	received map[serverTerm]int
	rises    []matchRise
}

func findMatchRises(events []tape.Event) []matchRise {
	f := &riseFinder{cluster: newCluster(events), received: map[serverTerm]int{}}
	for i := range events {
		switch e := &events[i]; e.Kind {
		case tape.Boot:
			f.cluster.onBoot(e)
		case tape.Send:
			f.cluster.onSend(e)
		case tape.Deliver:
			f.onDeliver(e)
		case tape.Change:
			f.onChange(e)
		}
	}
	return f.rises
}

func (f *riseFinder) onDeliver(e *tape.Event) {
	send := f.cluster.sent[e.N]
	switch m := send.Message; {
	case m.RPC == tape.RequestVote:
	case isRequest(m):
		key := serverTerm{e.Server, m.Term}
		f.received[key] = max(f.received[key], lastIndex(m))
	default:
		f.latestReply[e.Server][send.Server] = max(f.latestReply[e.Server][send.Server], e.N+1)
	}
}

func (f *riseFinder) onChange(e *tape.Event) {
	before, _ := f.cluster.onChange(e)
	after := e.State
	staysLeader := inTerm(before, after.Term) && before.Role == tape.Leader && after.Role == tape.Leader
	if !staysLeader || !hasLog(after) {
		return
	}

	for follower := range min(f.cluster.size, tape.MaxServers) {
		switch {
		case before.Match != nil && after.Match != nil:
			if after.Match[follower] > before.Match[follower] {
				f.add(e, follower, after.Match[follower])
			}
		case after.Commit > before.Commit && f.commitNeeds(e, follower):
			f.add(e, follower, after.Commit)
		}
	}
}

// commitNeeds reports whether the commit in a leader's Change has a majority only with follower's copy.
func (f *riseFinder) commitNeeds(e *tape.Event, follower int) bool {
	holders := serverSet(0).with(e.Server)
	for server := range min(f.cluster.size, tape.MaxServers) {
		if f.received[serverTerm{server, e.State.Term}] >= e.State.Commit {
			holders = holders.with(server)
		}
	}
	return f.cluster.isMajority(holders) && !f.cluster.isMajority(holders.without(follower))
}

// add records a rise in a leader's Change, if follower's latest reply accepts an AppendEntries of that leader's term.
func (f *riseFinder) add(e *tape.Event, follower, match int) {
	number := f.latestReply[e.Server][follower] - 1
	if number < 0 {
		return
	}
	reply := f.cluster.sent[number]
	request := f.cluster.requestOf(reply)
	if !reply.Message.OK || request.RPC != tape.AppendEntries || request.Term != e.State.Term {
		return
	}

	log := &f.cluster.servers[e.Server].log
	own := sort.Search(len(log.Entries), func(i int) bool { return log.Entries[i].Term >= request.Term })
	f.rises = append(f.rises, matchRise{reply: reply, request: request, match: match, firstOwnIndex: log.Base + 1 + own, lastIndex: log.Last()})
}
