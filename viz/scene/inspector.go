package scene

import (
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// inspector describes one thing as a list of rows.
type inspector struct {
	*canvas
	View *cluster.View
	*inspectorRows
}

type inspectorRows struct{ rows []row }

// row is a line of the inspector: a heading without a value, or a label with a value.
type row struct {
	label, value string
	color        draw.Color // the colour of the value; 0 is the normal text colour
	tall         float32    // its height
	margin       float32    // the part of tall above the text, which makes a link large enough to press
	linked       bool       // the value is a link
	to           instant    // the target of the link
}

// Inspector describes the selected thing, or the cluster if nothing is selected. top is the scroll
// position in points; it is limited to the end of the content. Inspector returns the height of the
// whole content.
func (f *Frame) Inspector(area draw.Rect, top float32) (height float32) {
	ins := f.inspector()
	ins.rows = ins.rows[:0]
	ins.describe()
	ins.List.Clip(area)
	ins.Tree.Add(ui.Node{ID: "inspector", Role: ui.RoleGroup, Label: ins.rows[0].label, Rect: area, Focusable: true})
	pad := ins.pt(12)
	labels := min(ins.pt(98), area.W*0.36) // room for "prevLogIndex"
	line := ins.pt(18)
	wrap := func(r *row) {
		ins.lines = text.AppendWrap(ins.lines[:0], draw.Sans, ins.pt(sizeNote), r.value, area.W-2*pad-labels)
	}
	height = 2 * ins.pt(8)
	for i := range ins.rows {
		r := &ins.rows[i]
		switch {
		case r.value != "":
			wrap(r)
			r.tall = float32(max(len(ins.lines), 1))*ins.pt(17) + ins.pt(3)
			if r.linked {
				r.margin = max(ins.Options.hit()-r.tall, 0) / 2
				r.tall += 2 * r.margin
			}
		case i > 0:
			r.tall = ins.pt(9) + line + ins.pt(2)
		default:
			r.tall = line + ins.pt(2)
		}
		height += r.tall
	}
	top = min(max(top, 0), max(height-area.H, 0))
	x, y := area.X+pad, area.Y+ins.pt(8)-top
	for i := range ins.rows {
		r := &ins.rows[i]
		next := y + r.tall
		if r.value == "" { // a heading
			need := next
			if i+1 < len(ins.rows) {
				need += ins.rows[i+1].tall
			}
			if y = next - line - ins.pt(2); y > area.Y-line/2 && need <= area.Y+area.H { // only if at least one row follows
				ins.head(draw.Point{X: x, Y: y + line/2}, ins.fit(r.label, draw.SansBold, sizeLabel, area.W-2*pad))
				if i > 0 { // the first is the name of the panel
					ins.Tree.Add(ui.Node{
						ID:   ins.texts.begin().str("inspector/").num(uint64(i)).end(),
						Role: ui.RoleHeading, Label: r.label, Rect: draw.Rect{X: x, Y: y, W: area.W - 2*pad, H: line}.Intersect(area),
					})
				}
			}
			y = next
			continue
		}
		if y > area.Y-line/2 && next <= area.Y+area.H { // only whole lines
			ins.text(draw.Point{X: x, Y: y + r.margin + line/2}, ins.fit(r.label, draw.Sans, sizeNote, labels-ins.pt(6)), draw.Sans, sizeNote, draw.Left, ins.theme.Dim)
			c := r.color
			switch {
			case c != 0:
			case r.linked:
				c = ins.theme.Accent
			default:
				c = ins.theme.Text
			}
			wrap(r)
			for k, l := range ins.lines {
				at := draw.Point{X: x + labels, Y: y + r.margin + line/2 + float32(k)*ins.pt(17)}
				ins.text(at, l, draw.Sans, sizeNote, draw.Left, c)
				if r.linked {
					ins.List.Rect(draw.Rect{X: at.X, Y: at.Y + ins.pt(7), W: ins.width(l, draw.Sans, sizeNote), H: 1}, 0, c.Fade(0.45))
				}
			}
			ins.rowNode(i, draw.Rect{X: x, Y: y, W: area.W - 2*pad, H: r.tall}.Intersect(area))
		}
		y = next
	}
	ins.thumb(area, top, height)
	ins.List.Clip(draw.Rect{})
	return height
}

// rowNode adds the node of the i-th row, which has a value.
func (ins *inspector) rowNode(i int, rect draw.Rect) {
	r := &ins.rows[i]
	n := ui.Node{ID: ins.texts.begin().str("inspector/").num(uint64(i)).end(), Role: ui.RoleText, Label: r.label, Value: r.value, Rect: rect}
	if r.linked {
		ins.addInstant(r.to, n)
	} else {
		ins.Tree.Add(n)
	}
}

// linkRow makes the last row a link to an instant. event is 0 if only the time is known.
func (ins *inspector) linkRow(event netsim.EventID, at netsim.Time) {
	r := &ins.rows[len(ins.rows)-1]
	r.linked, r.to = true, instant{event, at}
}

// thumb draws a scroll bar at the right edge of an area.
func (cv *canvas) thumb(area draw.Rect, top, height float32) {
	if height <= area.H || area.H <= 0 {
		return
	}
	track := area.H - 8
	long := max(track*area.H/height, 24)
	y := area.Y + 4 + (track-long)*min(max(top/(height-area.H), 0), 1)
	cv.List.Rect(draw.Rect{X: area.X + area.W - 6, Y: y, W: 3, H: long}, 1.5, cv.theme.Dim.Fade(0.5))
}

func (ins *inspector) add(label, value string) { ins.addIn(label, value, 0) }

func (ins *inspector) number(label string, n uint64) { ins.add(label, ins.texts.begin().num(n).end()) }

func (ins *inspector) addIn(label, value string, c draw.Color) {
	if value == "" {
		value = "–"
	}
	ins.rows = append(ins.rows, row{label: label, value: value, color: c})
}

func (ins *inspector) section(label string) {
	ins.rows = append(ins.rows, row{label: label})
}

// describe adds the rows for the selected thing.
func (ins *inspector) describe() {
	v, sel := ins.View, ins.Options.Selected
	switch sel.Kind {
	case Server:
		if s := v.Server(sel.Server); s != nil {
			ins.describeServer(s)
			return
		}
	case Client, Operation:
		if c := v.Client(sel.Client); c != nil {
			ins.describeClient(c)
			return
		}
	case Message:
		if m := v.Message(sel.Message); m != nil {
			ins.describeMessage(m)
			return
		}
	case Cell:
		if s := v.Server(sel.Server); s != nil && s.Raft.Entry(sel.Index) != nil {
			ins.describeCell(s, sel.Index)
			return
		}
	case Link:
		ins.describeLink(sel)
		return
	}
	ins.describeCluster()
}

func (ins *inspector) describeServer(s *cluster.ServerView) {
	t, th, r := &ins.texts, ins.theme, &s.Raft
	ins.section(t.begin().str("SERVER ").server(s.ID).str(" · ").str(strings.ToUpper(role(s))).end())
	if ins.View.Playback != nil {
		ins.describeRecorded(s)
		return
	}
	if s.Failed != "" {
		ins.addIn("stopped", s.Failed, th.Danger)
	}
	ins.number("currentTerm", uint64(r.Term))
	ins.add("votedFor", t.begin().server(r.Vote).end())
	if s.Up && r.Role != raft.Leader {
		ins.add("leader", t.begin().server(r.Leader).end())
	}
	ins.add("log", t.begin().str("last index ").num(uint64(r.Last())).end())
	ins.number("commitIndex", uint64(r.Commit))
	ins.number("lastApplied", uint64(r.Applied))
	ins.snapshotRows(s)
	ins.describeMembers(s)
	ins.reach(s)
	t.begin().str("synced ").num(uint64(s.Durable)).str(" · ").num(uint64(s.Writing)).str(" pending")
	ins.add("disk", t.end())
	ins.eventRow("last event")
	ins.timerRow("election", s.Election)
	ins.timerRow("heartbeat", s.Heartbeat)
	ins.describeStanding(s)
	ins.readRows(s)

	switch {
	case !s.Up:
	case asking(s):
		ins.describeAsking(s)
	case r.Role == raft.Leader:
		ins.uncommittedRow(s)
		ins.section(t.begin().str("FOLLOWERS AS ").server(s.ID).str(" SEES THEM").end())
		cuts := ins.cutTable(ins.View)
		for i := range r.Peers {
			ins.peer(s, &r.Peers[i], cuts)
		}
	case r.Role == raft.Candidate:
		ins.section("VOTES")
		ins.add("granted", ins.serverList(r.Votes))
		ins.add("needed", ins.votesNeeded(r))
	}
	if len(s.KV.Waiting) > 0 {
		ins.section("WAITING FOR THEIR INDEX")
		for i := range min(len(s.KV.Waiting), listed) {
			w := &s.KV.Waiting[i]
			ins.add(t.begin().client(w.Client).str(" #").num(w.Seq).end(), t.begin().str("index ").num(uint64(w.Index)).str(", term ").num(uint64(w.Term)).end())
		}
		ins.more(len(s.KV.Waiting))
	}
	ins.readersSection(s)
	ins.sessionsSection(s)
}

// listed is the maximum length of a list in the inspector.
const listed = 16

func (ins *inspector) more(n int) {
	if n > listed {
		ins.add("", ins.texts.begin().str("and ").num(uint64(n-listed)).str(" more").end())
	}
}

// reach lists the voters with which a server can communicate in both directions, including itself.
// Other servers do not count for a quorum.
func (ins *inspector) reach(s *cluster.ServerView) {
	v, t, cuts := ins.View, &ins.texts, ins.cutTable(ins.View)
	if !s.Up {
		return
	}
	t.begin()
	n, all := 0, 0
	for i := range v.Servers {
		o := &v.Servers[i]
		if !hasVote(o) {
			continue
		}
		all++
		if o.ID != s.ID && (!o.Up || o.Paused || cuts[s.ID][o.ID] != 0 || cuts[o.ID][s.ID] != 0) {
			continue
		}
		t.server(o.ID).str(" ")
		n++
	}
	if n == 0 {
		t.str("nobody ")
	}
	t.str("· ").num(uint64(n)).str(" of ").num(uint64(all))
	c := draw.Color(0)
	if !s.Quorum {
		t.str(", no quorum")
		c = ins.theme.Warning
	}
	ins.addIn("quorum", t.end(), c)
}

func (ins *inspector) timerRow(name string, timer cluster.TimerView) {
	if timer.Running {
		t := ins.texts.begin()
		ins.add(name, t.lasts(timer.Left).str(" of ").lasts(timer.Total).end())
	}
}

func (ins *inspector) peer(s *cluster.ServerView, p *raft.PeerStatus, cuts *cutTable) {
	t, th := &ins.texts, ins.theme
	name := t.begin().server(p.ID).end()
	o := ins.View.Server(p.ID)
	at, cut := cutSince(ins.View, cuts, s.ID, p.ID)
	t.begin().str("matchIndex ").num(uint64(p.Match)).str(" · nextIndex ").num(uint64(p.Next))
	switch {
	case o != nil && !o.Up:
		ins.addIn(name, t.str(" · down").end(), th.Dim)
	case cut:
		ins.addIn(name, t.str(" · cut for ").lasts(ins.View.Now.Sub(at)).end(), th.Danger)
		ins.linkRow(0, at)
	case p.State == raft.PeerProbe:
		ins.addIn(name, t.str(" · probing, one at a time").end(), th.Warning)
	case p.InFlight > 0:
		ins.add(name, t.str(" · ").num(uint64(p.InFlight)).str(" of ").num(uint64(s.Raft.Window)).str(" in flight").end())
	default:
		ins.add(name, t.end())
	}
	if p.State == raft.PeerSnapshot {
		ins.sendingRow(p)
	}
}

func (ins *inspector) describeMessage(m *cluster.MessageView) {
	t, th, v := &ins.texts, ins.theme, ins.View
	ins.section(t.begin().str("MESSAGE ").num(uint64(m.ID)).str(" · ").endpoint(m.From).str(" TO ").endpoint(m.To).end())
	if v.Playback != nil && ins.describeRecordedMessage(m) {
		return
	}
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		ins.add("type", "RequestVote")
		ins.number("term", uint64(q.Term))
		ins.candidateRows(m, q.LastIndex, q.LastTerm)
		ins.add("asks", t.begin().str("that ").endpoint(m.To).str(" vote for ").endpoint(m.From).end())
	case *raft.RequestVoteReply:
		ins.add("type", "RequestVote reply")
		ins.number("term", uint64(q.Term))
		ins.add("voteGranted", strconv.FormatBool(q.Granted))
	case *raft.PreVote, *raft.PreVoteReply, *raft.TimeoutNow:
		ins.describeAround(m)
	case *raft.AppendEntries:
		ins.add("type", "AppendEntries")
		ins.number("term", uint64(q.Term))
		ins.add("leaderId", t.begin().endpoint(m.From).end())
		ins.number("prevLogIndex", uint64(q.PrevIndex))
		ins.number("prevLogTerm", uint64(q.PrevTerm))
		if len(q.Entries) == 0 {
			ins.add("entries", "none: a heartbeat")
		} else {
			ins.add("entries", t.begin().span(q.PrevIndex+1, q.PrevIndex+raft.Index(len(q.Entries))).end())
			for i := range min(len(q.Entries), 6) {
				e := &q.Entries[i]
				what := ins.cell(e)
				ins.add(t.begin().str("  ").num(uint64(e.Index)).end(), t.begin().str(what).str(", term ").num(uint64(e.Term)).end())
			}
		}
		ins.number("leaderCommit", uint64(q.Commit))
		if v.Reads != kv.ReadsByLog {
			ins.add("round", t.begin().num(q.Round).str(": a reply confirms that ").endpoint(m.From).str(" leads").end())
		}
	case *raft.AppendEntriesReply:
		ins.add("type", "AppendEntries reply")
		ins.number("term", uint64(q.Term))
		ins.add("success", strconv.FormatBool(q.Success))
		switch {
		case q.Success:
			ins.add("matches", t.begin().str("up to index ").num(uint64(q.Index)).end())
		case q.RefusesTerm():
			ins.add("refused", "the request is of an earlier term")
		default:
			ins.add("refused", t.begin().str("at prevLogIndex ").num(uint64(q.Index)).end())
			ins.add("conflict", t.begin().str("from ").num(uint64(q.ConflictIndex)).str(", term ").num(uint64(q.ConflictTerm)).end())
		}
		if v.Reads != kv.ReadsByLog && q.Round != 0 {
			ins.number("round", q.Round)
		}
	case *raft.InstallSnapshot:
		ins.describeChunk(q)
	case *raft.InstallSnapshotReply:
		ins.describeChunkReply(q)
	case *kv.Request:
		ins.add("type", "request of a client")
		ins.add("operation", t.begin().op(&q.Op).end())
		ins.add("sequence", t.begin().str("#").num(q.Seq).end())
		ins.sessionOf(&q.Command)
		ins.number("try", uint64(q.Try))
	case *kv.Reply:
		ins.add("type", "reply to a client")
		ins.add("sequence", t.begin().str("#").num(q.Seq).end())
		ins.add("status", q.Status.String())
		switch {
		case q.Status == kv.NotLeader:
			ins.add("leader", t.begin().server(q.Leader).end())
		case q.By != kv.ReadsByLog:
			ins.add("read", readWords(t.begin(), q).end())
		case q.Status == kv.OK && q.Index > 0:
			ins.number("index", uint64(q.Index))
		}
		if len(q.Value) > 0 {
			ins.add("value", tailBytes(q.Value, 60))
		} else if ins.View.AnswersSwap(q) {
			ins.add("result", cluster.SwapResult(q.Swapped))
		}
		if q.Duplicate {
			ins.addIn("repeat", "a duplicate: not applied again", th.OK)
		}
	}
	ins.add("sent", t.begin().clock(m.Sent).str(" s, in event ").num(uint64(m.Cause)).end())
	ins.linkRow(m.Cause, m.Sent)
	if m.Lost {
		ins.addIn("lost", t.begin().clock(m.LostAt).str(" s, ").str(lostWords(m)).end(), th.Danger)
		ins.linkRow(0, m.LostAt)
		if ins.Options.Event.ID != 0 {
			ins.eventRow("lost in")
		}
	} else {
		ins.add("arrives", t.begin().clock(m.Due).str(" s, in ").lasts(m.Due.Sub(v.Now)).end())
		ins.linkRow(0, m.Due)
	}
	if m.Copy {
		ins.addIn("copy", "a duplicate made by the network", th.Warning)
	}
}

