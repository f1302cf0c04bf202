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
		return "waits until the servers are added"
	case blocked:
		return "has to wait: " + n.w.obstacle(leader, r)
	case appended:
		return fmt.Sprintf("is in the log of %s as entry %d", name(leader.id), r.index)
	case uncertain:
		return "is uncertain because " + name(leader.id) + " is no longer the leader; the operator will retry"
	case impossible:
		_, why := r.apply(n.w.config())
		return "fails: " + why
	case rejected:
		return "is refused by " + name(leader.id) + " as impossible"
	case timedOut:
		return r.lost
	}
	return "is done: " + n.configText(n.w.config())
}

// noteConfig narrates a leader's switch to a new configuration (§6).
func (n *narrator) noteConfig(s *server, before raft.Index) {
	if st := &s.status; st.Role == raft.Leader && st.ConfigIndex > before {
		n.add(NoteOther, s.id, st.Term, "%s uses the configuration of entry %d from now on: %s", name(s.id), st.ConfigIndex, n.configText(&st.Config))
	}
}

// configText lists the members of a configuration.
func (n *narrator) configText(c *raft.Config) string {
	text := names(c.Voters) + " vote"
	if len(c.Voters) == 1 {
		text += "s"
	}
	if len(c.Outgoing) > 0 {
		text = "decisions need a majority of " + names(c.Outgoing) + " and one of " + names(c.Voters)
		if n.lacks("both-majorities") || n.lacks("majority-to-commit") || n.lacks("majority-to-win") || n.w.hidden != "" {
			text = "the old voters are " + names(c.Outgoing) + ", and the new ones " + names(c.Voters)
		}
	}
	if n := len(c.Learners); n > 0 {
		text += ", and " + names(c.Learners) + byCount(n, " is a learner", " are learners")
	}
	return text
}

func (n *narrator) noteLeft(s *server) {
	n.add(NoteOther, s.id, 0, "%s is down and belongs to no configuration: it leaves", name(s.id))
}
