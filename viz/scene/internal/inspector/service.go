package inspector

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
)

// This file covers a server's key-value service: pending requests and sessions.

// addWaitingSection lists the requests waiting on their log entries.
func addWaitingSection(rows *table, list []kv.Waiter) {
	t := rows.texts
	if len(list) == 0 {
		return
	}
	rows.addHeading("REQUESTS WAITING TO BE APPLIED")
	for i := range min(len(list), maxListed) {
		w := &list[i]
		name := t.Begin().Client(w.Client).Str(" #").Num(w.Seq).End()
		rows.add(name, t.Begin().Str("index ").Num(uint64(w.Index)).Str(", term ").Num(uint64(w.Term)).End())
	}
	rows.addOmittedCount(len(list))
}

// addReadersSection lists the pending Gets that bypass the log.
func addReadersSection(rows *table, list []kv.Reader) {
	t := rows.texts
	if len(list) == 0 {
		return
	}
	rows.addHeading("PENDING GETS")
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
		rows.add(name, t.End())
	}
	rows.addOmittedCount(len(list))
}

// addSessionsSection lists the client sessions on a server.
func addSessionsSection(rows *table, s *cluster.ServerView) {
	list := s.KV.Sessions
	if !s.Up || len(list) == 0 {
		return
	}
	t := rows.texts.Begin().Str("SESSIONS")
	if s.KV.SessionLimit > 0 {
		t.Str(" · ").Num(uint64(len(list))).Str(" OF ").Num(uint64(s.KV.SessionLimit))
	}
	rows.addHeading(t.End())

	// When the table is full, the next registration evicts the least recently used session. SessionLimit is 0 if
	// clients don't register, which never matches because the list isn't empty.
	isFull := len(list) == s.KV.SessionLimit
	oldest := leastRecentlyUsed(list)
	for i := range min(len(list), maxListed) {
		addSessionRow(rows, &list[i], isFull && i == oldest)
	}
	rows.addOmittedCount(len(list))
}

// leastRecentlyUsed returns the index in list of the session that has been idle the longest.
func leastRecentlyUsed(list []kv.Session) (oldest int) {
	for i := range list {
		if list[i].Used < list[oldest].Used {
			oldest = i
		}
	}
	return oldest
}

// addSessionRow shows which sequence numbers a session has applied. With one operation outstanding at a time, it reads
// "done up to #7". With several there can be gaps, as in "done below #5, #6, #8": the client has acknowledged every
// reply below Lowest, and Kept and Seq are later requests that took effect.
func addSessionRow(rows *table, s *kv.Session, evictedNext bool) {
	// ID and Used are the log indexes at which the session was registered and last used. Both are 0 if clients don't
	// register.
	t := rows.texts.Begin().Client(s.Client)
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
		t.Str(" · last used at index ").Num(uint64(s.Used))
	}
	if evictedNext {
		rows.addColored(label, t.Str(" · next to expire").End(), warning)
	} else {
		rows.add(label, t.End())
	}
}
