package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
)

// showsVoters reports whether the voters take the place of the key's value.
func (lt *table) showsVoters() bool {
	if s := lt.in.Series; s != nil {
		return s.voters > 0
	}
	if votersDiffer(lt.View) {
		return true
	}
	lacksVote := func(s cluster.ServerView) bool { return !facts.HasVote(&s) }
	return lt.Key == "" && slices.ContainsFunc(lt.View.Servers, lacksVote)
}

// votersDiffer reports whether a member uses a joint configuration, or other voters than another one.
func votersDiffer(v *cluster.View) bool {
	var first []raft.ID
	for i := range v.Servers {
		s := &v.Servers[i]
		c := &s.Raft.Config
		hasLeft := s.Standing == cluster.Outside && len(v.Config.Voters) > 0 && v.Settled
		if len(c.Voters) == 0 || hasLeft {
			continue
		}
		differs := first != nil && !slices.Equal(first, c.Voters)
		if differs || len(c.Outgoing) > 0 {
			return true
		}
		first = c.Voters
	}
	return false
}

// voters returns the voters of a server's configuration: "1–3", or "1–3 & 1–5" in joint consensus.
func (lt *table) voters(s *cluster.ServerView) string {
	return lt.Texts.Begin().Config(&raft.Config{Voters: s.Raft.Config.Voters, Outgoing: s.Raft.Config.Outgoing}, "").End()
}

func (lt *table) votersValue(s *cluster.ServerView) columnValue {
	if len(s.Raft.Config.Voters) == 0 {
		return noValue
	}
	return columnValue{text: lt.FitEnds(lt.voters(s), draw.SansBold, canvas.Small, lt.columns[columnState].w), spoken: "voters"}
}
