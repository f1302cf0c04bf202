package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
)

// During a membership change, the servers may use different configurations, because each uses the latest one in its
// own log (section 6). The column that usually has the value of a key then shows each server's voters.

// showsVoters reports whether the voters take the place of the key's value. They also do if there is no key to show
// and some server has no vote.
func (lt *table) showsVoters() bool {
	if s := lt.in.Series; s != nil {
		return s.votersWidth > 0
	}
	if votersDiffer(lt.View) {
		return true
	}
	lacksVote := func(s cluster.ServerView) bool { return !facts.HasVote(&s) }
	return lt.Key == "" && slices.ContainsFunc(lt.View.Servers, lacksVote)
}

// votersDiffer reports whether a member uses a joint configuration, or whether two members have different voters. A
// server that has left the cluster for good does not count.
func votersDiffer(v *cluster.View) bool {
	var previous []raft.ID
	for i := range v.Servers {
		s := &v.Servers[i]
		c := &s.Raft.Config
		// A removed server may keep an old configuration forever. It stops counting once the cluster's configuration is
		// committed and not joint (Settled).
		hasLeft := s.Standing == cluster.Outside && len(v.Config.Voters) > 0 && v.Settled
		if len(c.Voters) == 0 || hasLeft {
			continue
		}
		differs := previous != nil && !slices.Equal(previous, c.Voters)
		if differs || len(c.Outgoing) > 0 {
			return true
		}
		previous = c.Voters
	}
	return false
}

// votersText returns the voters of a server's configuration: "1–3", or "1–3 & 1–5" in joint consensus.
func (lt *table) votersText(s *cluster.ServerView) string {
	withoutLearners := raft.Config{Voters: s.Raft.Config.Voters, Outgoing: s.Raft.Config.Outgoing}
	return lt.Texts.Begin().Config(&withoutLearners, "").End()
}

// votersValue returns a server's voters, shortened to fit their column.
func (lt *table) votersValue(s *cluster.ServerView) columnValue {
	if len(s.Raft.Config.Voters) == 0 {
		return noValue
	}
	shown := lt.FitEnds(lt.votersText(s), draw.SansBold, canvas.Small, lt.columns[columnState].w)
	return columnValue{text: shown, spoken: "voters"}
}
