package narration

import (
	"maps"
	"slices"
	"time"

	"raftarium/internal/rulename"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Narrator narrates a run. The world calls its methods as events happen, and each adds any notes that the event
// deserves.
//
// Machines (the Raft and service implementations) don't announce what they've done, so the narrator compares a server's
// status before and after each step: the world passes the old status to Remember and the new one to Status. For
// example, a candidate that is now a leader has won its election. One message leads to these calls:
//
//	Delivery             before the receiver handles it
//	Save, Performed, …   for its effects
//	Remember, Status     for each step that it causes
//	Delivered            at the end
type Narrator struct {
	w    World
	run  Run
	book Notebook

	// Scratch state for the current event.
	previous previousState // saved by Remember for Status
	oldNext  raft.Index    // the receiver's nextIndex for the sender, saved by Delivery for Delivered
	action   int           // the reserved note's number, saved by ReserveAction for Action
	scratch  Note          // reused for each note, to avoid a heap allocation

	// History that later notes depend on.
	changeTexts map[netsim.EventID]string // the last sentence about each membership change, keyed by Change.Event
	refusals    voteRefusals
	late        lateRequests
	timeouts    [script.MaxServers + 1]timeoutHistory // indexed by ID
}

// noReservation is the value of Narrator.action for an action that needs no note.
const noReservation = -1

// previousState is the state of a server before its current step.
type previousState struct {
	role        raft.Role
	term        raft.Term
	commit      raft.Index
	configIndex raft.Index
	applied     raft.Index
	preVoting   bool
	yielding    bool
	votes       []raft.ID
	joint       raft.Config       // the configuration, if it was joint
	peers       []raft.PeerStatus // its followers, if it was leading without being a voter
}

// New returns a Narrator for a new run.
func New(w World, run Run, book Notebook) *Narrator {
	return &Narrator{w: w, run: run, book: book, changeTexts: map[netsim.EventID]string{}, refusals: voteRefusals{}}
}

// Clone returns a copy of n that observes w and writes to book.
func (n *Narrator) Clone(w World, book Notebook) *Narrator {
	return &Narrator{
		w:           w,
		run:         n.run,
		book:        book,
		changeTexts: maps.Clone(n.changeTexts),
		refusals:    maps.Clone(n.refusals),
		late:        n.late,
		timeouts:    n.timeouts,
	}
}

// add writes a note about the current event.
func (n *Narrator) add(note Note) {
	n.scratch = note
	n.scratch.ID = n.w.Events()
	n.scratch.At = n.w.Now()
	if n.run.SeededBug {
		conceal(n.w, &n.scratch)
	}
	n.book.Write(&n.scratch)
}

// The run as a whole, and its actions.

// Remark adds text as a note, verbatim. id may be None.
func (n *Narrator) Remark(id raft.ID, text string) { n.add(Note{Server: id, Line: text}) }

// Stop notes that the world stopped a faulty machine.
func (n *Narrator) Stop(e script.Endpoint, reason string) {
	n.add(Note{Says: SaysMachineStopped, Server: e.Server, Named: clientSet(e.Client), Line: reason})
}

// Overflow notes that the network has reached its capacity.
func (n *Narrator) Overflow(capacity int) {
	note := Note{Says: saysNetworkFull}
	note.capacity = capacity
	n.add(note)
}

// Violations narrates new violations.
func (n *Narrator) Violations(list []check.Violation) {
	for i := range list {
		v := &list[i]
		note := Note{Kind: NoteViolation, Says: saysViolation, Server: v.Server, Line: v.Text}
		note.property = v.Property
		if n.run.Recorded {
			note.Says = saysRecordedFailure
		}
		n.add(note)
	}
}

// ReserveAction adds a placeholder note for an action, so that it precedes the notes about the action's effects.
func (n *Narrator) ReserveAction() {
	n.action = n.book.Next()
	n.add(Note{Kind: NoteAction})
}

// ReleaseAction removes the reserved note, which must be the last one.
func (n *Narrator) ReleaseAction() {
	n.book.DropLast()
	n.action = noReservation
}

// Action fills in the reserved note, unless it was released.
func (n *Narrator) Action(note Note) {
	note.ID = n.w.Events()
	note.At = n.w.Now()
	note.Kind = NoteAction
	n.scratch = note
	if n.action != noReservation {
		n.book.Replace(n.action, &n.scratch)
	}
	if note.Action == (script.Timeout{}).Verb() {
		for _, id := range note.Named.Servers() {
			n.timeouts[id].recordForced(note.At)
		}
	}
}

// Raft steps and messages.

// Remember saves a server's old status, before the world fetches the new one.
func (n *Narrator) Remember(st *raft.Status) {
	previous := &n.previous
	previous.applied = st.Applied
	previous.yielding = st.Yielding
	previous.role = st.Role
	previous.term = st.Term
	previous.commit = st.Commit
	previous.configIndex = st.ConfigIndex
	previous.preVoting = len(st.PreVotes) > 0
	previous.votes = append(previous.votes[:0], st.Votes...)
	previous.joint.Outgoing = append(previous.joint.Outgoing[:0], st.Config.Outgoing...)
	if len(previous.joint.Outgoing) > 0 {
		previous.joint.Voters = append(previous.joint.Voters[:0], st.Config.Voters...)
	}
	previous.peers = previous.peers[:0]
	if st.Role == raft.Leader && !st.Config.IsVoter(st.ID) {
		previous.peers = append(previous.peers, st.Peers...)
	}
}

// Status narrates the differences between a server's status and the remembered one.
func (n *Narrator) Status(s Server) {
	st, before := s.Status, &n.previous
	led := before.role == raft.Leader
	leads := st.Role == raft.Leader
	if led {
		n.timeouts[s.ID].recordLeading(n.w.Now())
	}

	if len(st.PreVotes) > 0 && timerExpires(n.w, s, raft.TimerElection) {
		n.add(preVoteNote(n.w, s, before, &n.timeouts[s.ID]))
	}
	if leads && st.ConfigIndex > before.configIndex {
		n.add(configNote(n.w, s))
	}
	newTerm := st.Term != before.term && st.Role != raft.Follower // a follower's term change isn't worth a note
	if n.run.Recorded && startsRecordedPreVote(n.w, s) {
		n.add(Note{Kind: NoteElection, Says: SaysPreVote, Server: s.ID, Term: st.Term})
	} else if st.Role != before.role || newTerm {
		n.noteRole(s, before)
	}

	// A leader yields while disks hang: it stops its heartbeats, so that another server can take over.
	switch {
	case st.Yielding && !before.yielding:
		n.add(Note{Says: saysYield, Server: s.ID, Term: st.Term})
	case before.yielding && !st.Yielding && leads:
		n.add(Note{Says: saysYieldEnds, Server: s.ID, Term: st.Term})
	}

	if st.Commit > before.commit && committedAsLeader(n.w, s, before, n.run.Recorded) {
		n.add(commitNote(n.w, s, before, n.run.Volatile))
		n.book.PrecedeEffects(n.w.Events(), s.ID) // this step's applies and any step-down have already been narrated
	}
}

// noteRole narrates a change of a server's role or term.
func (n *Narrator) noteRole(s Server, before *previousState) {
	st := s.Status
	sameRole := st.Role == before.role
	switch {
	case n.run.Recorded: // a recording doesn't reveal the reason
		n.add(roleNote(s, before))
	case sameRole && st.Term > before.term && !CanStartElection(received(n.w, s)):
		// A candidate keeps its role when it times out again, but a server that receives a higher term, say in an
		// AppendEntries, must step down (§5.1).
		n.add(Note{Says: saysTermIgnored, Server: s.ID, Term: st.Term})
	case st.Role == raft.Candidate:
		n.add(candidacyNote(n.w, s, before, &n.timeouts[s.ID]))
	case st.Role == raft.Leader && !sameRole:
		n.add(winNote(n.w, s, before))
	case st.Role == raft.Follower:
		n.add(stepDownNote(n.w, s, before))
	}
}

// Delivery narrates votes, snapshot chunks and stale AppendEntries as they arrive.
func (n *Narrator) Delivery(s Server, from raft.ID, m raft.Message) {
	n.oldNext = nextIndexFor(s, from)
	switch m := m.(type) {
	case *raft.RequestVote:
		if s.Status.Sticky && !m.Transfer {
			n.add(ignoredRequestNote(s, from, m))
		}
	case *raft.PreVote:
		if s.Status.Sticky {
			n.add(ignoredRequestNote(s, from, m))
		}
	case *raft.PreVoteReply:
		if len(s.Status.PreVotes) > 0 && m.Asked == s.Status.Term {
			n.add(n.refusals.voteNote(voteRequest{voter: from, candidate: s.ID, preVote: true}, m.Asked, m.Granted))
		}
	case *raft.RequestVoteReply:
		if s.Status.Role == raft.Candidate && m.Term == s.Status.Term {
			request := voteRequest{voter: from, candidate: s.ID}
			note, isLate := n.late.refusalNote(n.w, request, m)
			if !isLate {
				note = n.refusals.voteNote(request, m.Term, m.Granted)
			}
			n.add(note)
		}
	case *raft.InstallSnapshot:
		n.timeouts[s.ID].recordContact(n.w, s, m.Term)
		if m.Term >= s.Status.Term {
			n.add(chunkNote(n.w, s, from, m))
		}
	case *raft.AppendEntries:
		n.timeouts[s.ID].recordContact(n.w, s, m.Term)
		if len(m.Entries) > 0 && m.Term < s.Status.Term {
			n.add(staleAppendNote(n.w, s, from, m.Term))
		}
	}
}

// Delivered is called once the server has handled the message passed to Delivery. It saves the reason for a refused
// vote, and narrates a rejected AppendEntries if it lowered the leader's nextIndex. Other rejections are stale.
func (n *Narrator) Delivered(s Server, from raft.ID, m raft.Message) {
	if s.Up {
		n.refusals.record(n.w, s, from, m)
		n.late.record(n.w, s, m)
	}
	if r, ok := m.(*raft.AppendEntriesReply); ok && !r.Success {
		if next := nextIndexFor(s, from); next != 0 && next < n.oldNext {
			n.add(appendRefusedNote(n.w, s, from, r))
		}
	}
}

// Disks and snapshots.

// Save narrates a save that removes entries. last is the log's last index beforehand.
func (n *Narrator) Save(s Server, sv *raft.Save, last raft.Index) {
	// A recorded process's first save just restates what was on its disk at startup.
	repeatsDisk := sv.Seq == 1 && n.run.Real
	if sv.From == 0 || sv.From > last || repeatsDisk {
		return
	}
	note := Note{Kind: NoteConflict, Says: SaysEntriesRemoved, Server: s.ID, Term: sv.State.Term, Index: sv.From}
	note.lastRemoved = last
	if k := len(sv.Entries); k > 0 {
		note.replacement = sv.Entries[k-1].Index
	}
	n.add(note)
}

// Tear narrates a crash during a write. total is the number of records in the write, and written is how many were
// completed.
func (n *Narrator) Tear(id raft.ID, total, written int) {
	note := Note{Server: id}
	switch {
	case total == 0:
		note.Says = saysNothingTorn
	case written == total:
		note.Says = saysWriteUnconfirmed
	default:
		note.Says = SaysTornWrite
		note.records = total
		note.intact = written
	}
	n.add(note)
}

// Compact narrates a log compaction. base is the last index of the previous snapshot.
func (n *Narrator) Compact(s Server, c *raft.Compact, base raft.Index) {
	note := Note{Says: SaysCompaction, Server: s.ID, Term: s.Status.Term, Index: c.Index}
	note.firstIndex = base + 1
	note.snapshotSize = len(c.State)
	n.add(note)
}

// Install notes that a service is restoring a snapshot. own means that it came from the server's own disk.
func (n *Narrator) Install(s Server, snapshot *raft.Snapshot, own bool) {
	note := Note{Server: s.ID, Index: snapshot.Index}
	switch {
	case n.run.Recorded:
		note.Says = saysSnapshotRecorded
	case own:
		note.Says = saysSnapshotRestored
	default:
		note.Says = SaysSnapshotInstalled
		note.Term = s.Status.Term
	}
	n.add(note)
}

// Client operations and sessions.

// Request narrates a client's request or retry.
func (n *Narrator) Request(c kv.ClientID, snd *kv.ClientSend) {
	n.add(Note{Kind: NoteClient, Says: SaysRequest, Server: snd.To, Client: c, Seq: snd.Req.Seq, Attempt: snd.Req.Try, Op: snd.Req.Op})
}

// Reply narrates a registration or rejection, unless the client has stopped waiting for it. st is the client's status
// before the reply.
func (n *Narrator) Reply(c kv.ClientID, st *kv.ClientStatus, from raft.ID, r *kv.Reply) {
	call := FindOutstanding(st, r.Seq)
	if call == nil {
		return
	}

	note := Note{Kind: NoteClient, Server: from, Client: c, Seq: r.Seq}
	isRefusal := r.Status != kv.OK
	reasonUnknown := isRefusal && n.run.Recorded
	awaited := call.Server == from && !call.Resting // otherwise the client has moved on
	causesRetry := r.Status == kv.NotLeader || r.Status == kv.Busy || r.Status == kv.Lost
	switch {
	case r.Status == mark.Uninterpreted || reasonUnknown: // the sentence only quotes the reply
		note.Says = saysReply
		note.reply = r
	case causesRetry && awaited:
		explainRetry(n.w, &note, r)
	case !isRefusal && call.Op.Kind == kv.Register: // Done narrates all other results
		explainRegistration(n.w, &note, r.Index)
	default:
		return
	}
	n.add(note)
}

// LostReply narrates the loss of a result that a client is waiting for.
func (n *Narrator) LostReply(from raft.ID, r *kv.Reply, op kv.Op) {
	kind, because := NoteClient, BecauseUnstated
	if n.w.Event().Why() == netsim.LostDropped {
		kind, because = NoteOther, BecauseDropped // so that the event log doesn't fold it in with the operation's retries
	}
	n.add(Note{Kind: kind, Says: SaysReplyLost, Because: because, Server: from, Client: r.Client, Seq: r.Seq, Op: op})
}

// Done narrates the result of an operation. outcome is a clause from a recording, or "".
func (n *Narrator) Done(c kv.ClientID, op kv.Op, r *kv.Result, outcome string) {
	note := Note{Kind: NoteClient, Says: SaysResult, Client: c, Seq: r.Seq, Op: op}
	if r.Expired {
		note.Because = becauseSessionExpired
	} else {
		note.Index = r.Index
		note.Line = outcome
		note.value = r.Value
		note.attempts = int(r.Tries)
	}
	if op.Kind == kv.CompareAndSwap {
		note.result = swapResult(r.Swapped)
	}
	n.add(note)
}

// GivenUp notes that a "via" operation ended without a result. refusal is nil if it timed out.
func (n *Narrator) GivenUp(c kv.ClientID, op kv.Op, seq uint64, via raft.ID, refusal *kv.Reply) {
	note := Note{Kind: NoteClient, Says: SaysGivenUp, Server: via, Client: c, Seq: seq, Op: op}
	switch {
	case refusal != nil:
		note.Because = refusalReason(refusal)
	case n.w.Event().Kind == netsim.Delivery: // it would retry in a new session
		note.Because = becauseRefused
	default:
		note.Because = becauseNoReply
	}
	n.add(note)
}

// AsksForRead notes that a leader is confirming its leadership for a read. joins means that other reads are already
// waiting. service is its service's status, which may be empty.
func (n *Narrator) AsksForRead(s Server, joins bool, service *kv.ServerStatus) {
	note := Note{Says: saysReadAsksMajority, Server: s.ID, Term: s.Status.Term}
	if joins {
		note.Says = saysReadWaitsForRound
	}
	if k := len(service.Reading); k > 0 {
		note.reader = &service.Reading[k-1]
		note.Named = clientSet(note.reader.Client)
	}
	n.add(note)
}

// Served narrates a Get that bypassed the log. lease is the time left on the server's lease.
func (n *Narrator) Served(s Server, r *kv.Reply, lease time.Duration) {
	note := Note{Kind: NoteClient, Says: SaysRead, Server: s.ID, Term: s.Status.Term, Index: r.Index, Client: r.Client, Seq: r.Seq}
	request, ok := received(n.w, s).(*kv.Request)
	inEventOfRequest := ok && request.Client == r.Client && request.Seq == r.Seq
	switch {
	case r.By == kv.ReadsByLease:
		note.Because = becauseLease
		note.leaseEnds = n.w.Now().Add(lease)
	case inEventOfRequest:
		note.Because = becauseUnconfirmed
	default:
		note.Because = becauseReadIndex
	}
	n.add(note)
}

// Performed narrates a suppressed duplicate or the end of a session. gaveUp means that the client has abandoned at
// least one operation.
func (n *Narrator) Performed(s Server, p *kv.Performed, gaveUp bool) {
	if p.Ended != 0 {
		n.add(sessionEndNote(n.w, s, p))
	}
	if p.Expired {
		note := Note{Kind: NoteClient, Says: saysSessionMissing, Server: s.ID, Index: p.Index, Named: clientSet(p.Client)}
		note.session = sessionDetails{client: p.Client, seq: p.Seq}
		n.add(note)
	}
	if p.Duplicate {
		n.add(skippedNote(n.w, s, p, gaveUp))
	}
}

// FromSession narrates a duplicate request that is answered from the session table.
func (n *Narrator) FromSession(s Server, r *kv.Reply) {
	note := Note{Kind: NoteDuplicate, Says: SaysDuplicate, Server: s.ID, Index: r.Index, Client: r.Client, Seq: r.Seq}
	note.role = s.Status.Role
	if request, ok := received(n.w, s).(*kv.Request); ok {
		note.result = firstResult(n.w, r.Client, r.Seq, request.Op.Kind, r.Index)
		note.replyDiffers = note.result == swapResult(!r.Swapped)
		if request.Try > 1 {
			note.Because = BecauseRetry
		}
	}
	n.add(note)
}

// Administrative requests: leadership transfers, membership changes and session expiry.

// Transfer narrates the outcome of a leadership transfer.
func (n *Narrator) Transfer(s Server, a *raft.Answer) {
	// s.Status still reflects the state before this event.
	note := Note{Server: s.ID, Term: s.Status.Term}
	switch a.Outcome {
	case raft.Done:
		note.Says = saysTransferDone
		note.Peer = a.Leader
	case raft.Aborted:
		note.Says = saysTransferAborted
		note.Peer = s.Status.Transferee
	case raft.Lost:
		note.Says = saysTransferLost
		note.Peer = s.Status.Transferee
	default: // s is not the leader or is busy, or the target is not a voter
		note.Says = SaysTransferRefused
		note.outcome = a.Outcome
	}
	n.add(note)
}

// Change narrates a membership change's stage, unless that would repeat the previous sentence. open reports whether the
// change requested by a given event is still pending.
func (n *Narrator) Change(c *Change, open func(netsim.EventID) bool) {
	note := Note{Says: SaysMembershipChange, Server: c.Leader, Term: c.Term, Line: c.Reason}
	note.listServers(c.IDs)
	note.change = changeDetails{c.Noun, c.Stage, c.Index, slices.Contains(n.w.Without(), rulename.OneChangeAtATime)}
	if c.Stage == Completed {
		note.config = copyConfig(n.w, c.Config)
	}

	text := stageText(&note)
	if n.changeTexts[c.Event] == text {
		return
	}
	maps.DeleteFunc(n.changeTexts, func(event netsim.EventID, _ string) bool { return !open(event) })
	n.changeTexts[c.Event] = text
	n.add(note)
}

// Left notes that a removed server leaves the network.
func (n *Narrator) Left(s Server) { n.add(Note{Says: saysServerLeaves, Server: s.ID}) }

// Expiry narrates a failed proposal to end a session. Performed narrates a successful
// one.
func (n *Narrator) Expiry(s Server, a *raft.Answer) {
	switch a.Outcome {
	case raft.Accepted:
	case raft.Lost:
		n.add(Note{Says: saysExpiryLost, Server: s.ID})
	default:
		note := Note{Says: saysExpiryRefused, Server: s.ID}
		note.outcome = a.Outcome
		n.add(note)
	}
}
