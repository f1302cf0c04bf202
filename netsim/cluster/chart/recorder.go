package chart

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

// recorder writes the events of a session into pages.
type recorder struct {
	session      *cluster.Session
	page         *Page
	previousPage *Page                                 // or nil
	servers      [script.MaxServers + 1]cluster.Glance // by ID, after the last event
	openBefore   []cluster.Completion                  // reused memory of recordOperations
	nextNote     int                                   // number of the next note
	reconfigured int                                   // last value of Judge.Reconfigured
}

// start begins with a session at the start of its run or at the end of a page.
func (r *recorder) start(s *cluster.Session) {
	*r = recorder{session: s}
	s.KeepCompletions()
	_, r.nextNote = s.Notes(0)
}

// beginPage begins a page with the present state of the session.
func (r *recorder) beginPage() {
	now := r.session.Now()
	p := &Page{number: int(r.session.Events() / pageEvents), From: now, To: now, Events: make([]Event, 0, pageEvents)}
	r.previousPage, r.page = r.page, p
	if p.number == 0 {
		p.Events = append(p.Events, Event{Record: netsim.Record{ID: 1, Kind: cluster.KindStart}})
	}
	for id := raft.ID(1); id <= script.MaxServers; id++ {
		r.servers[id] = r.session.Glance(id)
		if !r.servers[id].Away {
			p.States = append(p.States, State{now, id, r.servers[id]})
		}
	}
	p.Open = r.session.Outstanding(nil)
	p.Splits = append(p.Splits, splitOf(r.session.World))
}

// record adds up to limit events to the current page, but none after the event last. It returns the page, and
// the number of steps that it has taken.
func (r *recorder) record(last netsim.EventID, limit int) (p *Page, steps int) {
	if r.page == nil || r.page.isFull() {
		r.beginPage()
	}
	p = r.page
	for steps < limit && p.last() < last && !p.isFull() && !p.broken {
		p.broken = !r.step()
		steps++
	}
	p.Flying = r.session.InFlight(p.Flying[:0])
	return p, steps
}

// The nodes of the network are the servers from 1 on, then the clients, and last the operator, who changes the
// membership. An event without a node, such as an action, has the node 0.
func (e *Event) atServer() bool   { return e.Node != 0 && e.Node <= script.MaxServers }
func (e *Event) atClient() bool   { return e.Node > script.MaxServers && !e.atOperator() }
func (e *Event) atOperator() bool { return int(e.Node) >= Nodes }

// step records one event, and reports whether there was one.
func (r *recorder) step() bool {
	s, p := r.session, r.page
	sent := netsim.EventID(s.Stats().Messages)
	recordedAll := s.Events() == p.last() // otherwise the session is ahead, and its trace has the next event
	if recordedAll && !s.Step() {
		return false
	}
	rec, ok := s.Trace(p.last() + 1)
	if !ok {
		return false
	}

	p.Events = append(p.Events, Event{Record: *rec, sent: sent})
	p.To = rec.At
	e := &p.Events[len(p.Events)-1]
	r.classify(e)
	r.narrate(e)
	if !e.atServer() {
		r.recordOperations(e)
	}
	r.recordChanges(e)
	if e.Kind == cluster.KindAction && !story.Commentary(rec) {
		r.mark(e, Acted, raft.None, 0, 0)
	}
	return true
}

// recordChanges records the changes of servers and links in an event. To save time, it looks only at the
// event's own server, unless the event can affect others.
func (r *recorder) recordChanges(e *Event) {
	reconfigured := r.session.Judge().Reconfigured()
	mayChangeAll := e.Kind == cluster.KindAction || e.atOperator() || reconfigured != r.reconfigured
	r.reconfigured = reconfigured
	if !mayChangeAll {
		if !e.atClient() {
			r.recordServer(e, raft.ID(e.Node))
		}
		return
	}

	for id := raft.ID(1); id <= script.MaxServers; id++ {
		r.recordServer(e, id)
	}
	p := r.page
	if split := splitOf(r.session.World); !split.Same(&p.Splits[len(p.Splits)-1]) {
		p.Splits = append(p.Splits, split)
	}
}

