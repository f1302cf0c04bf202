package narration

import (
	"maps"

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
//
// Each topic has a narrator of its own, with the state that only it needs. None refers back to the Narrator.
// Clone must copy all their state that outlasts an event.
type Narrator struct {
	writer

	// The world calls the exported methods of these directly. The Narrator's own methods pass on
	// the events that concern several topics.
	roleNarrator
	logNarrator
	clientNarrator
	sessionNarrator
	memberNarrator

	candidacy candidacyNarrator
	votes     voteNarrator
	commits   commitNarrator

	// The state of the current event.
	previous previousState
	action   int // number of the note of the current action
}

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
	n := &Narrator{writer: writer{w: w, run: run, book: book}}
	out := &n.writer
	n.roleNarrator = roleNarrator{writer: out, candidacy: &n.candidacy}
	n.logNarrator = logNarrator{out}
	n.clientNarrator = clientNarrator{out}
	n.sessionNarrator = sessionNarrator{out}
	n.memberNarrator = memberNarrator{writer: out, changeTexts: map[netsim.EventID]string{}}
	n.candidacy = candidacyNarrator{writer: out}
	n.votes = voteNarrator{writer: out, refusals: map[voteRequest]voteRefusal{}}
	n.commits = commitNarrator{out}
	return n
}

// Clone returns a narrator in the same state for another world.
func (n *Narrator) Clone(w World, book Notebook) *Narrator {
	c := New(w, n.run, book)
	c.changeTexts = maps.Clone(n.changeTexts)
	c.votes.refusals = maps.Clone(n.votes.refusals)
	c.candidacy.leaderContact = n.candidacy.leaderContact
	c.candidacy.forcedTimeout = n.candidacy.forcedTimeout
	return c
}

// Remark adds a given sentence. id may be None.
func (n *Narrator) Remark(id raft.ID, text string) { n.add(Note{Server: id, Line: text}) }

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
			n.candidacy.recordForcedTimeout(id)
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
	if previous.role == raft.Leader {
		n.candidacy.recordLeading(s.ID)
	}
	n.candidacy.notePreVote(s, previous.preVoting)
	n.noteConfig(s, previous.configIndex)
	n.noteRole(s, previous)
	n.noteYield(s, previous.yielding)
	n.commits.noteCommit(s, previous)
}

// Delivery narrates votes, snapshot chunks and stale AppendEntries on their arrival.
func (n *Narrator) Delivery(s Server, from raft.ID, m raft.Message) {
	n.previous.next = nextFor(s, from)
	switch m := m.(type) {
	case *raft.RequestVote:
		if !m.Transfer {
			n.votes.noteSticky(s, Note{Peer: from})
		}
	case *raft.PreVote:
		n.votes.noteSticky(s, Note{Peer: from, PreVote: true})
	case *raft.PreVoteReply:
		if len(s.Status.PreVotes) > 0 && m.Asked == s.Status.Term {
			n.votes.noteVote(voteRequest{voter: from, candidate: s.ID, preVote: true}, m.Asked, m.Granted)
		}
	case *raft.RequestVoteReply:
		if s.Status.Role == raft.Candidate && m.Term == s.Status.Term {
			n.votes.noteVote(voteRequest{voter: from, candidate: s.ID}, m.Term, m.Granted)
		}
	case *raft.InstallSnapshot:
		n.candidacy.recordLeaderContact(s, m.Term)
		n.noteChunk(s, from, m)
	case *raft.AppendEntries:
		n.candidacy.recordLeaderContact(s, m.Term)
		if len(m.Entries) > 0 && m.Term < s.Status.Term {
			n.noteStaleAppend(s, from, m.Term)
		}
	}
}

// Delivered follows Delivery when the server has handled the message.
func (n *Narrator) Delivered(s Server, from raft.ID, m raft.Message) {
	if s.Up {
		n.votes.keepRefusal(s, from, m)
	}
	if reply, ok := m.(*raft.AppendEntriesReply); ok {
		n.noteAppendReply(s, from, reply, n.previous.next)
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
