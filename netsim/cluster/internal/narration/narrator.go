package narration

import (
	"maps"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Narrator writes the narration of a run. Each of its methods for an event adds the notes about
// this event, if there are any.
//
// A machine does not say what it has done. So the narrator compares the status of a server before and after
// each step: the world calls Remember with the old status, and Status with the new one. For example, a
// candidate that is now a leader has won its election.
type Narrator struct {
	w    World
	run  Run
	book Notebook

	// The state of the current event.
	previous previousState
	action   int  // number of the note of the current action
	newest   Note // the last note; a local variable would cost an allocation for each note

	// changeTexts has the last sentence about each membership change, by the event of its action.
	changeTexts  map[netsim.EventID]string
	voteRefusals map[voteRequest]voteRefusal
	// leaderContact has the last event in which each server got a message of a leader that it must follow, by
	// ID. Its time is later if the server has led since.
	leaderContact [script.MaxServers + 1]moment
	// forcedTimeout has the last action that made the election timer of each server run out, by ID.
	forcedTimeout [script.MaxServers + 1]moment
}

// moment is an event with its time. The zero value is the start of the run.
type moment struct {
	event netsim.EventID
	at    netsim.Time
}

func (n *Narrator) now() moment { return moment{n.w.Events(), n.w.Now()} }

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
	joint       raft.Config // the configuration, if it has Outgoing
	next        raft.Index  // a leader's next index for the sender of the current message
}

// New returns the narrator of a run that begins.
func New(w World, run Run, book Notebook) *Narrator {
	return &Narrator{w: w, run: run, book: book, changeTexts: map[netsim.EventID]string{}, voteRefusals: map[voteRequest]voteRefusal{}}
}

// Clone returns a narrator in the same state for another world.
func (n *Narrator) Clone(w World, book Notebook) *Narrator {
	return &Narrator{
		w:             w,
		run:           n.run,
		book:          book,
		changeTexts:   maps.Clone(n.changeTexts),
		voteRefusals:  maps.Clone(n.voteRefusals),
		leaderContact: n.leaderContact,
		forcedTimeout: n.forcedTimeout,
	}
}

// Remark adds a given sentence. id may be None.
func (n *Narrator) Remark(id raft.ID, text string) { n.add(Note{Server: id, Line: text}) }

// add writes a note about the current event.
func (n *Narrator) add(note Note) {
	n.newest = note
	n.newest.ID = n.w.Events()
	n.newest.At = n.w.Now()
	n.book.Write(&n.newest)
}

// isRuleOff reports whether a rule is openly off. It ignores the rule of a seeded bug, which no sentence may reveal.
func (n *Narrator) isRuleOff(rule string) bool { return slices.Contains(n.w.Without(), rule) }

// received returns the message that a server receives in the current event, or nil.
func (n *Narrator) received(s Server) any {
	if ev := n.w.Event(); ev.Kind == netsim.Delivery && ev.Node == s.node() {
		return ev.Payload
	}
	return nil
}

// ReserveAction reserves the note of an action, so that it precedes the notes of its effects.
func (n *Narrator) ReserveAction() {
	n.action = n.book.Next()
	n.add(Note{Kind: NoteAction})
}

// ReleaseAction removes the reserved note, which must be the last one.
func (n *Narrator) ReleaseAction() {
	n.book.DropLast()
	n.action = -1
}

// Action fills in the reserved note.
func (n *Narrator) Action(note Note) {
	note.ID = n.w.Events()
	note.At = n.w.Now()
	note.Kind = NoteAction
	n.newest = note
	n.book.Replace(n.action, &n.newest)
	if note.Action == (script.Timeout{}).Verb() {
		for _, id := range note.Named.Servers() {
			n.forcedTimeout[id] = n.now()
		}
	}
}

// Remember keeps a server's status before the world reads the new one.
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
}

// Status narrates the differences between a server's status and the remembered one.
func (n *Narrator) Status(s Server) {
	previous := &n.previous
	if previous.role == raft.Leader { // its own leadership is no silence
		n.leaderContact[s.ID].at = n.w.Now()
	}
	n.notePreVote(s, previous.preVoting)
	n.noteConfig(s, previous.configIndex)
	n.noteRole(s, previous)
	n.noteYield(s, previous.yielding)
	n.noteCommit(s, previous)
}

// Delivery narrates votes, snapshot chunks and stale AppendEntries on their arrival.
func (n *Narrator) Delivery(s Server, from raft.ID, m raft.Message) {
	n.previous.next = nextFor(s, from)
	switch m := m.(type) {
	case *raft.RequestVote:
		if !m.Transfer {
			n.noteSticky(s, Note{Peer: from})
		}
	case *raft.PreVote:
		n.noteSticky(s, Note{Peer: from, PreVote: true})
	case *raft.PreVoteReply:
		if len(s.Status.PreVotes) > 0 && m.Asked == s.Status.Term {
			n.noteVote(voteRequest{voter: from, candidate: s.ID, preVote: true}, m.Asked, m.Granted)
		}
	case *raft.RequestVoteReply:
		if s.Status.Role == raft.Candidate && m.Term == s.Status.Term {
			n.noteVote(voteRequest{voter: from, candidate: s.ID}, m.Term, m.Granted)
		}
	case *raft.InstallSnapshot:
		n.recordLeaderContact(s, m.Term)
		n.noteChunk(s, from, m)
	case *raft.AppendEntries:
		n.recordLeaderContact(s, m.Term)
		if len(m.Entries) > 0 && m.Term < s.Status.Term {
			n.noteStaleAppend(s, from, m.Term)
		}
	}
}

// noteStaleAppend narrates the arrival of entries from the leader of an earlier term.
func (n *Narrator) noteStaleAppend(s Server, from raft.ID, term raft.Term) {
	note := Note{Says: saysLateAppend, Server: s.ID, Peer: from, Term: term}
	note.otherTerm = s.Status.Term

	// The sender may have stepped down since it sent the message.
	sender := n.w.Server(from)
	stillLeads := sender.Up && sender.Status.Role == raft.Leader && sender.Status.Term == term
	if stillLeads {
		note.Says = saysStaleLeader
	}
	n.add(note)
}

// recordLeaderContact records that a server gets a message from the leader of a term.
func (n *Narrator) recordLeaderContact(s Server, term raft.Term) {
	if term >= s.Status.Term {
		n.leaderContact[s.ID] = n.now()
	}
}

// Stop narrates that the world stopped a faulty machine.
func (n *Narrator) Stop(e script.Endpoint, reason string) {
	n.add(Note{Says: SaysMachineStopped, Server: e.Server, Named: clientSet(e.Client), Line: reason})
}

// Overflow narrates that the network has reached its capacity.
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
		if !n.run.SeededBug { // the user must find the property
			note.property = v.Property
		}
		if n.run.Recorded {
			note.Says = saysRecordedFailure
		}
		n.add(note)
	}
}
