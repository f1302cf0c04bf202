// Package proof decides from the logs of a cluster whether a server can win an election (ballot.go),
// whether an entry can still be lost, and whether it can still be committed (entry.go). It
// only reads a description of the cluster.
//
// A proof covers all futures in which servers crash, restart and time out, and links fail and heal. Disks
// keep their contents. The proofs are incomplete: if one fails, its claim may still be true. Package cluster
// then searches for a run that shows the opposite.
package proof

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Cluster describes a cluster at one instant. It is valid until the next event.
type Cluster struct {
	Now      netsim.Time
	Servers  []Server // by ID-1
	Founders int      // the number of servers in the first configuration
	Without  []string // the rules that are openly off
	// CodeDoubt is the reason why the machines may not follow the paper, or "".
	CodeDoubt string
	Judge     Judge
	// Log returns a server's log in memory or, if it is down, on disk. DurableLog returns the log
	// that a crash would leave.
	Log, DurableLog func(raft.ID) Log
	// Undelivered yields the messages that are in flight, or that wait for a disk or a paused server.
	Undelivered iter.Seq[any]
}

// Judge has the findings about the run so far. [check.Judge] implements it.
type Judge interface {
	CommittedTerm(raft.Index) raft.Term
	Reconfigured() int
	BrokenAssumptions() string
	Violations() []check.Violation
}

// server returns a server. One that never joined is down and has no log.
func (c *Cluster) server(id raft.ID) *Server {
	if id < 1 || int(id) > len(c.Servers) {
		return &Server{ID: id, Away: true, Status: new(raft.Status)}
	}
	return &c.Servers[id-1]
}

