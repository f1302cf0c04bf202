package inspector

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
)

// This file has the sections about the service on a server: the requests that wait, and the sessions.

// addWaitingSection lists the requests that wait for their log entry.
func (ins *inspector) addWaitingSection(s *cluster.ServerView) {
	t, list := &ins.Texts, s.KV.Waiting
	if len(list) == 0 {
		return
	}
	ins.addHeading("WAITING FOR THEIR INDEX")
	for i := range min(len(list), maxListed) {
		w := &list[i]
		name := t.Begin().Client(w.Client).Str(" #").Num(w.Seq).End()
		ins.addRow(name, t.Begin().Str("index ").Num(uint64(w.Index)).Str(", term ").Num(uint64(w.Term)).End())
	}
	ins.addOmittedCount(len(list))
}

// addReadersSection lists the Gets that wait for an answer and have no log entry.
func (ins *inspector) addReadersSection(s *cluster.ServerView) {
	t, list := &ins.Texts, s.KV.Reading
	if len(list) == 0 {
		return
	}
	ins.addHeading("PENDING GETS")
	for i := range min(len(list), maxListed) {
		r := &list[i]
		name := t.Begin().Client(r.Client).Str(" #").Num(r.Seq).End()
		t.Begin().Str("get ").Str(r.Key)
		// A Get first waits until a majority confirms the leader, and then until the server has applied r.Index.
		if r.Confirmed {
			t.Str(", until index ").Num(uint64(r.Index)).Str(" is applied")
		} else {
			t.Str(", until a majority answers")
		}
		ins.addRow(name, t.End())
	}
	ins.addOmittedCount(len(list))
}

// addSessionsSection lists the client sessions on a server.
func (ins *inspector) addSessionsSection(s *cluster.ServerView) {
	list := s.KV.Sessions
	if !s.Up || len(list) == 0 {
		return
	}
	t := ins.Texts.Begin().Str("SESSIONS")
	if s.KV.SessionLimit > 0 {
		t.Str(" · ").Num(uint64(len(list))).Str(" OF ").Num(uint64(s.KV.SessionLimit))
	}
	ins.addHeading(t.End())

	// In a full table, the next registration ends the session that was used least recently. SessionLimit is 0 if
	// clients do not register. That never equals the length here, because the list is not empty.
	endsNext := -1 // its index in list, or -1 if the table has room
	if len(list) == s.KV.SessionLimit {
		endsNext = leastRecentlyUsed(list)
	}
	for i := range min(len(list), maxListed) {
		ins.addSessionRow(&list[i], i == endsNext)
	}
	ins.addOmittedCount(len(list))
}

// leastRecentlyUsed returns the index of the session whose last use is oldest.
func leastRecentlyUsed(list []kv.Session) (oldest int) {
	for i := range list {
		if list[i].Used < list[oldest].Used {
			oldest = i
		}
	}
	return oldest
}

// addSessionRow adds the numbers of the requests that a session has applied. A client with one outstanding
// operation has "done up to #7". One with several can have gaps, as in "done below #5, #6, #8": it has
// acknowledged all replies below Lowest, and Kept and Seq are the later requests that took effect.
func (ins *inspector) addSessionRow(s *kv.Session, endsNext bool) {
	// ID is the index of the log entry that registered the session, and Used that of the last entry that used it. Both
	// are 0 if clients do not register.
	t := ins.Texts.Begin().Client(s.Client)
	if s.ID != 0 {
		t.Str(" · ").Num(uint64(s.ID))
	}
	label := t.End()

	t.Begin()
	switch {
	case s.Seq == 0:
		t.Str("nothing done yet")
	case s.Lowest == 0:
		t.Str("done up to #").Num(s.Seq)
	default:
		t.Str("done below #").Num(s.Lowest)
		for _, seq := range s.Kept {
			t.Str(", #").Num(seq)
		}
		if s.Seq >= s.Lowest {
			t.Str(", #").Num(s.Seq)
		}
	}

	if s.Used != 0 {
		t.Str(" · used by ").Num(uint64(s.Used))
	}
	if endsNext {
		ins.addColored(label, t.Str(" · ends next").End(), ins.Theme.Warning)
	} else {
		ins.addRow(label, t.End())
	}
}
