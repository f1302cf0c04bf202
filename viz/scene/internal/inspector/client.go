package inspector

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/words"
)

// valueBytes is the length of the end of a value that a row shows.
const valueBytes = 60

func (ins *inspector) describeClient(c *cluster.ClientView) {
	state := "IDLE"
	if c.Busy {
		state = "WAITING FOR A REPLY"
	}
	ins.section(ins.Texts.Begin().Str("CLIENT ").Client(c.ID).Str(" · ").Str(state).End())
	if c.Busy {
		ins.outstandingRows(c)
	}
	ins.sessionRows(c)
	ins.number("queued", uint64(c.Queued))
	ins.number("completed", uint64(c.Completed))
	ins.eventRow("last event")
	if c.Completed > 0 {
		ins.lastReplySection(c)
	}
}

func (ins *inspector) outstandingRows(c *cluster.ClientView) {
	t := &ins.Texts
	ins.add("operation", t.Begin().Op(&c.Op).End())
	ins.add("sequence", t.Begin().Str("#").Num(c.Seq).End())
	ins.add("asks", ins.asks(c.Server, c.Resting, c.Refused, c.Try))
	color := draw.Color(0)
	if c.Try > 1 {
		color = ins.Theme.Warning
	}
	ins.addIn("try", t.Begin().Num(uint64(c.Try)).End(), color)
	ins.add("began", t.Begin().Clock(c.Since).Str(" s, ").Duration(ins.View.Now.Sub(c.Since)).Str(" ago").End())
	ins.linkRow(0, c.Since)
}

func (ins *inspector) lastReplySection(c *cluster.ClientView) {
	t, th := &ins.Texts, ins.Theme
	isSwap := c.LastOp.Kind == kv.CompareAndSwap
	ins.section("LAST REPLY")
	ins.add("operation", t.Begin().Op(&c.LastOp).End())
	ins.add("sequence", t.Begin().Str("#").Num(c.Last.Seq).End())
	switch {
	case c.Last.Expired:
	case c.LastOp.Kind == kv.Get:
		ins.add("value", words.ShortValue(c.Last.Value, valueBytes))
	case isSwap:
		ins.add("result", cluster.SwapResult(c.Last.Swapped))
	}
	if c.Last.Index > 0 {
		ins.number("index", uint64(c.Last.Index))
	}
	if c.Last.Expired {
		ins.addIn("expired", "may or may not have happened: its session had ended; no retry", th.Warning)
	}
	ins.number("tries", uint64(c.Last.Tries))

	switch {
	case !c.Swallowed:
	case isSwap && !c.Last.Swapped:
		ins.addIn("repeat", "ignored by the session table: it was executed once", th.OK)
	default:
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
	return ins.Texts.Begin().Server(server).End()
}

// sessionRows adds the rows about a client's session and its other outstanding operations.
func (ins *inspector) sessionRows(c *cluster.ClientView) {
	t := &ins.Texts
	switch g := &c.Registration; {
	case g.Seq != 0:
		asks := ins.asks(g.Server, g.Resting, g.Refused, g.Try)
		t.Begin().Str("registers, #").Num(g.Seq).Str(" · try ").Num(uint64(g.Try)).Str(" · asks ").Str(asks)
		ins.addIn("session", t.End(), ins.Theme.Warning)
	case c.Session != 0:
		ins.add("session", t.Begin().Num(uint64(c.Session)).End())
	}
	if c.Window < 2 {
		return
	}
	ins.add("window", t.Begin().Num(uint64(len(c.Outstanding))).Str(" of ").Num(uint64(c.Window)).Str(" outstanding").End())
	for i := 1; i < len(c.Outstanding); i++ { // the first has its own row above
		o := &c.Outstanding[i]
		label := t.Begin().Str("  #").Num(o.Seq).End()
		asks := ins.asks(o.Server, o.Resting, o.Refused, o.Try)
		t.Begin().Op(&o.Op).Str(" · ")
		if o.Try > 1 {
			t.Str("try ").Num(uint64(o.Try)).Str(" · ")
		}
		ins.add(label, t.Str("asks ").Str(asks).End())
	}
}

// sessionOf adds the rows about the session of a command.
func (ins *inspector) sessionOf(c *kv.Command) {
	if c.Session != 0 {
		ins.add("session", ins.Texts.Begin().Num(uint64(c.Session)).End())
	}
	if c.Lowest != 0 {
		ins.add("waits from", ins.Texts.Begin().Str("#").Num(c.Lowest).Str(" on").End())
	}
}
