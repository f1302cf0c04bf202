package lecture

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// turnViews is the cluster's state at the start and end of a turn.
type turnViews struct{ start, end cluster.View }

// serversWhere returns the servers whose start and end states satisfy match.
func (v *turnViews) serversWhere(match func(before, after *cluster.ServerView) bool) (ids []raft.ID) {
	for i := range v.end.Servers {
		after := &v.end.Servers[i]
		if before := v.start.Server(after.ID); before != nil && match(before, after) {
			ids = append(ids, after.ID)
		}
	}
	return ids
}

// holders returns the servers that store e, in their log or snapshot, at the end of the turn.
func (v *turnViews) holders(e *raft.Entry) []raft.ID {
	return v.serversWhere(func(_, s *cluster.ServerView) bool {
		own := s.Raft.Entry(e.Index)
		return e.Index <= s.Raft.Snapshot.Index || (own != nil && own.Term == e.Term)
	})
}

// isMajority reports whether ids includes a majority of the voters. It returns true if no voters are known.
func (v *turnViews) isMajority(ids []raft.ID) bool {
	voters := v.end.Config.Voters
	count := 0
	for _, id := range ids {
		if slices.Contains(voters, id) {
			count++
		}
	}
	return len(voters) == 0 || count >= raft.Quorum(len(voters))
}

// describeIsolation describes cutting off server id, and names any servers that the move reconnected.
func (v *turnViews) describeIsolation(id raft.ID) string {
	reconnected := v.serversWhere(func(_, s *cluster.ServerView) bool {
		return v.start.Isolated(s.ID) && !v.end.Isolated(s.ID)
	})
	if reconnected == nil {
		return words.Name(id) + " can't reach any other server"
	}
	return fmt.Sprintf("%s is cut off, and %s %s reconnected", words.Name(id), words.Names(reconnected), words.ByCount(len(reconnected), "is", "are"))
}

// describeCutLinks describes a move that cuts individual links. last is the note for its last cut.
func (v *turnViews) describeCutLinks(last *cluster.Note) string {
	for _, id := range last.Named.Servers() {
		own := script.Endpoint{Server: id}
		// The sentence is true only if all of this server's incoming links are cut, and none of its outgoing ones.
		exceptions := v.serversWhere(func(_, other *cluster.ServerView) bool {
			theirs := script.Endpoint{Server: other.ID}
			return theirs != own && (!v.end.IsCut(theirs, own) || v.end.IsCut(own, theirs))
		})
		if exceptions == nil && len(v.end.Servers) > 1 {
			return words.Name(id) + " can send, but can't hear any other server"
		}
	}
	return last.Text
}
