package story

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// stride is the number of events between two copies of the session in the search for an entry.
const stride = 8192

// search looks for an entry. The story begins earlier, with the operation in the entry, so the
// search returns to a copy of the session.
type search struct {
	copies []*cluster.Session // the start, and the newest two
}

func (*search) over() bool { return false }

func (f *search) observe(t *Teller, r *netsim.Record) {
	if r.Kind == resumed || r.ID%stride == 0 {
		if f.copies = append(f.copies, t.copy()); len(f.copies) > 3 {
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
		t.w = &replication{}
		t.w.observe(t, r)
		return
	}
	i := len(f.copies) - 1
	for i > 0 && !(Subject{Client: c.Client, Seq: c.Seq}).Before(f.copies[i]) {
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
	// expected means that the entry is still to come. A late request can cause one after the answer.
	expected bool
	before   [script.MaxServers + 1]standing // by ID, after the previous event
}

// standing is the part of a server's state that explains a delay.
type standing struct {
	known, up bool
	leads     raft.Term // 0 if it does not lead
	last      raft.Index
}

func (p *replication) over() bool {
	return !p.expected && (p.op == nil || p.op.answered) && !slices.ContainsFunc(p.entries, func(e *entry) bool { return !e.over })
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
		p.circumstances(t, r)
	}
	if p.op != nil {
		p.op.observe(t, r, t.about.Index == 0 || len(p.entries) == 0)
	}
	p.find(t, r)
	for _, e := range p.entries {
		if !e.over {
			e.observe(t, r, len(p.entries) > 1)
		}
		if e.lost && t.about.Index != 0 {
			p.op = nil // its answer belongs to another entry
		}
	}
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		p.before[s.ID] = standingOf(s)
	}
}

func standingOf(s *cluster.ServerView) standing {
	now := standing{known: true, up: s.Up, last: s.Raft.Last()}
	if leads(s) {
		now.leads = s.Raft.Term
	}
	return now
}

// circumstances tells of faults and changes of leader.
func (p *replication) circumstances(t *Teller, r *netsim.Record) {
	if text := fault(r); text != "" {
		t.tell(r, Other, raft.None, text)
	}
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		switch old, now := p.before[s.ID], standingOf(s); {
		case !old.known:
		case old.up && !now.up:
			t.tell(r, Stopped, s.ID, words.Upper(s.ID)+" "+t.view.Playback.Transition(s.ID, r.At, false))
		case !old.up && now.up:
			t.tell(r, Other, s.ID, words.Upper(s.ID)+" "+t.view.Playback.Transition(s.ID, r.At, true))
		case now.leads > old.leads && old.leads != 0:
			t.tell(r, Other, s.ID, fmt.Sprintf("%s sees term %d but stays leader", words.Upper(s.ID), now.leads))
		case now.leads > old.leads:
			t.tell(r, Elected, s.ID, fmt.Sprintf("%s wins term %d", words.Upper(s.ID), now.leads))
		case now.leads < old.leads && r.Kind == netsim.Timer && raft.TimerKey(r.Key) == raft.TimerQuorum:
			t.tell(r, Stopped, s.ID, words.Upper(s.ID)+" steps down: it has not heard from a majority that can store entries")
		case now.leads < old.leads:
			t.tell(r, Stopped, s.ID, words.Upper(s.ID)+" steps down")
		}
	}
}

// find adds the entries of the story that a leader has just appended.
func (p *replication) find(t *Teller, r *netsim.Record) {
	if t.about.Index != 0 {
		if s, e := t.about.entryIn(&t.view); e != nil && len(p.entries) == 0 {
			p.entries, p.expected = append(p.entries, propose(t, r, s.ID, *e)), false
		}
		return
	}
	for i := 0; p.op.invoked && i < len(t.view.Servers); i++ {
		s := &t.view.Servers[i]
		if !leads(s) || !p.before[s.ID].known {
			continue
		}
		for at := p.before[s.ID].last + 1; at <= s.Raft.Last(); at++ {
			if c, ok := command(s.Raft.Entry(at)); ok && c.Client == p.op.client && c.Seq == p.op.seq {
				p.entries = append(p.entries, propose(t, r, s.ID, *s.Raft.Entry(at)))
			}
		}
	}
}
