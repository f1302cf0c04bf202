package scene

import (
	"math"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// The inspector and the stage show the mechanisms around an election: pre-vote, check-quorum and
// leadership transfer.

// asking reports whether a server is in a pre-vote. It may be a candidate whose last election timed
// out.
func asking(s *cluster.ServerView) bool {
	return s.Up && !s.Paused && s.Raft.Role != raft.Leader && len(s.Raft.PreVotes) > 0
}

// handingOver returns the target of a server's leadership transfer, or None if there is no
// transfer.
func handingOver(s *cluster.ServerView) raft.ID {
	if !s.Up || s.Raft.Role != raft.Leader {
		return raft.None
	}
	return s.Raft.Transferee
}

// dashed draws a hollow diamond with gaps in its sides, for a pre-vote message. There may be
// hundreds, so it consists of few shapes: a diamond, its inside, and two bars that cover the middle
// of its sides.
func (st *stage) dashed(p, d draw.Point, long, wide, u float32, c draw.Color) {
	bg := st.theme.Background
	side := float32(math.Hypot(float64(long), float64(wide)))
	// The edge is 1.5u wide, half of it outside the diamond. An edge below one point would blur.
	edge := max(1.5*u, 1.25) * side / (2 * long * wide)
	st.diamond(p, d, long*(1+edge), wide*(1+edge), c)
	st.diamond(p, d, long*(1-edge), wide*(1-edge), bg)
	// Each bar extends slightly beyond the middles of two opposite sides.
	k := 0.5 * (1 + 2*edge)
	x, y := draw.Point{X: d.X * long * k, Y: d.Y * long * k}, draw.Point{X: -d.Y * wide * k, Y: d.X * wide * k}
	st.List.Line(bg, 0.34*side, draw.Point{X: p.X + x.X + y.X, Y: p.Y + x.Y + y.Y}, draw.Point{X: p.X - x.X - y.X, Y: p.Y - x.Y - y.Y})
	st.List.Line(bg, 0.34*side, draw.Point{X: p.X + x.X - y.X, Y: p.Y + x.Y - y.Y}, draw.Point{X: p.X - x.X + y.X, Y: p.Y - x.Y + y.Y})
}

// describeStanding adds the rows about elections and leadership transfer to the inspector.
func (ins *inspector) describeStanding(s *cluster.ServerView) {
	t, r := &ins.texts, &s.Raft
	if to := handingOver(s); to != raft.None {
		ins.addIn("hands over", t.begin().str("to ").server(to).end(), ins.theme.Warning)
		ins.timerRow("gives up", s.Transfer)
	}
	switch {
	case !s.Up:
	case r.Role == raft.Leader:
		// The leader counts the followers that reply within the running period.
		if s.CheckQuorum.Running {
			n := 1
			for i := range r.Peers {
				if r.Peers[i].Active {
					n++
				}
			}
			ins.add("heard from", t.begin().num(uint64(n)).str(" of ").num(uint64(len(r.Peers)+1)).str(", itself included").end())
			ins.timerRow("until", s.CheckQuorum)
		}
	case r.Sticky:
		ins.add("sticky", "ignores vote requests")
		ins.timerRow("until", s.Sticky)
	}
}

// describeAsking adds the inspector's section about a server's pre-vote.
func (ins *inspector) describeAsking(s *cluster.ServerView) {
	ins.section(ins.texts.begin().str("PRE-VOTE FOR TERM ").num(uint64(s.Raft.Term + 1)).end())
	ins.add("would vote", ins.serverList(s.Raft.PreVotes))
	ins.add("needed", ins.votesNeeded(&s.Raft))
}

func (ins *inspector) serverList(ids []raft.ID) string {
	t := ins.texts.begin()
	for i, id := range ids {
		if i > 0 {
			t.str(" ")
		}
		t.server(id)
	}
	return t.end()
}

// describeAround adds the rows for a message of a pre-vote or a leadership transfer.
func (ins *inspector) describeAround(m *cluster.MessageView) {
	t := &ins.texts
	switch q := m.Payload.(type) {
	case *raft.PreVote:
		ins.add("type", "PreVote")
		ins.add("term", t.begin().num(uint64(q.Term)).end())
		ins.candidateRows(m, q.LastIndex, q.LastTerm)
		ins.add("asks", t.begin().str("whether ").endpoint(m.To).str(" would vote for ").endpoint(m.From).str(" in term ").num(uint64(q.Term+1)).end())
	case *raft.PreVoteReply:
		ins.add("type", "PreVote reply")
		ins.add("term", t.begin().num(uint64(q.Term)).end())
		answer := t.begin().str("no vote in term ")
		if q.Granted {
			answer = t.begin().str("would vote in term ")
		}
		ins.add("says", answer.num(uint64(q.Asked+1)).end())
	case *raft.TimeoutNow:
		ins.add("type", "TimeoutNow")
		ins.add("term", t.begin().num(uint64(q.Term)).end())
		ins.add("asks", t.begin().str("that ").endpoint(m.To).str(" start an election and take over").end())
	}
}