// everJoined returns all servers, including those that have left the network. Such a server keeps its disk,
// and a restart brings it back. So a proof must use this list to exclude what any server may do later.
func (c *Cluster) everJoined() (ids []raft.ID) {
	for i := range c.Servers {
		if s := &c.Servers[i]; s.Joined {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// onNetwork returns the servers that have not left the network, whether they are up or down. The user sees
// only these, so a question is about their entries, and an answer names them as the holders.
func (c *Cluster) onNetwork() []raft.ID {
	return filter(c.everJoined(), func(id raft.ID) bool { return !c.server(id).Away })
}

// Down returns the servers on the network that are down.
func (c *Cluster) Down() []raft.ID {
	return filter(c.onNetwork(), func(id raft.ID) bool { return !c.server(id).Up })
}

// anyLeadsOrCampaigns reports whether one of some servers is a leader, or a candidate that is up.
func (c *Cluster) anyLeadsOrCampaigns(ids []raft.ID) bool {
	return slices.ContainsFunc(ids, func(id raft.ID) bool { return c.server(id).leadsOrCampaigns() })
}

// isWriting reports whether a server has an unfinished write, or a log in memory that its disk lacks.
func (c *Cluster) isWriting(id raft.ID) bool {
	return len(c.server(id).Saves) > 0 || c.Log(id).End() != c.DurableLog(id).End()
}

// mostUpToDateEnd returns the last entry of the most up-to-date log among some servers.
func (c *Cluster) mostUpToDateEnd(servers []raft.ID) (newest Position) {
	for _, id := range servers {
		if end := c.Log(id).End(); end.isMoreUpToDate(newest) {
			newest = end
		}
	}
	return newest
}

// pendingTerms returns the terms of the leaders whose entries are on their way to a server or a disk.
func (c *Cluster) pendingTerms() (terms []raft.Term) {
	for payload := range c.Undelivered {
		switch m := payload.(type) {
		case *raft.AppendEntries:
			if len(m.Entries) > 0 {
				terms = append(terms, m.Term)
			}
		case *raft.InstallSnapshot:
			terms = append(terms, m.Term)
		case *raft.RequestVote, *raft.RequestVoteReply, *raft.PreVote, *raft.PreVoteReply,
			*raft.AppendEntriesReply, *raft.InstallSnapshotReply, *raft.TimeoutNow, *kv.Request, *kv.Reply:
		case raft.Message: // a type of another Raft can carry entries of any term
			terms = append(terms, ^raft.Term(0))
		}
	}
	for i := range c.Servers {
		for _, sv := range c.Servers[i].Saves {
			if n := len(sv.Entries); n > 0 {
				terms = append(terms, sv.Entries[n-1].Term)
			}
		}
	}
	return terms
}

// filter returns the servers of a list that meet a condition.
func filter(ids []raft.ID, meets func(raft.ID) bool) []raft.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(id raft.ID) bool { return !meets(id) })
}

// Doubt returns the reason why the proofs of the paper do not apply to this run, or "".
func (c *Cluster) Doubt() string {
	if text := cmp.Or(c.CodeDoubt, c.Judge.BrokenAssumptions()); text != "" {
		return text
	}
	for _, v := range c.Judge.Violations() {
		// A stall or a wrong result for a client does not show that the logs break a rule.
		sparesLogs := v.Property == check.Progress || v.Property == check.ExactlyOnce || v.Property == check.Linearizability
		if !sparesLogs {
			return "the run violates " + string(v.Property)
		}
	}
	return ""
}

// Holders returns the servers that have an entry, in memory or on disk.
func (c *Cluster) Holders(e Position) []raft.ID {
	return filter(c.onNetwork(), func(id raft.ID) bool {
		return c.Log(id).Has(e) || c.DurableLog(id).Has(e)
	})
}

// Keepers returns the voters that have an entry now, and after a crash at any point of their writes.
func (c *Cluster) Keepers(e Position, voters []raft.ID) []raft.ID {
	return filter(voters, func(id raft.ID) bool {
		s := c.server(id)
		overwrites := func(sv raft.Save) bool { return sv.From != 0 && sv.From <= e.Index }
		return c.DurableLog(s.ID).Has(e) && c.Log(s.ID).Has(e) && !slices.ContainsFunc(s.Saves, overwrites)
	})
}

// FindEntry returns the entry of some log at an index. A term of 0 selects the only one there.
// question is the word for the example in an error.
func (c *Cluster) FindEntry(index raft.Index, term raft.Term, question string) (Position, error) {
	var terms []raft.Term
	for _, id := range c.onNetwork() {
		for _, l := range []Log{c.Log(id), c.DurableLog(id)} {
			if index >= 1 && index <= l.Last && !slices.Contains(terms, l.TermAt(index)) {
				terms = append(terms, l.TermAt(index))
			}
		}
	}
	slices.Sort(terms)

	switch {
	case terms == nil:
		return Position{}, fmt.Errorf("no log has an entry at index %d at %v", index, c.Now)
	case term == 0 && len(terms) == 1, slices.Contains(terms, term):
		return Position{index, cmp.Or(term, terms[0])}, nil
	}

	list := make([]string, len(terms))
	for i, t := range terms {
		list[i] = fmt.Sprint(t)
	}
	return Position{}, fmt.Errorf("the logs have %s %s at index %d: name the term, like %s:%[3]d:%[5]d",
		words.ByCount(len(terms), "only term", "the terms"), words.List(list), index, question, terms[0])
}

// The methods below find out which configurations the servers use, or may come to use (§6). The proofs of this
// package count majorities of fixed voters, and these predicates tell them when that is not sound. So in doubt, a
// predicate must return true: that only costs a proof, while a wrong false could prove something untrue.

// hasReconfigured reports whether the membership may have changed in this run.
func (c *Cluster) hasReconfigured() bool { return c.Judge.Reconfigured() > 0 }

// configOf returns the configuration of a server, and whether it is committed. A server uses the newest one that
// it has, committed or not (§6). If it is down or reports none, its disk shows the one that a restart would find.
func (c *Cluster) configOf(s *Server) (config raft.Config, committed bool) {
	if s.Up && len(s.Status.Config.Voters) > 0 {
		i := s.Status.ConfigIndex // 0 for the initial configuration
		return s.Status.Config, i == 0 || c.Log(s.ID).TermAt(i) == c.Judge.CommittedTerm(i)
	}

	if c.hasReconfigured() { // otherwise the log has no configuration, and needs no search
		for i := s.Stored; i > s.snapshotIndex(); i-- {
			e := s.Disk.Entry(i)
			if config, ok := configIn(e); ok {
				return config, e.Term == c.Judge.CommittedTerm(i)
			}
		}
	}
	if snap := s.Snapshot; snap != nil && len(snap.Config.Voters) > 0 {
		return snap.Config, true
	}
	return raft.Config{Voters: script.FirstServers(c.Founders)}, true
}

// mayReconfigureWithout reports whether a log that lacks an entry may get an uncommitted configuration.
//
// This matters for an entry on exactly half of the voters. If S1 and S2 of four servers have it, each majority
// includes one of them. But with a configuration that removes S1, the servers S3 and S4 are a majority.
func (c *Cluster) mayReconfigureWithout(entry Position) bool {
	leadsEarlierTerm := func(id raft.ID) bool {
		s := c.server(id)
		return s.leading() && s.Status.Term < entry.Term
	}
	// Such a configuration may already be in a message or on a disk, or an old leader may still append one.
	return c.hasReconfigured() || slices.ContainsFunc(c.onNetwork(), leadsEarlierTerm)
}

// configsApplyLate reports whether a configuration can change while all logs stay as they are. It can if a
// server adopts a configuration only when it applies the entry, and not when it appends it.
func (c *Cluster) configsApplyLate() bool {
	adoptsOnApply := func(id raft.ID) bool { return c.server(id).ConfigOnApply }
	return c.hasReconfigured() && slices.ContainsFunc(c.everJoined(), adoptsOnApply)
}

// membershipIsChanging reports whether servers may count majorities in different ways.
func (c *Cluster) membershipIsChanging() bool {
	return c.hasReconfigured() && slices.ContainsFunc(c.everJoined(), func(id raft.ID) bool {
		s := c.server(id)
		config, committed := c.configOf(s)
		inJointConsensus := !s.Away && len(config.Outgoing) > 0
		return s.ConfigOnApply || !committed || inJointConsensus
	})
}
