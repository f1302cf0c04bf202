// Package proof uses a cluster's logs to decide whether a server can win an election (ballot.go), and whether an entry
// can still be lost or committed (entry.go). It works from [Cluster], a read-only description of the cluster.
//
// A proof covers every future in which servers crash, restart and time out, and links fail and heal, but disks keep
// their contents. The proofs are incomplete, so a claim may be true even if its proof fails. In that case, package
// cluster searches for a counterexample.
package proof

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Cluster describes a cluster at one point in a run. It is valid until the next event.
type Cluster struct {
	Now      netsim.Time
	Servers  []Server // indexed by ID-1
	Founders int      // size of the initial configuration
	Without  []string // rules known to be switched off
	// CodeDoubt explains why the machines might not follow the paper, or is "".
	CodeDoubt string
	Judge     Judge
	// Log returns a server's log in memory or, if it is down, on disk. DurableLog returns the log
	// that a crash would leave.
	Log, DurableLog func(raft.ID) Log
	// Undelivered yields the messages that are in flight or waiting for a disk or a paused server.
	Undelivered iter.Seq[any]
	IsCut       func(from, to raft.ID) bool

	Labels words.Labels // the servers' names in a proof's text
	// Implied, if not zero, is an entry that the reader already has in mind. A proof calls it "the entry".
	Implied Position
}

// EntryName returns a phrase like "entry 2 of term 1", or "the entry" for c.Implied.
func (c *Cluster) EntryName(e Position) string {
	if e == c.Implied {
		return "the entry"
	}
	return e.String()
}

// Judge provides the checkers' findings about the run so far. [check.Judge] implements it.
type Judge interface {
	CommittedTerm(raft.Index) raft.Term
	Reconfigured() int
	BrokenAssumptions() string
	Violations() []check.Violation
}

// server looks up id. A server that never joined is treated as down, with no log.
func (c *Cluster) server(id raft.ID) *Server {
	if id < 1 || int(id) > len(c.Servers) {
		return &Server{ID: id, Away: true, Status: new(raft.Status)}
	}
	return &c.Servers[id-1]
}

