package cluster

import (
	"fmt"
	"maps"
	"slices"

	"raftarium/netsim"
	"raftarium/raft"
)

// noteChange narrates the stage of a membership change, unless the sentence would repeat the
// last one. leader may be nil.
func (n *narrator) noteChange(r *request, leader *server, at stage) {
	text := n.stageText(r, leader, at)
	if n.told[r.event] == text {
		return
	}
	maps.DeleteFunc(n.told, func(event netsim.EventID, _ string) bool {
		return !slices.ContainsFunc(n.w.requests, func(open request) bool { return open.event == event && !open.over })
	})
	n.told[r.event] = text
	about, term := raft.None, raft.Term(0)
	if leader != nil {
		about, term = leader.id, leader.status.Term
	}
	n.add(NoteOther, about, term, "%s %s %s", r.noun, names(r.ids), text)
}

func (n *narrator) stageText(r *request, leader *server, at stage) string {
	switch at {
	case awaitsLeader:
		return "waits for a leader"
	case awaitsJoin:
		return "waits until they have joined"
	case blocked:
		return "has to wait: " + n.w.obstacle(leader, r)
	case appended:
		return fmt.Sprintf("stands in the log of %s as entry %d", name(leader.id), r.index)
	case uncertain:
		return "is uncertain, for " + name(leader.id) + " leads no longer: it will be asked for again"
	case impossible:
		_, why := r.apply(n.w.config())
		return "comes to nothing: " + why
	case rejected:
		return "is refused by " + name(leader.id) + " as impossible"
	case timedOut:
		return r.lost
	}
	return "is done: " + configText(n.w.config())
}

// noteConfig tells that a leader goes by another configuration from now on: it does
// once that stands in its log (section 6).
func (n *narrator) noteConfig(s *server, before raft.Index) {
	if st := &s.status; st.Role == raft.Leader && st.ConfigIndex > before {
		n.add(NoteOther, s.id, st.Term, "%s goes by entry %d from now on: %s", name(s.id), st.ConfigIndex, configText(&st.Config))
	}
}

// configText says who belongs to a configuration.
func configText(c *raft.Config) string {
	text := names(c.Voters) + " vote"
	if len(c.Voters) == 1 {
		text += "s"
	}
	if len(c.Outgoing) > 0 {
		text = "it takes a majority of " + names(c.Outgoing) + " and one of " + names(c.Voters)
	}
	if n := len(c.Learners); n > 0 {
		text += ", and " + names(c.Learners) + aOr(n, " learns", " learn")
	}
	return text
}

func (n *narrator) noteLeft(s *server) {
	n.add(NoteOther, s.id, 0, "%s is down and belongs to no configuration: it leaves", name(s.id))
}
