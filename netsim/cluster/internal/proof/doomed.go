package proof

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// Doomed tries to prove that no future commits an entry. It returns the proof, or the obstacle.
func (c *Cluster) Doomed(e Position) (proved bool, text string) {
	if doubt := c.Doubt(); doubt != "" {
		return false, doubt
	}
	holders := c.Holders(e)
	own := c.Log(holders[0])
	if !own.Has(e) {
		own = c.DurableLog(holders[0])
	}
	for _, id := range c.present() {
		log := c.Log(id)
		if i := min(e.Index, log.Last); i > 0 && log.TermAt(i) != own.TermAt(i) {
			for i > 1 && log.TermAt(i-1) != own.TermAt(i-1) {
				i--
			}
			rival := Position{i, log.TermAt(i)}
			if safe, why := c.Safe(rival); safe {
				return true, fmt.Sprintf("no log can have both this entry and %v, which cannot be lost: %s", rival, why)
			}
		}
	}
	return c.outvoted(e, holders)
}

// outvoted tries to prove that no server with an entry can ever lead.
//
// A log is ahead if it is more up-to-date than all logs with the entry. If the other logs are no
// majority, each future leader is ahead. It may send only a prefix of its log, and so replace a
// log that is ahead with one that is not. That cannot happen if all logs that are ahead have the
// same prefix that is not ahead.
func (c *Cluster) outvoted(e Position, holders []raft.ID) (proved bool, text string) {
	if c.Judge.Reconfigured() > 0 {
		return false, "the membership has changed"
	}
	var best Position
	for _, id := range holders {
		if end := c.Log(id).End(); end.newer(best) {
			best = end
		}
	}
	ahead := among(c.known(), func(id raft.ID) bool { return c.Log(id).End().newer(best) })
	if len(c.known())-len(ahead) >= raft.Quorum(len(c.known())) {
		return false, "a server with the entry may get a majority of votes"
	}
	var stems []Position
	for _, id := range c.known() {
		s, log := c.server(id), c.Log(id)
		switch {
		case len(s.Saves) > 0 || log.End() != c.DurableLog(id).End() || len(c.pendingTerms()) > 0:
			return false, "entries are on their way to a server or a disk"
		case slices.Contains(ahead, id):
			i := log.Last
			for i > 0 && (Position{i, log.TermAt(i)}).newer(best) {
				i--
			}
			stems = append(stems, Position{i, log.TermAt(i)})
		case s.campaigns():
			return false, words.Name(id) + " leads or is a candidate"
		}
	}
	if len(slices.Compact(stems)) > 1 {
		return false, "no server with the entry can win now, but a later leader may replace a voter's log with a less up-to-date one"
	}
	return true, fmt.Sprintf("no server with %v can win an election: %s %s a more up-to-date log, and the others are no majority "+
		"(election restriction, §5.4.1). No later leader can change that, and a leader commits only entries of its own log",
		e, words.Names(ahead), words.ByCount(len(ahead), "has", "have"))
}

func (p Position) newer(q Position) bool {
	return p.Term > q.Term || p.Term == q.Term && p.Index > q.Index
}

func (s *Server) campaigns() bool { return s.leading() || s.Up && s.Status.Role == raft.Candidate }
