package judge

import "raftarium/netsim/cluster/recording/tape"

// countingHabits says when a Raft's leaders count a follower's copy of an entry from their own term. A count shows in
// matchIndex, and in a commit.
type countingHabits struct {
	raisesMatch, commits bool // some leader has counted a copy in that way

	// A leader trusts a first reply if it counts a copy when its only news of that entry is the reply to the request that
	// brought it. Such a leader doesn't wait to hear that the entry is saved.
	matchTrustsFirstReply, commitTrustsFirstReply bool
	// These two mean that an accepted request was still uncounted when the follower sent its next message, or crashed.
	// commitLags is set only while matchIndex is unreadable.
	matchLags, commitLags bool
	// commitsAtOnce means that some commit came at the instant of a message. A leader that commits from a ticker always lags.
	commitsAtOnce bool
}

func (h countingHabits) trustsFirstReply() bool {
	return h.matchTrustsFirstReply || h.commitTrustsFirstReply
}

// alwaysWaits reports whether the leaders count copies, but never on a first reply.
func (h countingHabits) alwaysWaits() bool {
	counts := h.raisesMatch || h.commits
	return counts && !h.trustsFirstReply()
}

// ignoresMatchIndex reports whether matchIndex only says what has arrived, and the commits wait for something else.
func (h countingHabits) ignoresMatchIndex() bool {
	return h.matchTrustsFirstReply && h.commits && !h.commitTrustsFirstReply
}

// takesWholeRequests reports whether the leaders have counted a first reply, and never left an accepted request uncounted.
func (h countingHabits) takesWholeRequests() bool {
	commitWaits := h.commitLags && h.commitsAtOnce
	return h.trustsFirstReply() && !h.matchLags && !commitWaits && !h.ignoresMatchIndex()
}

// habitFinder reads a tape ahead of the checks. Its indexTerm values hold an index and the term of a leader that sent it.
type habitFinder struct {
	habits      countingHabits
	cluster     *cluster
	matchOffset int // how far matchIndex is above the last matching entry

	ledTerm  [tape.MaxServers]int // the term of a server's last AppendEntries
	received [tape.MaxServers]receivedEntries
	// topics holds the highest entry that each message's sender had received, by message number. A first reply leaves out
	// its own request.
	topics []indexTerm
	// These two cover the messages that have arrived, and are indexed by recipient and then by sender.
	heard    [tape.MaxServers][tape.MaxServers]indexTerm // the highest topic
	accepted [tape.MaxServers][tape.MaxServers]indexTerm // the highest accepted entry, until matchIndex covers it
}

// receivedEntries describes how far leaders' requests to a server have reached.
type receivedEntries struct {
	highest, previous indexTerm
	request           *tape.Message // the request that raised previous to highest
}

func findCountingHabits(events []tape.Event, matchOffset int) countingHabits {
	f := &habitFinder{cluster: newCluster(events), matchOffset: matchOffset}
	for i := range events {
		switch e := &events[i]; e.Kind {
		case tape.Boot:
			f.cluster.onBoot(e)
			f.ledTerm[e.Server] = 0
		case tape.Crash:
			for leader := range min(f.cluster.size, tape.MaxServers) {
				f.noteUncounted(leader, e.Server)
			}
		case tape.Remark:
			f.cluster.onRemark(e)
		case tape.Stall:
			f.onStall(e)
		case tape.Send:
			f.onSend(e)
		case tape.Deliver:
			f.onDeliver(e)
		case tape.Change:
			f.onChange(e)
		case tape.Apply:
			if !hasCommit(f.cluster.servers[e.Server].state) {
				f.onCommit(e, e.N)
			}
		}
	}
	return f.habits
}

func (f *habitFinder) onSend(e *tape.Event) {
	f.cluster.onSend(e)
	if IsRequest(e.Message) && e.Message.RPC == tape.AppendEntries {
		f.ledTerm[e.Server] = e.Message.Term
	}

	received := &f.received[e.Server]
	topic := received.highest
	if request := f.cluster.requestOf(e); request == received.request && carriesEntries(request) {
		topic = received.previous
	}
	f.topics = append(f.topics, topic)
}

func (f *habitFinder) onDeliver(e *tape.Event) {
	f.cluster.onDeliver(e)
	send := f.cluster.sent[e.N]
	m, request := send.Message, f.cluster.requestOf(send)
	end := indexTerm{lastIndex(request), request.Term}
	isFromLeader := IsRequest(m) && (m.RPC == tape.AppendEntries || m.RPC == tape.InstallSnapshot)
	if received := &f.received[e.Server]; isFromLeader && received.highest.isBefore(end) {
		*received = receivedEntries{highest: end, previous: received.highest, request: m}
	}

	f.noteUncounted(e.Server, send.Server)
	if heard := &f.heard[e.Server][send.Server]; heard.isBefore(f.topics[e.N]) {
		*heard = f.topics[e.N]
	}
	isAcceptance := m.OK && carriesEntries(request)
	if accepted := &f.accepted[e.Server][send.Server]; isAcceptance && accepted.isBefore(end) {
		*accepted = end
	}
}

// onStall forgets an acceptance if the test delays the goroutine that was about to handle it.
func (f *habitFinder) onStall(e *tape.Event) {
	if delivery := f.cluster.servers[e.Server].lastDelivery; delivery != nil && delivery.At == e.At {
		f.accepted[e.Server][f.cluster.sent[delivery.N].Server] = indexTerm{}
	}
}

// noteUncounted records whether a leader could have counted more of the entries that follower has accepted.
func (f *habitFinder) noteUncounted(leader, follower int) {
	entry := f.accepted[leader][follower]
	state := f.cluster.servers[leader].upToDateState()
	if own, ok := f.ownEntry(leader, entry.index); !ok || own != entry || !inTerm(state, entry.term) {
		return
	}
	switch {
	case hasRole(state) && state.Role != tape.Leader:
	case state.Match != nil:
		f.habits.matchLags = f.habits.matchLags || state.Match[follower]-f.matchOffset < entry.index
	case hasCommit(state) && state.Commit < entry.index && f.majorityReaches(&f.accepted[leader], leader, entry):
		f.habits.commitLags = true
	}
}

func (f *habitFinder) onChange(e *tape.Event) {
	before, _ := f.cluster.onChange(e)
	if before != nil && e.State.Commit > before.Commit {
		f.onCommit(e, e.State.Commit)
	}
	for follower, match := range e.State.Match {
		entry, ok := f.ownEntry(e.Server, match-f.matchOffset)
		if !ok || follower == e.Server {
			continue
		}
		f.habits.raisesMatch = true
		if f.heard[e.Server][follower].isBefore(entry) {
			f.habits.matchTrustsFirstReply = true
		}
		if accepted := &f.accepted[e.Server][follower]; !entry.isBefore(*accepted) {
			*accepted = indexTerm{} // a stale reply may lower matchIndex again, which is no lag
		}
	}
}

// onCommit handles an event that shows that its server has committed index.
func (f *habitFinder) onCommit(e *tape.Event, index int) {
	entry, ok := f.ownEntry(e.Server, index)
	if !ok {
		return
	}
	f.habits.commits = true
	if !f.majorityReaches(&f.heard[e.Server], e.Server, entry) {
		f.habits.commitTrustsFirstReply = true
	}
	if delivery := f.cluster.servers[e.Server].lastDelivery; delivery != nil && delivery.At == e.At {
		f.habits.commitsAtOnce = true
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
