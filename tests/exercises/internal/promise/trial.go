package promise

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/internal/driver"
)

// trial plays one combination after the other. It connects S1 with the other servers, and ends the test at the first
// broken promise.
type trial struct {
	level   Level
	server  server
	history history
	judge   judge
	peers   [clusterSize + 1]peer

	slowDisk bool        // writes end only in finishWrites
	inFlight []raft.Send // S1's messages that no peer has got yet
	handle   raft.Handle // of the last proposal

	// A report describes the state with had, the event under test with subject, and what came last with latest.
	had             []string
	subject, latest raft.Event
	oldRequest      raft.Event // the last request from an earlier term than S1's
}

func newTrial(code raft.Implementation, level Level) *trial {
	return &trial{level: level, server: server{code: code, id: self, founders: allServers()}}
}

// replayIfFailed runs one combination. A [spy.Journal] would take seconds for all of them, so only a failed one runs
// again with the journal.
func replayIfFailed(combination func(useJournal bool)) {
	if err := driver.Catch(func() { combination(false) }); err != nil {
		_ = driver.Catch(func() { combination(true) }) // it fails in the same way
		driver.Must(err)
	}
}

func (t *trial) play(combination func()) {
	replayIfFailed(func(useJournal bool) {
		t.server.useJournal(useJournal)
		combination()
	})
}

// begin starts the next combination, with a new server and an empty disk.
func (t *trial) begin() {
	t.history = history{level: t.level}
	t.judge = judge{history: &t.history}
	t.peers = [clusterSize + 1]peer{}
	t.inFlight = t.inFlight[:0]
	t.had = t.had[:0]
	t.subject = nil
	t.server.wipe()
	t.restart()
}

// restart crashes S1, which loses its writes in progress, and starts it again.
func (t *trial) restart() {
	t.slowDisk = false
	t.judge.noteStart()
	t.step(t.server.boot())
}

// describe adds a phrase to the description of the state.
func (t *trial) describe(phrase string) {
	if phrase != "" {
		t.had = append(t.had, phrase)
	}
}

func (t *trial) term() raft.Term { return t.server.status.Term }

func (t *trial) is(role raft.Role) bool { return t.server.status.Role == role }

func (t *trial) step(ev raft.Event) {
	t.latest = ev
	t.stepAndCheck(ev)
	if !t.slowDisk {
		t.finishWrites()
	}
}

func (t *trial) stepAndCheck(ev raft.Event) {
	t.server.step(ev, t.situation)
	snapshotIndex, entries := t.server.memory()
	t.must(t.judge.checkStep(&t.server.status, snapshotIndex, entries))
	t.release()
}

// release carries out the effects that wait for no further write.
func (t *trial) release() {
	for apply, ok := t.server.releaseApply(); ok; apply, ok = t.server.releaseApply() {
		if b := t.judge.checkApply(apply); b != nil {
			t.must(cmp.Or(t.falseSuccess(), b))
		}
	}
	earlier := len(t.inFlight)
	t.inFlight = t.server.releaseSends(t.inFlight)
	for _, send := range t.inFlight[earlier:] {
		t.must(t.judge.checkSend(send))
	}
}