// candidateRows adds the arguments of a request for a vote or a pre-vote, after its term.
func (ins *inspector) candidateRows(m *cluster.MessageView, lastIndex raft.Index, lastTerm raft.Term) {
	ins.add("candidateId", ins.texts.begin().endpoint(m.From).end())
	ins.number("lastLogIndex", uint64(lastIndex))
	ins.number("lastLogTerm", uint64(lastTerm))
}

func (ins *inspector) describeLink(l Thing) {
	t, th, v := &ins.texts, ins.theme, ins.View
	ins.section(t.begin().str("LINK ").endpoint(l.From).str(" – ").endpoint(l.To).end())
	for _, d := range [2]Direction{{l.From, l.To}, {l.To, l.From}} {
		label := t.begin().endpoint(d.From).str(" to ").endpoint(d.To).end()
		if cut := cutOf(v, d.From, d.To); cut != nil {
			ins.addIn(label, t.begin().str("cut for ").lasts(v.Now.Sub(cut.Since)).end(), th.Danger)
			ins.linkRow(0, cut.Since)
		} else {
			ins.add(label, "open")
		}
		n := uint64(0)
		for i := range v.InFlight {
			if m := &v.InFlight[i]; m.From == d.From && m.To == d.To {
				n++
			}
		}
		ins.add("  in flight", t.begin().num(n).end())
	}
}

