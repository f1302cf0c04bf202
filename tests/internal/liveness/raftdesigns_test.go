package liveness

import (
	"math/rand/v2"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// This file makes Rafts from seeds, for rafts_test.go. Each is the reference Raft with another way to replicate
// its log, and with a pacing (raftpacing_test.go). The reference still counts the votes, checks the entries and
// advances the commit index.

// backup is the way in which a leader goes back after a refusal.
type backup string

const (
	byOne         backup = "by one"
	byHalves      backup = "by halves"
	exponentially backup = "exponentially"
	byTerms       backup = "by whole terms" // as at the end of §5.3
	byHint        backup = "by the hint"    // it skips only the entries of a term that it lacks
	toTheStart    backup = "to index 1"
)

// saving says when a server saves.
type saving string

const (
	savesChanges   saving = "the changes"
	savesWholeLog  saving = "the whole log after each change"
	savesEachReply saving = "the whole log before each acknowledgement"
	savesNothing   saving = "nothing" // as in exercise 2
)

// announcement says which AppendEntries carry the commit index.
type announcement string

const (
	inEachMessage    announcement = "in each message"
	afterEachCommit  announcement = "in a message after each commit"
	inHeartbeatsOnly announcement = "in messages without entries"
)

// heartbeat is the message with which a leader keeps its followers.
type heartbeat string

const (
	nextMessage  heartbeat = "the next message of the replication"
	atMatchIndex heartbeat = "an empty message at matchIndex" // as in etcd
	atIndexZero  heartbeat = "an empty message at index 0"    // as in hashicorp/raft
)

// raftDesign is a correct way to replicate a log.
type raftDesign struct {
	pacing    pacing
	heartbeat heartbeat
	backup    backup
	saves     saving
	announces announcement
	batch     int    // the most entries in a message
	chunk     uint64 // the most bytes of a snapshot in a message
	// resendsAfter is the number of heartbeats without a reply after which the leader returns to matchIndex.
	resendsAfter int

	// These events make the leader send at once. Otherwise it waits for its next heartbeat.
	sendsOnProposal, sendsOnRefusal, sendsOnAcknowledgement bool

	pipelines         bool // it raises nextIndex when it sends
	probesEmpty       bool // it sends no entries while it goes back
	ignoresMatchIndex bool // it may go back below matchIndex, which Figure 2 allows
	resumesSnapshot   bool // it goes on with the bytes that the follower has, instead of starting again
	finishesSnapshot  bool // it does not switch to a later snapshot during a transfer
	informsRemoved    bool // it sends to a removed server until the removal is committed
}

func drawRaft(random *rand.Rand) raftDesign {
	flip := func() bool { return pick(random, false, true) }
	d := raftDesign{
		pacing:    drawPacing(random),
		heartbeat: pick(random, nextMessage, atMatchIndex, atIndexZero),
		backup:    pick(random, byOne, byHalves, exponentially, byTerms, byHint, toTheStart),
		saves:     pick(random, savesChanges, savesChanges, savesWholeLog, savesEachReply, savesNothing),
		announces: pick(random, inEachMessage, afterEachCommit, inHeartbeatsOnly),
		batch:     pick(random, 1, 1, 2, 4, 16, unlimited),
		chunk:     pick[uint64](random, 16, 64, 500, unlimited),

		resendsAfter: pick(random, 4, 30, unlimited),

		sendsOnProposal:        flip(),
		sendsOnRefusal:         flip(),
		sendsOnAcknowledgement: flip(),

		pipelines:         flip(),
		probesEmpty:       flip(),
		ignoresMatchIndex: flip(),
		resumesSnapshot:   flip(),
		finishesSnapshot:  flip(),
		informsRemoved:    flip(),
	}
	// Such a leader sends much of its log again after each reordered message. With single entries, that can take hours.
	goesFarBack := d.ignoresMatchIndex && (d.backup == toTheStart || d.backup == byHalves)
	if d.pipelines && goesFarBack {
		d.batch = max(d.batch, 4)
	}
	return d
}

// code returns the machines of a design. All servers share the defect, so they cannot be cloned.
func (d raftDesign) code(bug *defect) cluster.Code {
	code := wrapNode(func(m raft.Machine) raft.Machine { return &generatedRaft{Machine: m, design: d, bug: bug} })(reference())
	code = d.pacing.wrap(code, bug)
	if d.saves == savesNothing {
		code.Judged = lab.Logs
		code.Features = nil
	}
	return code
}

// defectKind is a way to break a design.
type defectKind string

const (
	noDefect          defectKind = "correct"
	stopsSending      defectKind = "stops sending"
	sendsInCircle     defectKind = "sends in a circle"
	stopsGoingBack    defectKind = "stops going back"
	goesBackInCircle  defectKind = "goes back in a circle"
	neverCommits      defectKind = "replicates but never commits"
	keepsLosingLeader defectKind = "leaders keep being replaced"
	stopsApplying     defectKind = "stops applying"
	acknowledgesEarly defectKind = "acknowledges before its write is durable"
)

// lagging is the follower that needs a repair.
const lagging raft.ID = 3

// defect breaks all leaders of a run, from the moment at which the test sets its kind.
type defect struct {
	kind defectKind
	// wall is an entry that the lagging follower lacks. A broken repair gets past neither this entry, nor
	// the middle of a snapshot.
	wall raft.Index
	// lastCommit is the last entry that a leader commits if it is broken in that way.
	lastCommit raft.Index
}

func (b *defect) is(kinds ...defectKind) bool { return slices.Contains(kinds, b.kind) }

func (b *defect) blocksSending(to raft.ID) bool {
	return to == lagging && b.is(stopsSending, sendsInCircle, keepsLosingLeader)
}

// blocksApplying reports whether the lagging follower would get past the wall with an Apply.
func (b *defect) blocksApplying(id raft.ID, a *raft.Apply) bool {
	if id != lagging || !b.is(stopsApplying) {
		return false
	}
	if len(a.Entries) > 0 {
		return a.Entries[len(a.Entries)-1].Index >= b.wall
	}
	return a.Snapshot != nil && a.Snapshot.Index >= b.wall
}

// generatedRaft replaces the messages and the Saves of the reference.
type generatedRaft struct {
	raft.Machine
	design raftDesign
	bug    *defect

	status   raft.Status    // of the reference, after its last step
	snapshot *raft.Snapshot // the last one that it has saved
	// referenceSaves has the number of the reference's last Save for each Save of this machine.
	referenceSaves []raft.SaveSeq

	ledTerm    raft.Term
	heartbeats int    // in that term
	round      uint64 // of the reference's last AppendEntries, by which it confirms reads
	followers  []*followerState
	// hasFailed means that the defect has acted. Replies then cause no messages, because an endless exchange
	// would end as a flood, and not as a stall.
	hasFailed bool

	incoming raft.InstallSnapshot // the first bytes of a snapshot
}

// followerState is the leader's state for a follower.
type followerState struct {
	id          raft.ID
	next, match raft.Index
	probing     bool       // the leader does not know yet where the logs match
	silence     int        // heartbeats since its last reply
	stride      raft.Index // of the last exponential step
	snapshot    *raft.Snapshot
	offset      uint64
}

func (n *generatedRaft) Step(ev raft.Event, out *raft.Effects) {
	commitBefore := n.status.Commit
	n.stepReference(n.forReference(ev), out)
	n.completeChunkReply(ev, out)
	n.save(out)

	if n.status.Role == raft.Leader {
		n.lead(ev, n.status.Commit > commitBefore, out)
	}

	// Only promises wait for the disk. The pacing may delay the other effects.
	for i := range out.Sends {
		s := &out.Sends[i]
		s.After = 0
		if isPromise(*s) {
			s.After = raft.SaveSeq(len(n.referenceSaves))
		}
	}
	for i := range out.Applies {
		out.Applies[i].After = 0
	}
	for i := range out.Answers {
		out.Answers[i].After = 0
	}
}

// isPromise reports whether a message is a vote or an acknowledgement. A RequestVote is the candidate's own vote.
func isPromise(s raft.Send) bool {
	if reply, ok := s.Msg.(*raft.RequestVoteReply); ok {
		return reply.Granted
	}
	return s.Msg.Kind() == raft.KindRequestVote || acknowledgement(s) != nil
}

// stepReference lets the reference take a step, and drops the messages that it sends as a leader.
func (n *generatedRaft) stepReference(ev raft.Event, out *raft.Effects) {
	n.Machine.Step(ev, out)
	n.Inspect(&n.status)
	for _, s := range out.Sends {
		if m, ok := s.Msg.(*raft.AppendEntries); ok {
			n.round = m.Round
		}
	}
	out.Sends = slices.DeleteFunc(out.Sends, func(s raft.Send) bool {
		return s.Msg.Kind() == raft.KindAppendEntries || s.Msg.Kind() == raft.KindInstallSnapshot
	})
}

// forReference translates an event for the reference.
func (n *generatedRaft) forReference(ev raft.Event) raft.Event {
	switch ev := ev.(type) {
	case *raft.Start:
		n.snapshot = ev.Snapshot
	case *raft.Saved:
		return &raft.Saved{Seq: n.referenceSaves[ev.Seq-1]}
	case *raft.Deliver:
		switch m := ev.Msg.(type) {
		case *raft.InstallSnapshot:
			return &raft.Deliver{From: ev.From, Msg: n.collect(m)}
		case *raft.AppendEntriesReply:
			if m.Success && n.bug.is(neverCommits, keepsLosingLeader) {
				capped := *m
				capped.Index = min(m.Index, n.bug.lastCommit)
				return &raft.Deliver{From: ev.From, Msg: &capped}
			}
		}
	}
	return ev
}

// collect adds a chunk to the incoming snapshot, and returns that. The reference installs it if it is complete.
func (n *generatedRaft) collect(m *raft.InstallSnapshot) *raft.InstallSnapshot {
	if m.Term < n.status.Term {
		return m
	}
	if m.LastIndex <= n.status.Commit { // the reference acknowledges it without reading it
		return &raft.InstallSnapshot{Term: m.Term, LastIndex: m.LastIndex}
	}

	in := &n.incoming
	if m.Term > in.Term || m.LastIndex > in.LastIndex {
		*in = *m
		in.Data = nil
	}
	if m.LastIndex != in.LastIndex {
		return &raft.InstallSnapshot{Term: m.Term, LastIndex: m.LastIndex, Size: m.Size}
	}
	if m.Offset == uint64(len(in.Data)) {
		in.Data = append(in.Data, m.Data...)
	}
	collected := *in
	collected.Offset = 0
	return &collected
}

// completeChunkReply adds the number of bytes to the reference's reply to an incomplete snapshot.
func (n *generatedRaft) completeChunkReply(ev raft.Event, out *raft.Effects) {
	for _, s := range out.Sends {
		if reply, ok := s.Msg.(*raft.InstallSnapshotReply); ok && reply.LastIndex == n.incoming.LastIndex && !reply.RefusesTerm() {
			reply.Offset = ev.(*raft.Deliver).Msg.(*raft.InstallSnapshot).Offset
			reply.Have = uint64(len(n.incoming.Data))
		}
	}
}

// save replaces the Save of the reference, which makes at most one in each step.
func (n *generatedRaft) save(out *raft.Effects) {
	acknowledges := slices.ContainsFunc(out.Sends, func(s raft.Send) bool { return acknowledgement(s) != nil })
	if n.design.saves == savesEachReply && acknowledges && len(out.Saves) == 0 {
		out.Saves = append(out.Saves, raft.Save{State: raft.HardState{Term: n.status.Term, Vote: n.status.Vote}})
	}
	if len(out.Saves) == 0 {
		return
	}

	save := &out.Saves[0]
	if save.Snapshot != nil {
		n.snapshot = save.Snapshot
	}
	switch n.design.saves {
	case savesNothing:
		out.Saves = out.Saves[:0]
		n.stepReference(&raft.Saved{Seq: n.status.LastSave}, out)
		n.save(out) // a candidate may have won
		return
	case savesWholeLog, savesEachReply:
		save.From = n.status.FirstIndex()
		save.Entries = slices.Clip(n.status.Log)
	}
	n.referenceSaves = append(n.referenceSaves, n.status.LastSave)
	save.Seq = raft.SaveSeq(len(n.referenceSaves))
}

// lead sends the messages of a leader after an event.
func (n *generatedRaft) lead(ev raft.Event, committed bool, out *raft.Effects) {
	sendsToAll := committed && n.design.announces == afterEachCommit
	beginsTerm := n.ledTerm != n.status.Term
	if beginsTerm {
		n.ledTerm = n.status.Term
		n.heartbeats = 0
		n.followers = nil
	}
	n.updateFollowers()
	if _, isTimer := ev.(*raft.TimerFired); isTimer || beginsTerm {
		n.sendHeartbeats(out)
		sendsToAll = true
	}

	switch ev := ev.(type) {
	case *raft.TimerFired:
		n.countHeartbeat()
	case *raft.Propose, *raft.ChangeMembership, *raft.Read:
		sendsToAll = sendsToAll || n.design.sendsOnProposal
	case *raft.Deliver:
		f := n.follower(ev.From)
		sendsAtOnce := f != nil && ev.Msg.MessageTerm() == n.ledTerm && n.handleReply(f, ev.Msg)
		if sendsAtOnce && !sendsToAll && !n.hasFailed {
			n.send(f, out)
		}
	}
	if sendsToAll {
		for _, f := range n.followers {
			n.send(f, out)
		}
	}
}

// updateFollowers follows the configuration of the reference.
func (n *generatedRaft) updateFollowers() {
	for _, p := range n.status.Peers {
		if n.follower(p.ID) == nil {
			n.followers = append(n.followers, &followerState{id: p.ID, next: n.status.Last(), probing: true})
		}
	}
	if n.design.informsRemoved && n.status.ConfigIndex > n.status.Commit {
		return
	}
	n.followers = slices.DeleteFunc(n.followers, func(f *followerState) bool {
		return !slices.ContainsFunc(n.status.Peers, func(p raft.PeerStatus) bool { return p.ID == f.id })
	})
}

// follower returns the state for a server, or nil.
func (n *generatedRaft) follower(id raft.ID) *followerState {
	for _, f := range n.followers {
		if f.id == id {
			return f
		}
	}
	return nil
}

// sendHeartbeats sends the heartbeats of a design that separates them from the replication.
func (n *generatedRaft) sendHeartbeats(out *raft.Effects) {
	if n.design.heartbeat == nextMessage || n.isSilent() {
		return
	}
	for _, f := range n.followers {
		m := raft.AppendEntries{Term: n.ledTerm, Round: n.round}
		if matched := n.status.Entry(f.match); matched != nil && n.design.heartbeat == atMatchIndex {
			m.PrevIndex = matched.Index
			m.PrevTerm = matched.Term
			m.Commit = min(n.status.Commit, f.match)
		}
		out.SendAppendEntries(f.id, 0, m)
	}
}

// isSilent reports whether the defect makes the leader stop sending, so that it is replaced.
func (n *generatedRaft) isSilent() bool {
	const heartbeatsOfBrokenLeader = 15
	return n.bug.kind == keepsLosingLeader && n.heartbeats > heartbeatsOfBrokenLeader
}

func (n *generatedRaft) countHeartbeat() {
	n.heartbeats++
	for _, f := range n.followers {
		f.silence++
		if f.silence >= n.design.resendsAfter && !f.probing {
			f.next = f.match + 1
			f.probing = true
		}
	}
}

// handleReply updates the state for a follower, and reports whether the leader sends to it at once.
func (n *generatedRaft) handleReply(f *followerState, m raft.Message) bool {
	f.silence = 0
	switch m := m.(type) {
	case *raft.AppendEntriesReply:
		if m.Success {
			return n.advance(f, m.Index) && n.design.sendsOnAcknowledgement
		}
		return n.goBack(f, m) && n.design.sendsOnRefusal
	case *raft.InstallSnapshotReply:
		return n.advanceInSnapshot(f, m) && n.design.sendsOnAcknowledgement
	}
	return false
}

// advance handles an acknowledgement, and reports whether it allows the leader to send further entries.
func (n *generatedRaft) advance(f *followerState, index raft.Index) bool {
	isNews := index > f.match || index >= f.next
	if f.snapshot != nil && !isNews {
		return false // the reply to a heartbeat does not end the transfer
	}
	f.match = max(f.match, index)
	if index >= f.next-1 {
		isNews = isNews || f.probing
		*f = followerState{id: f.id, next: index + 1, match: f.match}
	}
	return isNews && f.next <= n.status.Last()
}

// goBack handles a refusal, and reports whether it has changed nextIndex.
func (n *generatedRaft) goBack(f *followerState, m *raft.AppendEntriesReply) bool {
	isCurrent := m.Index == f.next-1
	if n.design.pipelines && !f.probing {
		isCurrent = m.Index > f.match
	}
	if !isCurrent || m.RefusesTerm() {
		return false
	}

	lowest := f.match + 1
	if n.design.ignoresMatchIndex {
		lowest = 1
	}
	f.next = max(min(n.earlierIndex(f, m), m.Index), lowest)
	f.probing = true
	return true
}

// earlierIndex returns the design's choice of nextIndex after a refusal.
func (n *generatedRaft) earlierIndex(f *followerState, m *raft.AppendEntriesReply) raft.Index {
	switch n.design.backup {
	case byOne:
		return m.Index
	case byHalves:
		return m.Index / 2
	case exponentially:
		f.stride = max(2*f.stride, 1)
		return m.Index + 1 - min(f.stride, m.Index)
	case byTerms:
		return m.ConflictIndex
	case byHint:
		for _, e := range slices.Backward(n.status.Log) {
			if e.Term == m.ConflictTerm {
				return e.Index + 1
			}
		}
		return m.ConflictIndex
	}
	return 1
}

// advanceInSnapshot handles the reply to a chunk, and reports whether the follower needs the next one.
func (n *generatedRaft) advanceInSnapshot(f *followerState, m *raft.InstallSnapshotReply) bool {
	if f.snapshot == nil || m.LastIndex != f.snapshot.Index || m.Offset != f.offset {
		return false
	}
	hasChunk := m.Have > f.offset
	switch {
	case n.design.resumesSnapshot:
		f.offset = m.Have
	case hasChunk:
		f.offset = min(f.offset+n.design.chunk, m.Have)
	default:
		f.offset = 0
	}
	return hasChunk
}

// send sends one message to a follower.
func (n *generatedRaft) send(f *followerState, out *raft.Effects) {
	if n.isSilent() {
		return
	}
	if f.id == lagging {
		n.breakRepair(f)
	}
	if f.next < n.status.FirstIndex() {
		out.Send(f.id, 0, n.nextChunk(f))
		return
	}

	m := raft.AppendEntries{Term: n.ledTerm, PrevIndex: f.next - 1, PrevTerm: n.status.Snapshot.Term, Commit: n.status.Commit, Round: n.round}
	if previous := n.status.Entry(m.PrevIndex); previous != nil {
		m.PrevTerm = previous.Term
	}
	m.Entries = n.nextEntries(f)
	if n.design.announces == inHeartbeatsOnly && len(m.Entries) > 0 {
		m.Commit = 0
	}
	if n.design.pipelines && !f.probing {
		f.next += raft.Index(len(m.Entries))
	}
	out.SendAppendEntries(f.id, 0, m)
}

// breakRepair changes nextIndex if the defect acts on it.
func (n *generatedRaft) breakRepair(f *followerState) {
	lowest := max(n.bug.wall, n.status.FirstIndex())
	switch {
	case n.bug.kind == stopsGoingBack && f.next < lowest:
		f.next = lowest
	case n.bug.kind == goesBackInCircle && f.next < lowest:
		f.next = n.status.Last() + 1
	case n.bug.kind == sendsInCircle && !f.probing && f.next >= n.bug.wall:
		f.next = max(n.bug.wall/2, 1)
	case n.bug.kind == sendsInCircle && f.snapshot != nil && f.offset >= uint64(len(f.snapshot.Data)/2):
		f.offset = 0
	default:
		return
	}
	n.hasFailed = true
}

func (n *generatedRaft) nextEntries(f *followerState) []raft.Entry {
	entries := n.status.Log[f.next-n.status.FirstIndex():]
	count := min(len(entries), n.design.batch)
	if f.probing && n.design.probesEmpty {
		count = 0
	}
	if n.bug.blocksSending(f.id) {
		count = min(count, max(int(n.bug.wall)-int(f.next), 0))
	}
	return entries[:count:count]
}

func (n *generatedRaft) nextChunk(f *followerState) *raft.InstallSnapshot {
	if f.snapshot == nil || (f.snapshot != n.snapshot && !n.design.finishesSnapshot) {
		f.snapshot = n.snapshot
		f.offset = 0
	}
	s := f.snapshot
	size := uint64(len(s.Data))
	end := size
	if n.bug.blocksSending(f.id) {
		end = size / 2
	}
	end = max(min(end, f.offset+n.design.chunk), f.offset)
	return &raft.InstallSnapshot{
		Term: n.ledTerm, LastIndex: s.Index, LastTerm: s.Term, Config: s.Config, Size: size, Offset: f.offset, Data: s.Data[f.offset:end],
	}
}
