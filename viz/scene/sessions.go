package scene

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// The inspector shows the operations and sessions of clients, the sessions on each server, and the
// uncommitted entries of a leader.

func (ins *inspector) describeClient(c *cluster.ClientView) {
	t, th, v := &ins.texts, ins.theme, ins.View
	state := "IDLE"
	if c.Busy {
		state = "WAITING FOR A REPLY"
	}
	ins.section(t.begin().str("CLIENT ").client(c.ID).str(" · ").str(state).end())
	if c.Busy {
		ins.add("operation", t.begin().op(&c.Op).end())
		ins.add("sequence", t.begin().str("#").num(c.Seq).end())
		ins.add("asks", ins.asks(c.Server, c.Resting, c.Refused, c.Try))
		color := draw.Color(0)
		if c.Try > 1 {
			color = th.Warning
		}
		ins.addIn("try", t.begin().num(uint64(c.Try)).end(), color)
		ins.add("began", t.begin().clock(c.Since).str(" s, ").lasts(v.Now.Sub(c.Since)).str(" ago").end())
		ins.linkRow(0, c.Since)
	}
	ins.sessionRows(c)
	ins.add("queued", t.begin().num(uint64(c.Queued)).end())
	ins.add("completed", t.begin().num(uint64(c.Completed)).end())
	ins.eventRow("last event")
	if c.Completed == 0 {
		return
	}
	ins.section("LAST REPLY")
	ins.add("operation", t.begin().op(&c.LastOp).end())
	ins.add("sequence", t.begin().str("#").num(c.Last.Seq).end())
	if c.LastOp.Kind == kv.Get && !c.Last.Expired {
		ins.add("value", tailBytes(c.Last.Value, 60))
	} else if c.LastOp.Kind == kv.CompareAndSwap && !c.Last.Expired {
		ins.add("result", cluster.SwapResult(c.Last.Swapped))
	}
	if c.Last.Index > 0 {
		ins.add("index", t.begin().num(uint64(c.Last.Index)).end())
	}
	if c.Last.Expired {
		ins.addIn("expired", "may or may not have happened: its session had ended; no retry", th.Warning)
	}
	ins.add("tries", t.begin().num(uint64(c.Last.Tries)).end())
	failedSwap := c.LastOp.Kind == kv.CompareAndSwap && !c.Last.Swapped
	if c.Swallowed && failedSwap {
		ins.addIn("repeat", "ignored by the session table: it was executed once", th.OK)
	} else if c.Swallowed {
		ins.addIn("repeat", "ignored by the session table: it took effect once", th.OK)
	}
}

// asks names the server to which a client sends an operation.
func (ins *inspector) asks(server raft.ID, resting, refused bool, try uint32) string {
	switch {
	case resting && refused:
		return "nobody: backs off, its leader is busy"
	case resting:
		return "nobody: backs off after a refusal"
	case try == 0:
		return "nobody yet: has no session"
	}
	return ins.texts.begin().server(server).end()
}

// sessionRows adds the rows about a client's session and its other outstanding operations.
func (ins *inspector) sessionRows(c *cluster.ClientView) {
	t := &ins.texts
	switch g := &c.Registration; {
	case g.Seq != 0:
		asks := ins.asks(g.Server, g.Resting, g.Refused, g.Try)
		t.begin().str("registers, #").num(g.Seq).str(" · try ").num(uint64(g.Try)).str(" · asks ").str(asks)
		ins.addIn("session", t.end(), ins.theme.Warning)
	case c.Session != 0:
		ins.add("session", t.begin().num(uint64(c.Session)).end())
	}
	if c.Window < 2 {
		return
	}
	ins.add("window", t.begin().num(uint64(len(c.Outstanding))).str(" of ").num(uint64(c.Window)).str(" outstanding").end())
	for i := 1; i < len(c.Outstanding); i++ { // the first has its own row above
		o := &c.Outstanding[i]
		label, asks := t.begin().str("  #").num(o.Seq).end(), ins.asks(o.Server, o.Resting, o.Refused, o.Try)
		t.begin().op(&o.Op).str(" · ")
		if o.Try > 1 {
			t.str("try ").num(uint64(o.Try)).str(" · ")
		}
		ins.add(label, t.str("asks ").str(asks).end())
	}
}

// sessionsSection lists the client sessions on a server.
func (ins *inspector) sessionsSection(s *cluster.ServerView) {
	if !s.Up || len(s.KV.Sessions) == 0 {
		return
	}
	t := &ins.texts
	t.begin().str("SESSIONS")
	if s.KV.SessionLimit > 0 {
		t.str(" · ").num(uint64(len(s.KV.Sessions))).str(" OF ").num(uint64(s.KV.SessionLimit))
	}
	ins.section(t.end())
	next := -1
	if len(s.KV.Sessions) == s.KV.SessionLimit {
		next = 0
		for i := range s.KV.Sessions {
			if s.KV.Sessions[i].Used < s.KV.Sessions[next].Used {
				next = i
			}
		}
	}
	for i := range min(len(s.KV.Sessions), listed) {
		e := &s.KV.Sessions[i]
		name := t.begin().client(e.Client)
		if e.ID != 0 {
			name.str(" · ").num(uint64(e.ID))
		}
		label := name.end()
		color := draw.Color(0)
		switch t.begin(); {
		case e.Seq == 0:
			t.str("nothing done yet")
		case e.Lowest == 0:
			t.str("done up to #").num(e.Seq)
		default:
			t.str("done below #").num(e.Lowest)
			for _, seq := range e.Kept {
				t.str(", #").num(seq)
			}
			if e.Seq >= e.Lowest {
				t.str(", #").num(e.Seq)
			}
		}
		if e.Used != 0 {
			t.str(" · used by ").num(uint64(e.Used))
		}
		if i == next {
			t.str(" · ends next")
			color = ins.theme.Warning
		}
		ins.addIn(label, t.end(), color)
	}
	ins.more(len(s.KV.Sessions))
}

// sessionOf adds the rows about the session of a command.
func (ins *inspector) sessionOf(c *kv.Command) {
	if c.Session != 0 {
		ins.add("session", ins.texts.begin().num(uint64(c.Session)).end())
	}
	if c.Lowest != 0 {
		ins.add("waits from", ins.texts.begin().str("#").num(c.Lowest).str(" on").end())
	}
}

// uncommittedRow adds the size of a leader's uncommitted entries, if it is at least an eighth of
// the limit.
func (ins *inspector) uncommittedRow(s *cluster.ServerView) {
	n, limit := s.Raft.Uncommitted, s.Raft.UncommittedLimit
	if limit == 0 || n < limit/8 {
		return
	}
	color := draw.Color(0)
	if n >= limit/4*3 {
		color = ins.theme.Warning
	}
	ins.addIn("uncommitted", ins.texts.begin().num(uint64(n)).str(" of ").num(uint64(limit)).str(" bytes").end(), color)
}
