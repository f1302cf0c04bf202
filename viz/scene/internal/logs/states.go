package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/facts"
	"raftarium/viz/scene/internal/thing"
)

// A figure without the cluster shows no messages, so each row says what its server is and does.

// rowState is the text of a row in the column of states.
type rowState struct {
	title, detail string
	reply         reply
}

// reply is the last reply of a server, if its state is about that.
type reply int

const (
	noReply reply = iota
	agrees
	refuses
)

// stateOf returns the state of a server.
func (lt *table) stateOf(s *cluster.ServerView) rowState {
	if !s.Up {
		return rowState{title: "crashed"}
	}
	if state := lt.replyOf(s); state.reply != noReply {
		return state
	}

	t := &lt.Texts
	state := rowState{title: s.Raft.Role.String(), detail: lt.termWord(s.Raft.Term)}
	switch {
	case s.Raft.Role == raft.Candidate && !lt.in.Omit.Refusals:
		state.detail = t.Begin().Num(uint64(lt.votesFor(s))).Str(" of ").Num(uint64(len(s.Raft.Config.Voters))).Str(" votes").End()
	case s.Raft.Role != raft.Follower:
	case s.Standing == cluster.Learner && !facts.Promoted(s):
		state = rowState{title: "learner"}
	default:
		state.detail = ""
	}
	switch {
	case !lt.isCutOff(s):
	case state.detail == "" || lt.Narrow:
		state.detail = "cut off"
	default:
		state.detail = t.Begin().Str(state.detail).Str(", cut off").End()
	}
	return state
}

// votesFor counts the servers that have voted for a candidate. The rows show a vote before its reply has arrived.
func (lt *table) votesFor(candidate *cluster.ServerView) (n int) {
	for i := range lt.View.Servers {
		if r := &lt.View.Servers[i].Raft; r.Vote == candidate.ID && r.Term == candidate.Raft.Term {
			n++
		}
	}
	return n
}

// replyOf describes a follower's reply to a candidate or to the leader, as far as the figure shows replies.
func (lt *table) replyOf(s *cluster.ServerView) rowState {
	if lt.in.Omit.Refusals || s.Raft.Role != raft.Follower {
		return rowState{}
	}
	aboutEntries := !lt.in.Omit.Accepted
	refusal := &s.Refusal
	hasRefused := refusal.From != raft.None
	awaitsLeader := s.Raft.Leader == raft.None
	candidate := lt.View.Server(s.Raft.Vote)

	switch {
	case aboutEntries && hasRefused && refusal.PrevIndex > 0:
		return rowState{title: "refuses", detail: lt.refusedEntries(refusal).brief, reply: refuses}
	case aboutEntries && !awaitsLeader && !hasRefused:
		return rowState{title: "accepts", reply: agrees}
	case aboutEntries:
	case hasRefused && refusal.PrevIndex == 0:
		return rowState{title: "refuses", detail: lt.aheadBecause(s, lt.View.Server(refusal.From)), reply: refuses}
	case awaitsLeader && candidate != nil && candidate != s && candidate.Up:
		return rowState{title: lt.Texts.Begin().Str("votes for ").Server(candidate.ID).End(), reply: agrees}
	}
	return rowState{}
}

// aheadBecause says why the log of a voter is more up to date than that of a candidate, which may be nil.
func (lt *table) aheadBecause(voter, candidate *cluster.ServerView) string {
	own := voter.Raft.Entry(voter.Raft.Last())
	if own == nil || candidate == nil {
		return ""
	}
	theirs := candidate.Raft.Entry(candidate.Raft.Last())
	sameTerm := theirs != nil && theirs.Term == own.Term
	if sameTerm || slices.Contains(lt.View.Without, "compare-last-terms") {
		return "longer log"
	}
	return lt.Texts.Begin().Str("ends in term ").Num(uint64(own.Term)).End()
}

// isCutOff reports whether cut links keep a server from reaching a majority, although enough servers may run.
func (lt *table) isCutOff(s *cluster.ServerView) bool {
	voters := s.Raft.Config.Voters
	reached := len(voters)
	for _, cut := range lt.View.Network.Cuts {
		if cut.From.Server == s.ID && slices.Contains(voters, cut.To.Server) {
			reached--
		}
	}
	return len(voters) > 0 && reached < raft.Quorum(len(voters))
}

// stateSize returns the font size of a state's title.
func (lt *table) stateSize() float32 {
	const wide = 14
	if lt.Narrow {
		return canvas.Small
	}
	return wide
}

// stateIndent returns the space before the states. In a wide figure, it has room for the cross of a refusal.
func (lt *table) stateIndent() float32 {
	if lt.Narrow {
		return lt.Pt(6)
	}
	return lt.Pt(30)
}

// measureStates returns the width that the states of this frame need, or 0 if the figure has none.
func (lt *table) measureStates() (w float32) {
	if !lt.in.Figure.States {
		return 0
	}
	for i := range lt.View.Servers {
		state := lt.stateOf(&lt.View.Servers[i])
		w = max(w, lt.Width(state.title, draw.SansBold, lt.stateSize()), lt.Width(state.detail, draw.Sans, canvas.Small))
	}
	return lt.stateIndent() + w
}

// state writes the state of a server into its row at y.
func (lt *table) state(s *cluster.ServerView, y float32) {
	const halfLine = 7.5
	if lt.in.Figure == nil || !lt.in.Figure.States {
		return
	}
	state := lt.stateOf(s)
	at := draw.Point{X: lt.statesX + lt.stateIndent(), Y: y + lt.height/2}
	if state.detail != "" {
		lt.Text(draw.Point{X: at.X, Y: at.Y + lt.Pt(halfLine)}, state.detail, draw.Sans, canvas.Small, draw.Left, lt.Theme.Dim)
		at.Y -= lt.Pt(halfLine)
	}

	font := draw.SansBold
	ink := lt.Theme.Text
	switch {
	case state.reply == agrees:
		ink = lt.Theme.OK
	case state.reply == refuses:
		ink = lt.Theme.Warning
	case lt.IsMarked(thing.OfServer(s.ID)):
		ink = lt.Theme.Accent
	case !s.Up || s.Raft.Role == raft.Follower:
		font = draw.Sans
		ink = lt.Theme.Dim
	}
	lt.Text(at, state.title, font, lt.stateSize(), draw.Left, ink)
	if state.reply == refuses && !lt.Narrow {
		draw.Cross(lt.List, draw.Point{X: at.X - lt.Pt(11), Y: at.Y}, lt.Pt(4.5), lt.Pt(2), ink)
	}
}