// falseSuccess looks for a false acknowledgement among the messages that haven't left yet. A follower that skips the
// consistency check also applies wrong entries, and the report should name the cause.
func (t *trial) falseSuccess() *breach {
	for _, send := range t.server.sends {
		if b := t.judge.checkSend(send); b != nil && b.promise == acknowledgesOnlyMatches {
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
		t.must(t.judge.checkDisk(t.server.disk))
		t.release()
		if !save.Quiet {
			t.stepAndCheck(&raft.Saved{Seq: save.Seq})
		}
	}
}

// fire fires a timer if it is running.
func (t *trial) fire(key raft.TimerKey) {
	if t.server.runs(key) {
		t.step(&raft.TimerFired{Key: key})
	}
}

// settle lets S1 do all that it has put off: it finishes the writes, and fires each timer except the election timer.
func (t *trial) settle() {
	t.finishWrites()
	for _, key := range slices.Clone(t.server.timers) {
		if key != raft.TimerElection {
			t.fire(key)
		}
	}
}

// deliver gives S1 a request, and reports whether the history has allowed that.
func (t *trial) deliver(r request) bool { return t.deliverEvent(r, r.event()) }

// deliverSubject is like deliver, for the request that a report should name.
func (t *trial) deliverSubject(r request) bool {
	t.subject = r.event()
	return t.deliverEvent(r, t.subject)
}

func (t *trial) deliverEvent(r request, ev raft.Event) bool {
	if !t.history.allows(r) {
		return false
	}
	if r.term < t.term() {
		t.oldRequest = ev
	}
	t.history.record(r)
	t.judge.noteRequest(r)
	t.step(ev)
	return true
}

// propose gives S1 some commands, one by one. Exercise 1 has none.
func (t *trial) propose(commands int) {
	if t.level == Elections {
		return
	}
	for range commands {
		t.handle++
		t.step(spy.Commands(t.handle))
	}
}

// compact offers S1 the state of its service.
func (t *trial) compact() {
	if index := t.judge.applied; t.level >= Snapshots && index > 0 {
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
	return t.is(raft.Candidate) && t.term() == before+1
}

// ask lets peers answer S1's request for votes in its present term, and returns their replies.
func (t *trial) ask(ids ...raft.ID) (replies []*raft.Deliver) {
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
	t.deliverReplies(t.ask(voters...))
	return t.is(raft.Leader)
}

// answer lets a peer reply to all that S1 has sent it as a leader. If there is nothing, it waits for a heartbeat.
func (t *trial) answer(id raft.ID) []*raft.Deliver {
	isOfLeader := func(m raft.Message) bool {
		return m.Kind() == raft.KindAppendEntries || m.Kind() == raft.KindInstallSnapshot
	}
	if replies := t.collect(id, isOfLeader); len(replies) > 0 {
		return replies
	}
	t.fire(raft.TimerHeartbeat)
	return t.collect(id, isOfLeader)
}

// maxRounds suffices for a leader that goes back by one entry at a time, and then sends one entry at a time.
const maxRounds = 20

// replicate lets peers reply to the leader for some rounds, or until they have its log. It returns their replies.
func (t *trial) replicate(rounds int, ids ...raft.ID) (all []*raft.Deliver) {
	for _, id := range ids {
		for i := 0; i < rounds && (i == 0 || t.peers[id].log != t.judge.memory); i++ {
			replies := t.answer(id)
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
			replies = append(replies, spy.From(id, reply))
		}
	}
	t.inFlight = rest
	return replies
}

func (t *trial) deliverReplies(replies []*raft.Deliver) {
	for _, reply := range replies {
		t.judge.noteReply(reply.From, reply.Msg)
		t.step(reply)
	}
}

// deliverLate is like deliverReplies, for the replies that a report should name.
func (t *trial) deliverLate(replies []*raft.Deliver) {
	for i, reply := range replies {
		t.subject = reply
		t.deliverReplies(replies[i : i+1])
	}
}

// must ends the test if a promise is broken.
func (t *trial) must(b *breach) {
	if b != nil {
		m := b.report(t.situation())
		if t.latest == t.oldRequest && !b.promise.isAboutOldTerms() {
			m.Rule += " This request comes from an earlier term, so it should change nothing."
		}
		spy.Fail(m)
	}
}

// situation describes the state and the events for a report.
func (t *trial) situation() spy.Mismatch {
	m := spy.Mismatch{Had: strings.Join(t.had, ", "), Got: spy.DescribeEvent(t.latest)}
	if t.subject != nil && t.subject != t.latest {
		first := spy.DescribeEvent(t.subject)
		if first == m.Got {
			m.Got += ", twice"
		} else {
			m.Got = first + ". Later, " + m.Got
		}
	}
	return m
}