func (ins *inspector) describeCluster() {
	t, th, v := &ins.texts, ins.theme, ins.View
	ins.section("CLUSTER")
	if l := v.Leader(); l != nil {
		ins.add("leader", t.begin().server(l.ID).str(", term ").num(uint64(l.Raft.Term)).end())
	} else if v.Playback.Real() {
		ins.addIn("leader", "none in the records", th.Warning)
	} else {
		ins.addIn("leader", "none", th.Warning)
	}
	ins.add("committed", t.begin().str("index ").num(uint64(v.Stats.Committed)).end())
	ins.add("elections", t.begin().num(v.Stats.Elections).end())
	if v.RaftName != "" {
		ins.add("raft", v.RaftName)
	}
	if v.Playback != nil {
		return
	}
	ins.section("OPERATIONS DONE")
	ins.add("put", t.begin().num(v.Stats.Puts).end())
	ins.add("append", t.begin().num(v.Stats.Appends).end())
	ins.add("get", t.begin().num(v.Stats.Gets).end())
	if v.Reads != kv.ReadsByLog {
		ins.add("reads", t.begin().str("without the log, by ").str(v.Reads.String()).end())
	}
	ins.add("retries", t.begin().num(v.Stats.Retries).end())
	ins.add("duplicates", t.begin().num(v.Stats.AnsweredFromSession).str(" answered · ").num(v.Stats.DuplicatesSuppressed).str(" skipped").end())
	if v.Stats.Expired > 0 {
		ins.addIn("expired", t.begin().num(v.Stats.Expired).str(" that may or may not have happened").end(), ins.theme.Warning)
	}
	if v.Stats.Busy > 0 {
		ins.add("refused", t.begin().num(v.Stats.Busy).str(" as busy").end())
	}
	ins.section("NETWORK")
	ins.add("messages", t.begin().num(v.Stats.Messages).str(" · ").num(v.Stats.Lost).str(" lost").end())
	ins.add("in flight", t.begin().num(uint64(len(v.InFlight))).end())
	if n := len(v.Network.Cuts); n > 0 {
		ins.addIn("cut", t.begin().plural(n, "direction", "directions").end(), th.Danger)
	}
	ins.section("RUN")
	ins.add("seed", t.begin().num(v.Seed).end())
	ins.add("events", t.begin().num(v.Stats.Events).end())
}