// everJoined returns all servers, including those that have left the network. They keep their disks and can be
// restarted, so proofs about what any server might do later must use this list.
func (c *Cluster) everJoined() (ids []raft.ID) {
	for i := range c.Servers {
		if s := &c.Servers[i]; s.Joined {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// onNetwork returns the servers that haven't left the network, whether up or down. These are the only ones the user
// sees, so questions and answers refer to their entries.
func (c *Cluster) onNetwork() []raft.ID {
	return sliceutil.Filter(c.everJoined(), func(id raft.ID) bool { return !c.server(id).Away })
}

// Faults returns the current faults among the servers on the network.
func (c *Cluster) Faults() (f Faults) {
	servers := c.onNetwork()
	for _, id := range servers {
		if !c.server(id).Up {
			f.Down = append(f.Down, id)
		}
		isCutOff := func(other raft.ID) bool { return c.IsCut(id, other) }
		f.Partitioned = f.Partitioned || slices.ContainsFunc(servers, isCutOff)
	}
	return f
}

// WithOnly returns the cluster as it would be if all faults but the given ones ended now.
func (c *Cluster) WithOnly(lasting Faults) *Cluster {
	repaired := *c
	repaired.Servers = slices.Clone(c.Servers)
	for _, id := range c.Faults().Without(lasting).Down {
		s := repaired.server(id)
		s.Up = true
		s.LabelledLeader = false
		s.Status = new(*s.Status)
		s.Status.Role = raft.Follower
	}
	if !lasting.Partitioned {
		repaired.IsCut = func(from, to raft.ID) bool { return false }
	}
	return &repaired
}

// isWriting reports whether a server has a pending write, or its log ends differently in memory and on disk.
func (c *Cluster) isWriting(id raft.ID) bool {
	return len(c.server(id).Saves) > 0 || c.Log(id).End() != c.DurableLog(id).End()
}

// mostUpToDateEnd returns the last entry of the most up-to-date log among servers.
func (c *Cluster) mostUpToDateEnd(servers []raft.ID) (newest Position) {
	for _, id := range servers {
		if end := c.Log(id).End(); end.isMoreUpToDate(newest) {
			newest = end
		}
	}
	return newest
}

// pendingTerms returns the terms of leaders whose entries are in flight or being written to disk.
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
		case raft.Message: // another Raft's message type might carry entries from any term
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

// Doubt explains why the paper's proofs don't apply to this run, or returns "" if they do.
func (c *Cluster) Doubt() string {
	if text := cmp.Or(c.CodeDoubt, c.Judge.BrokenAssumptions()); text != "" {
		return text
	}
	for _, v := range c.Judge.Violations() {
		// A stall or a wrong client result doesn't imply that the logs break a rule.
		unrelatedToLogs := v.Property == check.Progress || v.Property == check.ExactlyOnce || v.Property == check.Linearizability
		if !unrelatedToLogs {
			return "the run violates " + string(v.Property)
		}
	}
	return ""
}

// Holders returns the servers on the network that hold e in memory or on disk.
func (c *Cluster) Holders(e Position) []raft.ID {
	return sliceutil.Filter(c.onNetwork(), func(id raft.ID) bool {
		return c.Log(id).Has(e) || c.DurableLog(id).Has(e)
	})
}

// Keepers returns the voters that hold e now, and would still hold it after crashing at any point in their pending
// writes.
func (c *Cluster) Keepers(e Position, voters []raft.ID) []raft.ID {
	return sliceutil.Filter(voters, func(id raft.ID) bool {
		s := c.server(id)
		overwrites := func(sv raft.Save) bool { return sv.From != 0 && sv.From <= e.Index }
		return c.DurableLog(s.ID).Has(e) && c.Log(s.ID).Has(e) && !slices.ContainsFunc(s.Saves, overwrites)
	})
}

// FindEntry finds the entry with the given index and term in any log. term may be 0 if the index is unambiguous.
// question is the keyword to use in the error message's example.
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
	return Position{}, fmt.Errorf("the logs have %s %s at index %d: write the term that you mean, like %s:%[3]d:%[5]d",
		words.ByCount(len(terms), "only term", "the terms"), words.List(list), index, question, terms[0])
}

// The methods below work out which configurations the servers are using or might use (§6). Our proofs count majorities
// of a fixed set of voters, and these predicates detect when that's unsound. When in doubt they must return true: a
// false positive only costs a proof, but a false negative could prove something untrue.

// hasReconfigured reports whether the membership may have changed in this run.
func (c *Cluster) hasReconfigured() bool { return c.Judge.Reconfigured() > 0 }

// configOf returns s's configuration and whether it's committed. A server uses its newest configuration, committed or
// not (§6). If s is down or doesn't report one, we use the one that it would find on disk after a restart.
func (c *Cluster) configOf(s *Server) (config raft.Config, committed bool) {
	if s.Up && len(s.Status.Config.Voters) > 0 {
		i := s.Status.ConfigIndex // 0 for the initial configuration
		return s.Status.Config, i == 0 || c.Log(s.ID).TermAt(i) == c.Judge.CommittedTerm(i)
	}

	if c.hasReconfigured() { // otherwise the log has no configuration entries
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

// mayReconfigureWithout reports whether a log that lacks entry might acquire an uncommitted configuration.
//
// This matters when exactly half the voters hold the entry. If S1 and S2 hold it in a four-server cluster, every
// majority includes one of them. But under a configuration that removes S1, S3 and S4 form a majority.
func (c *Cluster) mayReconfigureWithout(entry Position) bool {
	leadsEarlierTerm := func(id raft.ID) bool {
		s := c.server(id)
		return s.leading() && s.Status.Term < entry.Term
	}
	// Such a configuration may already be in a message or on a disk, or an old leader may still append one.
	return c.hasReconfigured() || slices.ContainsFunc(c.onNetwork(), leadsEarlierTerm)
}

// configsApplyLate reports whether a configuration can change without any log changing. That happens if a server adopts
// configurations when it applies them rather than when it appends them.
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
