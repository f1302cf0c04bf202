package rows

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// As in the visualizer, any side of a partition that lacks a majority gets an amber background and a heading.

// minority is a walled-off range of server rows whose side has no majority.
type minority struct {
	first, last int
	heading     string // "Minority: 2 of 5"
}

func findMinorities(rows []row, v *cluster.View) (minorities []minority) {
	var shown []int // server rows since the last wall
	for i := range rows {
		r := &rows[i]
		if !r.isClient() && !r.absent {
			shown = append(shown, i)
		}
		endsSide := r.wall || i == len(rows)-1
		if !endsSide || len(shown) == 0 {
			continue
		}

		side := sideOf(v, rows[shown[0]].node.Server)
		isElsewhere := func(k int) bool { return !slices.Contains(side, v.Server(rows[k].node.Server)) }
		isOneSide := len(side) < len(v.Servers) && !slices.ContainsFunc(shown, isElsewhere)
		if heading := minorityHeading(v, side); isOneSide && heading != "" {
			minorities = append(minorities, minority{first: shown[0], last: shown[len(shown)-1], heading: heading})
		}
		shown = nil
	}
	return minorities
}

// sideOf returns the servers connected to id, directly or indirectly, including any that the figure omits.
func sideOf(v *cluster.View, id raft.ID) []*cluster.ServerView {
	side := []*cluster.ServerView{v.Server(id)}
	for next := 0; next < len(side); next++ {
		from := script.Endpoint{Server: side[next].ID}
		for i := range v.Servers {
			s := &v.Servers[i]
			to := script.Endpoint{Server: s.ID}
			isCut := v.IsCut(from, to) && v.IsCut(to, from)
			if !isCut && !slices.Contains(side, s) {
				side = append(side, s)
			}
		}
	}
	return side
}

// minorityHeading returns the heading for side, or "" if it has a majority under any of its servers' configurations.
// The heading includes a count only if they all agree on one non-joint voter list (section 6).
func minorityHeading(v *cluster.View, side []*cluster.ServerView) string {
	hasMajority := func(voters []raft.ID) bool {
		_, running := countVoters(side, voters)
		return len(voters) == 0 || running >= raft.Quorum(len(voters))
	}
	voters := configOf(v, side[0]).Voters
	hasOneList := true
	for _, s := range side {
		c := configOf(v, s)
		if hasMajority(c.Voters) && hasMajority(c.Outgoing) {
			return ""
		}
		hasOneList = hasOneList && len(c.Outgoing) == 0 && slices.Equal(c.Voters, voters)
	}
	if !hasOneList {
		return "No majority"
	}

	present, running := countVoters(side, voters)
	count := fmt.Sprintf("%d of %d", running, len(voters))
	if running < present {
		count += " up"
	}
	if 2*present < len(voters) {
		return "Minority: " + count
	}
	return "No majority: " + count
}

// configOf returns the server's configuration, falling back to the cluster's.
func configOf(v *cluster.View, s *cluster.ServerView) *raft.Config {
	if len(s.Raft.Config.Voters) == 0 {
		return &v.Config
	}
	return &s.Raft.Config
}

// countVoters returns how many voters are on side, and how many of those are running.
func countVoters(side []*cluster.ServerView, voters []raft.ID) (present, running int) {
	for _, s := range side {
		if !slices.Contains(voters, s.ID) {
			continue
		}
		present++
		if s.Up && !s.Paused {
			running++
		}
	}
	return present, running
}
