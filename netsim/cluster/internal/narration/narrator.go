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
type Narrator struct {
	w      World
	run    Run
	book   Notebook
	was    before
	action int // number of the note of the current action
	// newest is the last note. A local variable would cost an allocation for each note.
	newest Note
	// told has the last sentence about each membership change, by the event of its action.
	told    map[netsim.EventID]string
	refused map[request]refused
	// heardLeader has the last event in which each server got a message of a leader that it must follow. Its
	// time is later if the server has led since.
	heardLeader [script.MaxServers + 1]moment
	// forced has the last action that made the election timer of each server run out.
	forced [script.MaxServers + 1]moment
}

// moment is an event with its time. The zero value is the start of the run.
type moment struct {
	event netsim.EventID
	at    netsim.Time
}

func (n *Narrator) now() moment { return moment{n.w.Events(), n.w.Now()} }

// before is the state of a server before its current step.
type before struct {
	role           raft.Role
	term           raft.Term
	commit, config raft.Index
	applied        raft.Index
	preVoting      bool
	yielding       bool
	votes          []raft.ID
	joint          raft.Config // the configuration, if it has Outgoing
	next           raft.Index  // a leader's next index for the sender of the current message
}

// New returns the narrator of a run that begins.
func New(w World, run Run, book Notebook) *Narrator {
	return &Narrator{w: w, run: run, book: book, told: map[netsim.EventID]string{}, refused: map[request]refused{}}
}

// Clone returns a narrator in the same state for another world.
func (n *Narrator) Clone(w World, book Notebook) *Narrator {
	return &Narrator{w: w, run: n.run, book: book, told: maps.Clone(n.told), refused: maps.Clone(n.refused), heardLeader: n.heardLeader, forced: n.forced}
}

// Remark adds a given sentence. id may be None.
func (n *Narrator) Remark(id raft.ID, text string) { n.add(Note{Server: id, Line: text}) }

// add writes a note about the current event.
func (n *Narrator) add(note Note) {
	n.newest = note
	n.newest.ID, n.newest.At = n.w.Events(), n.w.Now()
	n.book.Write(&n.newest)
}

// lacks reports whether a rule is openly off. A sentence must not reveal a seeded bug.
func (n *Narrator) lacks(rule string) bool { return slices.Contains(n.w.Without(), rule) }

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
			n.forced[id] = n.now()
		}
	}
}

// Remember keeps a server's status before the world reads the new one.
func (n *Narrator) Remember(st *raft.Status) {
	was := &n.was
	was.applied, was.yielding = st.Applied, st.Yielding
	was.role, was.term = st.Role, st.Term
	was.commit, was.config = st.Commit, st.ConfigIndex
	was.preVoting, was.votes = len(st.PreVotes) > 0, append(was.votes[:0], st.Votes...)
	was.joint.Outgoing = append(was.joint.Outgoing[:0], st.Config.Outgoing...)
	if len(was.joint.Outgoing) > 0 {
		was.joint.Voters = append(was.joint.Voters[:0], st.Config.Voters...)
	}
}

// Status narrates the differences between a server's status and the remembered one.
func (n *Narrator) Status(s Server) {
	was := &n.was
	if was.role == raft.Leader { // its own leadership is no silence
		n.heardLeader[s.ID].at = n.w.Now()
	}
	n.notePreVote(s, was.preVoting)
	n.noteConfig(s, was.config)
	n.noteRole(s, was.role, was.term, was.votes)
	n.noteYield(s, was.yielding)
	n.noteCommit(s, was.role, was.commit)
}

// Delivery narrates votes, snapshot chunks and stale AppendEntries on their arrival.
func (n *Narrator) Delivery(s Server, from raft.ID, m raft.Message) {
	n.was.next = nextFor(s, from)
	switch m := m.(type) {
	case *raft.RequestVote:
		if !m.Transfer {
			n.noteSticky(s, Note{Peer: from})
		}
	case *raft.PreVote:
		n.noteSticky(s, Note{Peer: from, PreVote: true})
	case *raft.PreVoteReply:
		if len(s.Status.PreVotes) > 0 && m.Asked == s.Status.Term {
			n.noteVote(request{from, s.ID, true}, m.Asked, m.Granted)
		}
	case *raft.RequestVoteReply:
		if s.Status.Role == raft.Candidate && m.Term == s.Status.Term {
			n.noteVote(request{from, s.ID, false}, m.Term, m.Granted)
		}
	case *raft.InstallSnapshot:
		n.hearLeader(s, m.Term)
		n.noteChunk(s, from, m)
	case *raft.AppendEntries:
		n.hearLeader(s, m.Term)
		if len(m.Entries) == 0 || m.Term >= s.Status.Term {
			return
		}
		note := Note{Says: saysLateAppend, Server: s.ID, Peer: from, Term: m.Term}
		note.otherTerm = s.Status.Term
		// The sender may have stepped down since it sent the message.
		if l := n.w.Server(from); l.Up && l.Status.Role == raft.Leader && l.Status.Term == m.Term {
			note.Says = saysStaleLeader
		}
		n.add(note)
	}
}

// hearLeader records that a server gets a message from the leader of a term.
func (n *Narrator) hearLeader(s Server, term raft.Term) {
	if term >= s.Status.Term {
		n.heardLeader[s.ID] = n.now()
	}
}

// Stop narrates that the world stopped a faulty machine.
func (n *Narrator) Stop(e script.Endpoint, reason string) {
	n.add(Note{Says: SaysMachineStopped, Server: e.Server, Named: clientSet(e.Client), Line: reason})
}

// Overflow narrates that the network has reached its capacity.
func (n *Narrator) Overflow(capacity int) {
	note := Note{Says: saysNetworkFull}
	note.amount = capacity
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
