package cluster

import (
	"fmt"
	"maps"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// narrator turns the observer's events into sentences. It exists only with Options.Narrate,
// because a sentence costs more than its event. The files narrate_*.go have the sentences.
type narrator struct {
	w *World // read only
	notebook
	was    before
	client kv.ClientStatus // reused by noteReply
	action int             // number of the note of the current action
	// told has the last sentence about each membership change, by the event of its action.
	told map[netsim.EventID]string
}

// before is the state of a server before its current step.
type before struct {
	role           raft.Role
	term           raft.Term
	commit, config raft.Index
	applied        raft.Index
	preVoting      bool
	votes          []raft.ID
	joint          raft.Config // the configuration, if it has Outgoing
	next           raft.Index  // a leader's next index for the sender of the current message
}

// clone returns a narrator with the same notes for another world.
func (n *narrator) clone(world *World) *narrator {
	return &narrator{w: world, notebook: n.notebook.clone(), told: maps.Clone(n.told)}
}

// add writes a sentence about the current event.
func (n *narrator) add(kind NoteKind, id raft.ID, term raft.Term, format string, args ...any) {
	n.say(kind, id, term, fmt.Sprintf(format, args...))
}

// say is add for a complete text. The sentences of each operation and each commit use it, because
// formatting them would take a seventh of a narrated run.
func (n *narrator) say(kind NoteKind, id raft.ID, term raft.Term, text string) {
	n.write(Note{ID: n.w.event, At: n.w.sim.Now(), Kind: kind, Text: text, Server: id, Term: term})
}

// lacks reports whether a rule is openly off. A sentence must not reveal a seeded bug.
func (n *narrator) lacks(rule string) bool { return slices.Contains(n.w.without, rule) }

// received returns the message that a server receives in the current event, or nil.
func (n *narrator) received(s *server) any {
	if ev := &n.w.happening; ev.Kind == netsim.Delivery && ev.Node == s.node {
		return ev.Payload
	}
	return nil
}

// reserveAction reserves the note of an action, so that it precedes the notes of its effects.
func (n *narrator) reserveAction() {
	n.action = n.next()
	n.add(NoteAction, raft.None, 0, "")
}

// releaseAction removes the reserved note, which must be the last one.
func (n *narrator) releaseAction() { n.list, n.action = n.list[:len(n.list)-1], -1 }

// noteAction fills in the reserved note.
func (n *narrator) noteAction(text string, fault bool) {
	if i := n.action - n.dropped; i >= 0 {
		n.list[i].Text, n.list[i].Fault = text, fault
	}
}

// remember keeps a server's status before the world reads the new one.
func (n *narrator) remember(st *raft.Status) {
	was := &n.was
	was.applied = st.Applied
	was.role, was.term, was.commit, was.config = st.Role, st.Term, st.Commit, st.ConfigIndex
	was.preVoting, was.votes = len(st.PreVotes) > 0, append(was.votes[:0], st.Votes...)
	if was.joint.Outgoing = append(was.joint.Outgoing[:0], st.Config.Outgoing...); len(was.joint.Outgoing) > 0 {
		was.joint.Voters = append(was.joint.Voters[:0], st.Config.Voters...)
	}
}

// noteStatus narrates the differences between a server's status and the remembered one.
func (n *narrator) noteStatus(s *server) {
	was := &n.was
	n.notePreVote(s, was.preVoting)
	n.noteConfig(s, was.config)
	n.noteRole(s, was.role, was.term, was.votes)
	n.noteCommit(s, was.role, was.commit)
}

// noteDelivery narrates votes, snapshot chunks and stale appends on their arrival.
func (n *narrator) noteDelivery(s *server, from raft.ID, m raft.Message) {
	n.was.next = nextFor(s, from)
	switch m := m.(type) {
	case *raft.RequestVote:
		if !m.Transfer {
			n.noteSticky(s, from)
		}
	case *raft.PreVote:
		n.noteSticky(s, from)
	case *raft.PreVoteReply:
		if len(s.status.PreVotes) == 0 || m.Asked != s.status.Term {
			return
		}
		would, why := "would", ""
		if !m.Granted {
			would, why = "would not", n.behind(s, from)
		}
		n.add(NoteOther, s.id, m.Asked, "%s %s vote for %s in term %d%s", name(from), would, name(s.id), m.Asked+1, why)
	case *raft.RequestVoteReply:
		if s.status.Role == raft.Candidate && m.Term == s.status.Term {
			if m.Granted {
				n.add(NoteOther, s.id, m.Term, "%s receives the vote of %s in term %d", name(s.id), name(from), m.Term)
			} else {
				n.add(NoteOther, s.id, m.Term, "%s has refused %s its vote in term %d%s", name(from), name(s.id), m.Term, n.whyNoVote(s, from))
			}
		}
	case *raft.InstallSnapshot:
		n.noteChunk(s, from, m)
	case *raft.AppendEntries:
		if len(m.Entries) == 0 || m.Term >= s.status.Term {
			return
		}
		// The sender may have stepped down since it sent the message.
		if l := &n.w.servers[from-1]; l.up && l.status.Role == raft.Leader && l.status.Term == m.Term {
			n.add(NoteOther, s.id, m.Term, "%s hears from %s, which still believes it leads term %d", name(s.id), name(from), m.Term)
		} else {
			n.add(NoteOther, s.id, m.Term, "%s, in term %d, gets a late append that %s sent as leader of term %d",
				name(s.id), s.status.Term, name(from), m.Term)
		}
	}
}

// noteStop narrates that the world stopped a faulty machine.
func (n *narrator) noteStop(e script.Endpoint, reason string) {
	n.add(NoteOther, e.Server, 0, "%s stops: %s", endpointName(e), reason)
}

func (n *narrator) noteOverflow() {
	n.add(NoteOther, raft.None, 0, "The network is full: %d messages are in flight, and further ones are lost", brim)
}

func (n *narrator) noteEnd(reason error) { n.add(NoteOther, raft.None, 0, "%v", reason) }

func (n *narrator) noteViolations(list []check.Violation) {
	for i := range list {
		v := &list[i]
		if n.w.code.Playback != nil {
			n.add(NoteViolation, v.Server, 0, "Failed (%s): %s", v.Property, v.Text)
			continue
		}
		n.add(NoteViolation, v.Server, 0, "Violation of %s: %s", v.Property, v.Text)
	}
}
