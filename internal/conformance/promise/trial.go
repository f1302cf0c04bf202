package promise

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// trial plays combinations one at a time. It connects S1 to the scripted peers, and ends a combination at its first
// broken promise.
type trial struct {
	level   Level
	spare   spare
	attempt *attempt
	server  server
	history history
	checker checker
	peers   [clusterSize + 1]peer

	slowDisk bool        // writes stay pending until finishWrites
	inFlight []raft.Send // S1's undelivered messages
	handle   raft.Handle // the last proposal's handle

	// The situations that S1 has been in, in any combination so far.
	hasCampaigned, hasLed, hasCompacted bool

	// For failure reports: setup describes the state, subject is the event under test, and latest is the most recent
	// event.
	setup           []string
	subject, latest raft.Event
	oldRequest      raft.Event // the last request with a stale term
}

func newTrial(r *runner, level Level) *trial {
	return &trial{
		level: level, spare: spare{runner: runner{code: r.code, hooks: r.hooks}, snapshots: map[log][]byte{}}, attempt: &r.attempt,
		server: server{attempt: &r.attempt, id: self, initialVoters: allServers()},
	}
}

// begin starts the next combination, with a new server and an empty disk.
func (t *trial) begin() {
	t.history = history{level: t.level}
	t.checker = checker{history: &t.history, grantsAfterCrash: t.spare.grants}
	t.peers = [clusterSize + 1]peer{}
	t.inFlight = t.inFlight[:0]
	t.setup = t.setup[:0]
	t.subject = nil
	t.server.wipe()
	t.restart()
}

// restart crashes and reboots S1, discarding its pending writes.
func (t *trial) restart() {
	t.slowDisk = false
	t.checker.noteStart()
	t.step(t.server.boot())
}

// describe adds a phrase to the state's description.
func (t *trial) describe(phrase string) {
	if phrase != "" {
		t.setup = append(t.setup, phrase)
	}
}

func (t *trial) term() raft.Term { return t.server.status.Term }

func (t *trial) hasRole(role raft.Role) bool { return t.server.status.Role == role }

func (t *trial) step(ev raft.Event) {
	t.latest = ev
	t.stepAndCheck(ev)
	if !t.slowDisk {
		t.finishWrites()
	}
}

func (t *trial) stepAndCheck(ev raft.Event) {
	if f := t.server.step(ev); f != nil {
		t.fail(f)
	}
	t.hasCampaigned = t.hasCampaigned || t.hasRole(raft.Candidate)
	t.hasLed = t.hasLed || t.hasRole(raft.Leader)

	snapshotIndex, entries := t.server.memory()
	t.must(t.checker.checkStep(&t.server.status, snapshotIndex, entries))
	t.release()
}

// release checks and carries out the effects that are no longer waiting for the disk.
func (t *trial) release() {
	for apply, ok := t.server.releaseApply(); ok; apply, ok = t.server.releaseApply() {
		if b := t.checker.checkApply(apply); b != nil {
			t.must(cmp.Or(t.findFalseAck(), b))
		}
	}
	earlier := len(t.inFlight)
	t.inFlight = t.server.releaseSends(t.inFlight)
	for _, send := range t.inFlight[earlier:] {
		t.must(t.checker.checkSend(send))
	}
}

// findFalseAck looks for a false acknowledgement among the unsent messages. A follower that skips the consistency check
// also applies wrong entries, and the report should name the cause.
func (t *trial) findFalseAck() *breach {
	for _, send := range t.server.sends {
		if b := t.checker.checkSend(send); b != nil && b.promise == acknowledgesOnlyMatches {
			return b
		}
	}
	return nil
}

// finishWrites completes the writes one by one, and makes the disk fast again.
func (t *trial) finishWrites() {
	t.slowDisk = false
	for i := 0; i < maxWrites && len(t.server.writes) > 0; i++ {
		save := t.server.completeWrite()
		t.hasCompacted = t.hasCompacted || save.Snapshot != nil
		t.must(t.checker.checkDisk(t.server.disk))
		t.release()
		if !save.Quiet {
			t.stepAndCheck(&raft.Saved{Seq: save.Seq})
		}
	}
}

// fire fires a timer if it is running.
func (t *trial) fire(key raft.TimerKey) {
	if t.server.timerRunning(key) && !t.attempt.omitsNext() {
		t.step(&raft.TimerFired{Key: key})
	}
}

// settle flushes S1's deferred work by finishing its writes and firing every timer except the election timer.
func (t *trial) settle() {
	t.finishWrites()
	for _, key := range slices.Clone(t.server.timers) {
		if key != raft.TimerElection {
			t.fire(key)
		}
	}
}

// deliver gives r to S1 if the history allows it, and reports whether it does.
func (t *trial) deliver(r request) bool { return t.deliverEvent(r, t.event(r)) }

// deliverSubject is like deliver, but marks r as the event to name in a report.
func (t *trial) deliverSubject(r request) {
	t.subject = t.event(r)
	t.deliverEvent(r, t.subject)
}

func (t *trial) event(r request) *raft.Deliver {
	if r.kind == raft.KindInstallSnapshot {
		return r.event(t.spare.snapshotData(r.log))
	}
	return r.event(nil)
}

func (t *trial) deliverEvent(r request, ev raft.Event) bool {
	if !t.history.allows(r) {
		return false
	}
	if t.attempt.omitsNext() {
		return true
	}
	if r.term < t.term() {
		t.oldRequest = ev
	}
	t.history.record(r)
	t.checker.noteRequest(r)
	t.step(ev)
	return true
}

