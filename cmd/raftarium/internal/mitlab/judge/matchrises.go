package judge

import (
	"iter"
	"slices"
	"sort"

	"raftarium/netsim/cluster/recording/tape"
)

// matchRise is a leader raising a follower's matchIndex to an entry of the leader's own term, or just past one. If
// matchIndex is unreadable, a commit by a bare majority reveals the rise instead.
type matchRise struct {
	// promise is the Send of the last message that has arrived from the follower, if that accepts an AppendEntries of this
	// term or belongs to an RPC of the student's own. Otherwise it's nil.
	promise     *tape.Event
	request     *tape.Message // the accepted AppendEntries, or nil
	match, term int
	// The leader's own term covers these indexes of its log. The range may be empty.
	firstOwnIndex, lastIndex int
}

// riseFinder reads a tape ahead of the checks.
type riseFinder struct {
	cluster    *cluster
	readsMatch bool
	// latest holds the Deliver event of the last message to be sent, among those that have arrived. It's indexed by
	// recipient and then by sender.
	latest [tape.MaxServers][tape.MaxServers]*tape.Event
	// received holds the highest index in any request that has reached a server, by the request's term. Unlike
	// cluster.receiversOf, it counts a request whose entries the server stores only after its reply.
	received map[serverTerm]int
}

// matchRises yields a tape's rises in order. Without readsMatch, it treats matchIndex as unreadable.
func matchRises(events []tape.Event, readsMatch bool) iter.Seq[matchRise] {
	return func(yield func(matchRise) bool) {
		f := &riseFinder{cluster: newCluster(events), readsMatch: readsMatch, received: map[serverTerm]int{}}
		for i := range events {
			for _, rise := range f.onEvent(&events[i]) {
				if !yield(rise) {
					return
				}
			}
		}
	}
}

func (f *riseFinder) onEvent(e *tape.Event) []matchRise {
	switch e.Kind {
	case tape.Boot:
		f.cluster.onBoot(e)
	case tape.Send:
		f.cluster.onSend(e)
	case tape.Deliver:
		f.onDeliver(e)
	case tape.Change:
		return f.onChange(e)
	}
	return nil
}

func (f *riseFinder) onDeliver(e *tape.Event) {
	send := f.cluster.sent[e.N]
	m := send.Message
	if m.RPC == tape.RequestVote {
		return
	}
	if IsRequest(m) {
		key := serverTerm{e.Server, m.Term}
		f.received[key] = max(f.received[key], lastIndex(m))
	}
	if latest := &f.latest[e.Server][send.Server]; *latest == nil || e.N >= (*latest).N {
		*latest = e
	}
}

func (f *riseFinder) onChange(e *tape.Event) (rises []matchRise) {
	before, _ := f.cluster.onChange(e)
	after := e.State
	staysLeader := inTerm(before, after.Term) && before.Role == tape.Leader && after.Role == tape.Leader
	if !staysLeader || !hasLog(after) {
		return nil
	}

	for follower := range min(f.cluster.size, tape.MaxServers) {
		switch {
		case follower == e.Server:
		case f.readsMatch && before.Match != nil && after.Match != nil:
			if after.Match[follower] > before.Match[follower] {
				rises = append(rises, f.rise(e, follower, after.Match[follower]))
			}
		case after.Commit > before.Commit && f.commitNeeds(e, follower):
			rises = append(rises, f.rise(e, follower, after.Commit))
		}
	}
	return slices.DeleteFunc(rises, func(r matchRise) bool { return r.match < r.firstOwnIndex })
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

// rise describes how a leader's Change raises follower's matchIndex to match.
func (f *riseFinder) rise(e *tape.Event, follower, match int) matchRise {
	term := e.State.Term
	log := &f.cluster.servers[e.Server].log
	own := sort.Search(len(log.Entries), func(i int) bool { return log.Entries[i].Term >= term })
	r := matchRise{match: match, term: term, firstOwnIndex: log.Base + 1 + own, lastIndex: log.Last()}

	delivery := f.latest[e.Server][follower]
	if delivery == nil {
		return r
	}
	send := f.cluster.sent[delivery.N]
	switch request := f.cluster.requestOf(send); {
	case request.RPC == tape.Other:
		r.promise = send
	case send.Message.OK && request.RPC == tape.AppendEntries && request.Term == term:
		r.promise, r.request = send, request
	}
	return r
}
