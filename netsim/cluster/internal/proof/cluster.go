// Package proof decides from the logs of a cluster whether a server can win an election (ballot.go),
// whether an entry can still be lost (safety.go), and whether it can still be committed (doomed.go). It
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
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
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

// Server describes a server. The data that it refers to is read-only.
type Server struct {
	ID            raft.ID
	Joined        bool // it is on the network, or has been
	Away          bool // it is not on the network
	Up            bool
	ConfigOnApply bool // its node declares raft.ConfigOnApply
	Status        *raft.Status

	Snapshot *raft.Snapshot // on its disk, or nil
	Stored   raft.Index     // the last index on its disk
	Disk     Disk
	Saves    []raft.Save // not yet durable
}

// Disk has the durable entries of a server.
type Disk interface {
	// Entry returns the entry at an index, or nil.
	Entry(raft.Index) *raft.Entry
}

func (s *Server) leading() bool { return s.Up && s.Status.Role == raft.Leader }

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

// filter returns the servers of a list that meet a condition.
func filter(ids []raft.ID, meets func(raft.ID) bool) []raft.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(id raft.ID) bool { return !meets(id) })
}

// Position identifies an entry by its index and its term (Log Matching, §5.3).
type Position struct {
	Index raft.Index
	Term  raft.Term
}

// String returns "entry 3 of term 2".
func (p Position) String() string { return fmt.Sprintf("entry %d of term %d", p.Index, p.Term) }

// Log has the terms of a log. It is valid until the next event.
type Log struct {
	Last   raft.Index
	TermAt func(raft.Index) raft.Term
}

// End returns the last entry.
func (l Log) End() Position { return Position{l.Last, l.TermAt(l.Last)} }

// Has reports whether the log contains an entry.
func (l Log) Has(p Position) bool { return p.Index <= l.Last && l.TermAt(p.Index) == p.Term }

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