// recordOperations records the operations that an event ended. One that its client gave up has no completion.
func (r *recorder) recordOperations(e *Event) {
	p := r.page
	done := r.session.TakeCompleted()
	p.Done = append(p.Done, done...)

	// Swap the two lists, so that the new one overwrites the memory of the oldest.
	r.openBefore, p.Open = p.Open, r.openBefore
	p.Open = r.session.Outstanding(p.Open[:0])

	for _, old := range r.openBefore {
		same := func(c cluster.Completion) bool {
			return c.Client == old.Client && c.Invoked == old.Invoked && c.Op == old.Op
		}
		concernsClient := e.Node == 0 || e.Node == ClientNode(old.Client)
		if concernsClient && !slices.ContainsFunc(done, same) && !slices.ContainsFunc(p.Open, same) {
			old.At = e.At
			old.Result.Expired = true
			p.Done = append(p.Done, old)
		}
	}
}

// classify sets the topic and the term of a message.
func (r *recorder) classify(e *Event) {
	if e.Kind != netsim.Delivery && e.Kind != netsim.Lost {
		return
	}
	e.Topic, e.Term = TopicOf(e.Payload)

	// The acceptance of a heartbeat is a heartbeat too. Only its cause shows that.
	if reply, ok := e.Payload.(*raft.AppendEntriesReply); ok && reply.Success {
		cause := cmp.Or(r.page.event(e.Cause), r.previousPage.event(e.Cause))
		if cause != nil && cause.Topic == Heartbeat {
			e.Topic = Heartbeat
		}
	}
}

// narrate takes the notes of an event.
func (r *recorder) narrate(e *Event) {
	var notes []cluster.Note
	notes, r.nextNote = r.session.Notes(r.nextNote)
	for _, n := range notes {
		e.Note = n.Text
		switch {
		case n.Kind == cluster.NoteViolation:
			r.mark(e, Violated, n.Server, 0, 0)
		case n.Kind == cluster.NoteElection && e.Kind != netsim.Delivery:
			r.mark(e, TimedOut, n.Server, n.Term, 0)
		}
	}
}

func (r *recorder) mark(e *Event, kind MarkKind, id raft.ID, term raft.Term, index raft.Index) {
	r.page.Marks = append(r.page.Marks, Mark{kind, id, e.ID, e.At, term, index})
}

// recordServer records the changes of a server in an event.
func (r *recorder) recordServer(e *Event, id raft.ID) {
	old, now := r.servers[id], r.session.Glance(id)
	if old == now {
		return
	}
	r.servers[id] = now
	roleOrTermChanged := old.Role != now.Role || old.Term != now.Term
	presenceChanged := old.Up != now.Up || old.Paused != now.Paused || old.Away != now.Away
	if roleOrTermChanged || presenceChanged {
		r.page.States = append(r.page.States, State{e.At, id, now})
	}

	leads := now.Up && now.Role == raft.Leader
	switch {
	case old.Away || now.Away:
		return
	case old.Up && !now.Up:
		r.mark(e, Crashed, id, old.Term, 0)
	case !old.Up && now.Up:
		r.mark(e, Restarted, id, now.Term, 0)
	case leads && old.Role != raft.Leader:
		r.mark(e, Won, id, now.Term, 0)
	case !leads && old.Up && old.Role == raft.Leader:
		r.mark(e, SteppedDown, id, old.Term, 0)
	}
	if leads && now.Commit > old.Commit {
		r.mark(e, Committed, id, now.Term, now.Commit)
	}
	if now.StoredTerm != 0 && (now.Stored > old.Stored || now.StoredTerm != old.StoredTerm) {
		r.mark(e, Stored, id, now.StoredTerm, now.Stored)
	}
}
