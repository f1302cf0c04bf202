package judge

import "raftarium/netsim/cluster/recording/tape"

// countingHabits says when a Raft's leaders count a follower's copy of an entry from their own term. A count shows in
// matchIndex or, if that's unreadable, in a commit.
type countingHabits struct {
	seen bool // some leader has counted a copy
	// trustsFirstReply means that some leader counted a copy when all it knew of it was the reply to the request that
	// brought the entry. Such a leader doesn't wait to hear that the entry is saved.
	trustsFirstReply bool
	// holdsBack means that some leader hadn't counted an accepted request by the follower's next message or crash.
	holdsBack bool
}

// habitFinder reads a tape ahead of the checks. Its indexTerm values hold an index and the term of a leader that sent it.
type habitFinder struct {
	habits      countingHabits
	cluster     *cluster
	matchOffset int // how far matchIndex is above the last matching entry

	ledTerm  [tape.MaxServers]int // the term of a server's last AppendEntries
	received [tape.MaxServers]receivedEntries
	// topics maps a Send to the highest entry that its sender had received. A first reply leaves out its own request.
	topics map[*tape.Event]indexTerm
	// These two cover the messages that have arrived, and are indexed by recipient and then by sender.
	heard    [tape.MaxServers][tape.MaxServers]indexTerm // the highest topic
	accepted [tape.MaxServers][tape.MaxServers]indexTerm // the end of the highest accepted AppendEntries
}

// receivedEntries describes how far leaders' requests to a server have reached.
type receivedEntries struct {
	highest, previous indexTerm
	request           *tape.Message // the request that raised previous to highest
}

func findCountingHabits(events []tape.Event, matchOffset int) countingHabits {
	f := &habitFinder{cluster: newCluster(events), matchOffset: matchOffset, topics: map[*tape.Event]indexTerm{}}
	for i := range events {
		switch e := &events[i]; e.Kind {
		case tape.Boot:
			f.cluster.onBoot(e)
			f.ledTerm[e.Server] = 0
		case tape.Crash:
			for leader := range min(f.cluster.size, tape.MaxServers) {
				f.habits.holdsBack = f.habits.holdsBack || f.isHoldingBack(leader, e.Server)
			}
		case tape.Send:
			f.onSend(e)
		case tape.Deliver:
			f.onDeliver(e)
		case tape.Change:
			f.onChange(e)
		case tape.Apply:
			if state := f.cluster.servers[e.Server].state; state != nil && state.Match == nil && !hasCommit(state) {
				f.onCommit(e.Server, e.N)
			}
		}
	}
	return f.habits
}

func (f *habitFinder) onSend(e *tape.Event) {
	f.cluster.onSend(e)
	if isRequest(e.Message) && e.Message.RPC == tape.AppendEntries {
		f.ledTerm[e.Server] = e.Message.Term
	}

	received := &f.received[e.Server]
	f.topics[e] = received.highest
	if request := f.cluster.requestOf(e); request == received.request && carriesEntries(request) {
		f.topics[e] = received.previous
	}
}

func (f *habitFinder) onDeliver(e *tape.Event) {
	send := f.cluster.sent[e.N]
	m, request := send.Message, f.cluster.requestOf(send)
	end := indexTerm{lastIndex(request), request.Term}
	isFromLeader := isRequest(m) && (m.RPC == tape.AppendEntries || m.RPC == tape.InstallSnapshot)
	if received := &f.received[e.Server]; isFromLeader && received.highest.isBefore(end) {
		*received = receivedEntries{highest: end, previous: received.highest, request: m}
	}

	f.habits.holdsBack = f.habits.holdsBack || f.isHoldingBack(e.Server, send.Server)
	if heard := &f.heard[e.Server][send.Server]; heard.isBefore(f.topics[send]) {
		*heard = f.topics[send]
	}
	isAcceptance := m.OK && m.RPC == tape.AppendEntries
	if accepted := &f.accepted[e.Server][send.Server]; isAcceptance && accepted.isBefore(end) {
		*accepted = end
	}
}

// isHoldingBack reports whether a leader could have counted more of the entries that follower has accepted.
func (f *habitFinder) isHoldingBack(leader, follower int) bool {
	entry := f.accepted[leader][follower]
	if own, ok := f.ownEntry(leader, entry.index); !ok || own != entry {
		return false
	}
	state := f.cluster.servers[leader].state
	if state.Match != nil {
		return state.Match[follower]-f.matchOffset < entry.index
	}
	return state.Commit < entry.index && f.majorityReaches(&f.accepted[leader], leader, entry)
}

func (f *habitFinder) onChange(e *tape.Event) {
	f.cluster.onChange(e)
	if e.State.Match == nil {
		f.onCommit(e.Server, e.State.Commit)
	}
	for follower, match := range e.State.Match {
		if entry, ok := f.ownEntry(e.Server, match-f.matchOffset); ok && follower != e.Server {
			f.habits.seen = true
			f.habits.trustsFirstReply = f.habits.trustsFirstReply || f.heard[e.Server][follower].isBefore(entry)
		}
	}
}

func (f *habitFinder) onCommit(server, index int) {
	if entry, ok := f.ownEntry(server, index); ok {
		f.habits.seen = true
		f.habits.trustsFirstReply = f.habits.trustsFirstReply || !f.majorityReaches(&f.heard[server], server, entry)
	}
}

// ownEntry returns a server's entry at index, if it's from a term that the server has led, and no later leader has reached
// the server. That test needs neither its role nor its term, which may be unreadable.
func (f *habitFinder) ownEntry(server, index int) (own indexTerm, ok bool) {
	s := &f.cluster.servers[server]
	term := f.ledTerm[server]
	if !hasLog(s.state) || f.received[server].highest.term >= term {
		return indexTerm{}, false
	}
	entry, exists := s.log.At(index)
	return indexTerm{index, term}, exists && entry.Term == term
}

// majorityReaches reports whether a leader and the followers whose value is at least entry form a majority.
func (f *habitFinder) majorityReaches(values *[tape.MaxServers]indexTerm, leader int, entry indexTerm) bool {
	servers := serverSet(0).with(leader)
	for follower, value := range values {
		if !value.isBefore(entry) {
			servers = servers.with(follower)
		}
	}
	return f.cluster.isMajority(servers)
}
