package story

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// serverStates holds each server's state as of the previous event, indexed by ID, for comparison with the current view.
type serverStates [script.MaxServers + 1]serverState

// serverState is the part of a server's state that explains a delay.
type serverState struct {
	known, up  bool
	leaderTerm raft.Term // 0 if it does not lead
	lastIndex  raft.Index
}

func stateOf(s *cluster.ServerView) serverState {
	now := serverState{known: true, up: s.Up, lastIndex: s.Raft.Last()}
	if s.Leads() {
		now.leaderTerm = s.Raft.Term
	}
	return now
}

func (before *serverStates) remember(v *cluster.View) {
	for i := range v.Servers {
		s := &v.Servers[i]
		before[s.ID] = stateOf(s)
	}
}

// tellFaultsAndLeaders reports an event's faults and leader changes, since they can explain a delay.
func (before *serverStates) tellFaultsAndLeaders(t *Teller, r *netsim.Record) {
	if text := faultText(r); text != "" {
		t.tell(r, Other, raft.None, text)
	}
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		switch old, now := before[s.ID], stateOf(s); {
		case !old.known:
		case old.up && !now.up:
			t.tell(r, Stopped, s.ID, words.Upper(s.ID)+" "+t.view.Playback.Transition(s.ID, r.At, false))
		case !old.up && now.up:
			t.tell(r, Other, s.ID, words.Upper(s.ID)+" "+t.view.Playback.Transition(s.ID, r.At, true))
		case now.leaderTerm > old.leaderTerm && old.leaderTerm != 0:
			t.tell(r, Other, s.ID, fmt.Sprintf("%s sees term %d but stays leader", words.Upper(s.ID), now.leaderTerm))
		case now.leaderTerm > old.leaderTerm:
			t.tell(r, Elected, s.ID, fmt.Sprintf("%s wins term %d", words.Upper(s.ID), now.leaderTerm))
		case now.leaderTerm < old.leaderTerm:
			t.tell(r, Stopped, s.ID, words.Upper(s.ID)+" "+stepDownText(r))
		}
	}
}

// stepDownText describes a server stepping down in event r.
func stepDownText(r *netsim.Record) string {
	if r.Kind == netsim.Timer && raft.TimerKey(r.Key) == raft.TimerQuorum {
		return "steps down: it has not heard from a majority that can store entries"
	}
	return "steps down"
}

type proposal struct {
	leader raft.ID
	entry  raft.Entry
}

// newProposals returns the entries for op that leaders appended in the last event.
func (before *serverStates) newProposals(v *cluster.View, op *operation) (found []proposal) {
	if !op.invoked {
		return nil
	}
	for i := range v.Servers {
		s := &v.Servers[i]
		if !s.Leads() || !before[s.ID].known {
			continue
		}
		for at := before[s.ID].lastIndex + 1; at <= s.Raft.Last(); at++ {
			e := s.Raft.Entry(at)
			if c, ok := clientCommand(e); ok && op.is(c.Client, c.Seq) {
				found = append(found, proposal{s.ID, *e})
			}
		}
	}
	return found
}

// clientCommand decodes an entry, and reports whether it holds a client operation.
func clientCommand(e *raft.Entry) (kv.Command, bool) {
	if e == nil || e.Kind != raft.EntryCommand {
		return kv.Command{}, false
	}
	c, err := kv.DecodeCommand(e.Data)
	return c, err == nil && c.Client != 0 && c.Op.Kind != kv.Expire
}