// propose gives S1 commands one at a time. It does nothing in exercise 1.
func (t *trial) propose(commands int) {
	if t.level == Elections {
		return
	}
	for range commands {
		t.handle++
		if !t.attempt.omitsNext() {
			t.step(proposal(t.handle))
		}
	}
}

// compact offers S1 a snapshot of its applied state.
func (t *trial) compact() {
	if index := t.checker.applied; t.level >= Snapshots && index > 0 && !t.attempt.omitsNext() {
		t.step(&raft.Compact{Index: index, State: t.history.committed.upTo(index).state()})
	}
}

// campaign fires the election timer and grants any pre-votes. It reports whether S1 is a candidate in the next term.
func (t *trial) campaign() bool {
	before := t.term()
	t.fire(raft.TimerElection)
	for _, id := range voters {
		t.deliverReplies(t.collect(id, func(m raft.Message) bool { return m.Kind() == raft.KindPreVote }))
	}
	return t.hasRole(raft.Candidate) && t.term() == before+1
}

// collectVotes delivers S1's current RequestVote to the given peers and returns their replies.
func (t *trial) collectVotes(ids ...raft.ID) (replies []*raft.Deliver) {
	term := t.term()
	committed := t.history.recordVoters(term)
	for _, id := range voters {
		t.peers[id].store(committed)
	}
	isRequest := func(m raft.Message) bool { return m.Kind() == raft.KindRequestVote && m.MessageTerm() == term }
	for _, id := range ids {
		replies = append(replies, t.collect(id, isRequest)...)
	}
	return replies
}

// win lets the voters elect S1, and reports whether it leads.
func (t *trial) win() bool {
	if !t.campaign() {
		return false
	}
	t.deliverReplies(t.collectVotes(voters...))
	return t.hasRole(raft.Leader)
}

// followerReplies delivers S1's in-flight AppendEntries and snapshots to a peer and returns its replies. If there are
// none, it retries after a heartbeat.
func (t *trial) followerReplies(id raft.ID) []*raft.Deliver {
	isLeaderRequest := func(m raft.Message) bool {
		return m.Kind() == raft.KindAppendEntries || m.Kind() == raft.KindInstallSnapshot
	}
	if replies := t.collect(id, isLeaderRequest); len(replies) > 0 {
		return replies
	}
	t.fire(raft.TimerHeartbeat)
	return t.collect(id, isLeaderRequest)
}

// maxRounds is enough for a leader that both backs up and sends one entry at a time.
const maxRounds = 20

// replicate exchanges messages with each peer until it has S1's log, for at most the given number of rounds. It returns
// the peers' replies.
func (t *trial) replicate(rounds int, ids ...raft.ID) (all []*raft.Deliver) {
	for _, id := range ids {
		for i := 0; i < rounds && (i == 0 || t.peers[id].log != t.checker.memory); i++ {
			replies := t.followerReplies(id)
			t.deliverReplies(replies)
			all = append(all, replies...)
		}
	}
	return all
}

// collect gives a peer the selected messages that are in flight to it, and returns its replies.
func (t *trial) collect(id raft.ID, selects func(raft.Message) bool) (replies []*raft.Deliver) {
	rest := t.inFlight[:0]
	for _, send := range t.inFlight {
		if send.To != id || send.Msg == nil || !selects(send.Msg) {
			rest = append(rest, send)
		} else if reply := t.peers[id].reply(send.Msg, t.history.committed); reply != nil {
			replies = append(replies, &raft.Deliver{From: id, Msg: reply})
		}
	}
	t.inFlight = rest
	return replies
}

func (t *trial) deliverReplies(replies []*raft.Deliver) {
	for _, reply := range replies {
		if t.attempt.omitsNext() {
			continue
		}
		t.checker.noteReply(reply.From, reply.Msg)
		t.step(reply)
	}
}

// deliverLate is like deliverReplies, but marks each reply as the event to name in a report.
func (t *trial) deliverLate(replies []*raft.Deliver) {
	for i, reply := range replies {
		t.subject = reply
		t.deliverReplies(replies[i : i+1])
	}
}

// must ends the combination if b is non-nil.
func (t *trial) must(b *breach) {
	if b == nil {
		return
	}
	f := b.failure()
	if t.latest == t.oldRequest && !b.promise.isAboutOldTerms() {
		f.Note = "This request is from an earlier term, so the server must refuse it and change nothing."
	}
	if b.promise.dependsOnDisk() {
		f.unfinished = slices.Clone(t.server.writes)
	}
	t.fail(f)
}

// fail adds the situation to f, and ends the combination.
func (t *trial) fail(f *Failure) {
	f.Had = strings.Join(t.setup, ", ")
	f.Got = describe.EventAfter(t.server.handles, t.latest)
	if t.subject != nil && t.subject != t.latest {
		first := describe.EventAfter(t.server.handles, t.subject)
		if first == f.Got {
			f.Got += ", twice"
		} else {
			f.Got = first + ", and later " + f.Got
		}
	}
	f.server = self
	t.attempt.fail(f)
}

// gap says which kind of situation S1 never got into, or returns "".
func (t *trial) gap() string {
	switch {
	case !t.hasCampaigned:
		return "the situations with a candidate or a leader, because after TimerElection (and granted pre-votes), Inspect didn't show a candidate in the next term"
	case !t.hasLed:
		return "the situations with a leader, because Inspect didn't show a leader after a majority had granted their votes"
	case t.level >= Snapshots && !t.hasCompacted:
		return "the situations with a snapshot, because the server never saved one after Compact or InstallSnapshot"
	}
	return ""
}
