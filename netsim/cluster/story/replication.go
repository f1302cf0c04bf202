package story

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// copyInterval is the number of events between two copies of the session in the search for an entry.
const copyInterval = 8192

// search looks for an entry. The story begins earlier, with the operation in the entry, but only the entry
// says which operation that is. So the search then returns to an earlier copy of the session, and hands
// over to a replication.
type search struct {
	copies []*cluster.Session // the start, and the newest two
}

func (*search) over() bool { return false }

func (f *search) observe(t *Teller, r *netsim.Record) {
	if r.Kind == kindInitialState || r.ID%copyInterval == 0 {
		f.copies = append(f.copies, t.cloneSession())
		if len(f.copies) > 3 {
			f.copies = slices.Delete(f.copies, 1, 2)
		}
	}

	_, found := t.about.entryIn(&t.view)
	if found == nil {
		return
	}
	t.about.Term = found.Term
	c, ok := command(found)
	if !ok {
		t.watcher = &replication{}
		t.watcher.observe(t, r)
		return
	}

	// Return to the newest copy that is certain to precede the operation.
	opSubject := Subject{Client: c.Client, Seq: c.Seq}
	i := len(f.copies) - 1
	for i > 0 && !opSubject.Before(f.copies[i]) {
		i--
	}
	t.watch(f.copies[i], &replication{expected: true, op: &operation{client: c.Client, seq: c.Seq}})
}

// entryIn returns the entry of a subject and a server that has it, or nil.
func (s Subject) entryIn(v *cluster.View) (*cluster.ServerView, *raft.Entry) {
	for i := range v.Servers {
		if e := v.Servers[i].Raft.Entry(s.Index); e != nil && (s.Term == 0 || e.Term == s.Term) {
			return &v.Servers[i], e
		}
	}
	return nil, nil
}

// command returns the operation of a client in an entry.
func command(e *raft.Entry) (kv.Command, bool) {
	if e == nil || e.Kind != raft.EntryCommand {
		return kv.Command{}, false
	}
	c, err := kv.DecodeCommand(e.Data)
	return c, err == nil && c.Client != 0 && c.Op.Kind != kv.Expire
}

// replication watches an operation with all its entries, or one entry with its operation. Until the
// commit, it also tells of the faults and the changes of leader that explain a delay.
type replication struct {
	op      *operation // nil for an entry without one
	entries []*entry
	retries retries // in the story of an entry
	// expected means that the entry is still to come. A late request can cause one after the answer.
	expected bool
	before   [script.MaxServers + 1]serverState // by ID, after the previous event
}

// serverState is the part of a server's state that explains a delay.
type serverState struct {
	known, up  bool
	leaderTerm raft.Term // 0 if it does not lead
	lastIndex  raft.Index
}

func (p *replication) over() bool {
	operationIsOver := p.op == nil || p.op.answered
	hasOpenEntry := slices.ContainsFunc(p.entries, func(e *entry) bool { return !e.over })
	return !p.expected && operationIsOver && !hasOpenEntry
}

// waits reports whether the story has begun and its result is open.
func (p *replication) waits(t *Teller) bool {
	if t.about.Index != 0 && len(p.entries) > 0 {
		return !p.entries[0].committed && !p.entries[0].lost
	}
	return p.op != nil && p.op.invoked && !p.op.answered
}

func (p *replication) observe(t *Teller, r *netsim.Record) {
	if p.waits(t) {
		p.tellFaultsAndLeaders(t, r)
	}
	if p.op != nil {
		// The story of an entry leaves out the tries after its proposal.
		withTries := t.about.Index == 0 || len(p.entries) == 0
		p.op.observe(t, r, withTries)
	}
	p.findEntries(t, r)
	for _, e := range p.entries {
		if !e.over {
			e.observe(t, r, len(p.entries) > 1)
		}
		if e.lost && t.about.Index != 0 && p.op != nil && !p.op.invoked {
			p.op = nil // no client waits for an entry of the given logs
		}
	}
	p.retries.tellCommits(t, r)
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		p.before[s.ID] = stateOf(s)
	}
}

func stateOf(s *cluster.ServerView) serverState {
	now := serverState{known: true, up: s.Up, lastIndex: s.Raft.Last()}
	if leads(s) {
		now.leaderTerm = s.Raft.Term
	}
	return now
}

// tellFaultsAndLeaders tells of faults and changes of leader.
func (p *replication) tellFaultsAndLeaders(t *Teller, r *netsim.Record) {
	if text := faultText(r); text != "" {
		t.tell(r, Other, raft.None, text)
	}
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		switch old, now := p.before[s.ID], stateOf(s); {
		case !old.known:
		case old.up && !now.up:
			t.tell(r, Stopped, s.ID, words.Upper(s.ID)+" "+t.view.Playback.Transition(s.ID, r.At, false))
		case !old.up && now.up:
			t.tell(r, Other, s.ID, words.Upper(s.ID)+" "+t.view.Playback.Transition(s.ID, r.At, true))
		case now.leaderTerm > old.leaderTerm && old.leaderTerm != 0:
			t.tell(r, Other, s.ID, fmt.Sprintf("%s sees term %d but stays leader", words.Upper(s.ID), now.leaderTerm))
		case now.leaderTerm > old.leaderTerm:
			t.tell(r, Elected, s.ID, fmt.Sprintf("%s wins term %d", words.Upper(s.ID), now.leaderTerm))
		case now.leaderTerm < old.leaderTerm && r.Kind == netsim.Timer && raft.TimerKey(r.Key) == raft.TimerQuorum:
			t.tell(r, Stopped, s.ID, words.Upper(s.ID)+" steps down: it has not heard from a majority that can store entries")
		case now.leaderTerm < old.leaderTerm:
			t.tell(r, Stopped, s.ID, words.Upper(s.ID)+" steps down")
		}
	}
}

// findEntries adds the entries of the story that a leader has just appended.
func (p *replication) findEntries(t *Teller, r *netsim.Record) {
	if t.about.Index != 0 && len(p.entries) == 0 {
		if s, e := t.about.entryIn(&t.view); e != nil {
			p.retries.firstTry = tryOf(r)
			p.entries = append(p.entries, tellProposal(t, r, s.ID, *e))
			p.expected = false
		}
		return
	}

	// An operation has one entry for each of its requests that a leader has proposed.
	if p.op == nil || !p.op.invoked {
		return
	}
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		if !leads(s) || !p.before[s.ID].known {
			continue
		}
		for at := p.before[s.ID].lastIndex + 1; at <= s.Raft.Last(); at++ {
			if c, ok := command(s.Raft.Entry(at)); ok && c.Client == p.op.client && c.Seq == p.op.seq {
				p.addEntry(t, r, s.ID, *s.Raft.Entry(at))
			}
		}
	}
}

// addEntry tells of a further entry of the operation. The story of an entry needs it only if the leader lacks that entry.
func (p *replication) addEntry(t *Teller, r *netsim.Record, leader raft.ID, e raft.Entry) {
	if t.about.Index == 0 {
		p.entries = append(p.entries, tellProposal(t, r, leader, e))
	} else if subject := p.entries[0]; !subject.committed && !subject.servers[leader].logged {
		p.retries.tellProposal(t, r, p.op.client, leader, e)
	}
}
