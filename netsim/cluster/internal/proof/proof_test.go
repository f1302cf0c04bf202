package proof

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// These tests describe instants that last too briefly for random runs: votes and entries are in
// flight, or a log differs from its disk. tests/internal/given compares the proofs with whole runs.

// instant is a cluster of three followers in term 3, without a commit. A log is a string of terms.
type instant struct {
	Cluster
	memory, disk [3]string
	inFlight     []any
}

func newInstant(logs ...string) *instant {
	c := &instant{memory: [3]string(logs), disk: [3]string(logs)}
	c.Founders, c.Judge = 3, noFindings{}
	c.Log = func(id raft.ID) Log { return logOf(c.memory[id-1]) }
	c.DurableLog = func(id raft.ID) Log { return logOf(c.disk[id-1]) }
	c.IsCut = func(from, to raft.ID) bool { return false }
	c.Undelivered = func(yield func(any) bool) { slices.Values(c.inFlight)(yield) }
	for id := range raft.ID(3) {
		c.Servers = append(c.Servers, Server{ID: id + 1, Joined: true, Up: true, Status: &raft.Status{Term: 3}})
	}
	return c
}

func logOf(terms string) Log {
	return Log{raft.Index(len(terms)), func(i raft.Index) raft.Term {
		if i == 0 || i > raft.Index(len(terms)) {
			return 0
		}
		return raft.Term(terms[i-1] - '0')
	}}
}

func (c *instant) set(id raft.ID, role raft.Role, term raft.Term, vote raft.ID) {
	*c.Servers[id-1].Status = raft.Status{Role: role, Term: term, Vote: vote}
}

// write gives a server an unfinished Save of one entry.
func (c *instant) write(id raft.ID, index raft.Index, term raft.Term) {
	c.Servers[id-1].Saves = []raft.Save{{From: index, Entries: []raft.Entry{{Index: index, Term: term}}}}
}

func (c *instant) send(m raft.Message) { c.inFlight = append(c.inFlight, m) }

func appendOf(term raft.Term) *raft.AppendEntries {
	return &raft.AppendEntries{Term: term, Entries: []raft.Entry{{Term: term}}}
}

// foreign is a message of another Raft.
type foreign struct{ raft.Message }

type noFindings struct{}

func (noFindings) CommittedTerm(raft.Index) raft.Term { return 0 }
func (noFindings) Reconfigured() int                  { return 0 }
func (noFindings) BrokenAssumptions() string          { return "" }
func (noFindings) Violations() []check.Violation      { return nil }

// variant changes an instant. obstacle is a part of the reason why the proof then fails, or "".
type variant struct {
	name     string
	change   func(*instant)
	obstacle string
}

func try(t *testing.T, claim string, logs []string, prove func(*instant) (bool, string), variants []variant) {
	t.Helper()
	for _, v := range append(variants, variant{"no change", func(*instant) {}, ""}) {
		t.Run(v.name, func(t *testing.T) {
			c := newInstant(logs...)
			v.change(c)
			proved, text := prove(c)
			expect.Equal(t, fmt.Sprintf("logs %q (a digit is a term): proved that %s (reason %q)", logs, claim, text), proved, v.obstacle == "")
			if !strings.Contains(text, v.obstacle) {
				t.Errorf("proving that %s: got the reason %q, want the obstacle %q in it", claim, text, v.obstacle)
			}
		})
	}
}

func TestSafeCountsDisksWritesAndMessages(t *testing.T) {
	const minority, rival, inFlight, mayAppend = "not on the disks of a majority", "ends in the later term 3", "in flight", "may still append"
	try(t, "entry 2 of term 2 is safe", []string{"12", "12", "1"}, func(c *instant) (bool, string) { return c.Safe(Position{2, 2}) }, []variant{
		{"a copy only in memory", func(c *instant) { c.disk[1] = "1" }, minority},
		{"a copy only on a disk", func(c *instant) { c.memory[1] = "1" }, minority},
		{"a write over a copy", func(c *instant) { c.write(2, 2, 2) }, minority},
		{"a write after a copy", func(c *instant) { c.write(2, 3, 2) }, ""},
		{"a rival only in memory", func(c *instant) { c.memory[2] = "13" }, rival},
		{"a rival only on a disk", func(c *instant) { c.disk[2] = "13" }, rival},
		{"a rival in a write", func(c *instant) { c.write(3, 2, 3) }, inFlight},
		{"a rival in a message", func(c *instant) { c.send(appendOf(3)) }, inFlight},
		{"a rival in a snapshot", func(c *instant) { c.send(&raft.InstallSnapshot{Term: 3}) }, inFlight},
		{"an unknown message", func(c *instant) { c.send(foreign{}) }, inFlight},
		{"a heartbeat of a later term", func(c *instant) { c.send(&raft.AppendEntries{Term: 3}) }, ""},
		{"entries of the same term", func(c *instant) { c.send(appendOf(2)) }, ""},
		{"entries of a leader with a copy", func(c *instant) { c.set(1, raft.Leader, 3, 1); c.send(appendOf(3)) }, ""},
		{"a later leader without a copy", func(c *instant) { c.set(3, raft.Leader, 3, 3) }, mayAppend},
		{"an earlier leader without a copy", func(c *instant) { c.set(3, raft.Leader, 1, 3) }, ""},
		{"a candidate without votes", func(c *instant) { c.set(3, raft.Candidate, 3, 3) }, ""},
		{"a vote in flight", func(c *instant) { c.set(3, raft.Candidate, 3, 3); c.set(2, raft.Follower, 3, 3) }, mayAppend},
		{"a voter in a later term", func(c *instant) { c.set(3, raft.Candidate, 3, 3); c.set(2, raft.Follower, 4, 0) }, mayAppend},
	})
}

func TestDoomedCountsDisksWritesAndMessages(t *testing.T) {
	// Neither of the two rivals is safe, but both refuse to vote for S1.
	const onTheirWay = "on their way"
	try(t, "entry 2 of term 1 is doomed", []string{"11", "12", "13"}, func(c *instant) (bool, string) { return c.Doomed(Position{2, 1}) }, []variant{
		{"a rival only in memory", func(c *instant) { c.disk[1] = "1" }, onTheirWay},
		{"a rival only on a disk", func(c *instant) { c.memory[1] = "1" }, "may get a majority"},
		{"a write", func(c *instant) { c.Servers[1].Saves = []raft.Save{{From: 2}} }, onTheirWay},
		{"entries in flight", func(c *instant) { c.send(appendOf(3)) }, onTheirWay},
		{"a candidate with the entry", func(c *instant) { c.set(1, raft.Candidate, 4, 1) }, "is a leader or a candidate"},
		{"a leader with the entry", func(c *instant) { c.set(1, raft.Leader, 1, 1) }, "is a leader or a candidate"},
	})
}

func TestABallotStaysOpenWhileAVoteMayBeInFlight(t *testing.T) {
	fails := func(c *instant) (bool, string) {
		if b := c.Ballot(3); b.Wins || b.Open {
			return false, "open"
		}
		return true, ""
	}
	try(t, "S3 can't win", []string{"12", "12", "1"}, fails, []variant{
		{"a vote for another candidate", func(c *instant) { c.set(3, raft.Candidate, 3, 3); c.set(2, raft.Follower, 3, 1) }, ""},
		{"a vote of an earlier term", func(c *instant) { c.set(3, raft.Candidate, 4, 3); c.set(2, raft.Follower, 3, 3) }, ""},
		{"a vote for a former candidate", func(c *instant) { c.set(2, raft.Follower, 3, 3) }, ""},
		{"a vote in flight", func(c *instant) { c.set(3, raft.Candidate, 3, 3); c.set(2, raft.Follower, 3, 3) }, "open"},
		{"a voter in a later term", func(c *instant) { c.set(3, raft.Candidate, 3, 3); c.set(2, raft.Follower, 4, 0) }, "open"},
	})
}

func TestProofsWithoutRestartsCountDisksAndMessages(t *testing.T) {
	withDown := func(id raft.ID, prove func(*Cluster, Position) (bool, string)) func(*instant) (bool, string) {
		return func(c *instant) (bool, string) {
			c.Servers[id-1].Up = false
			proved, _ := prove(&c.Cluster, Position{2, 2})
			return proved, "none"
		}
	}
	try(t, "entry 2 of term 2 is safe while S3 is down", []string{"12", "1", "13"}, withDown(3, SafeWhileFaultsLast), []variant{
		{"a copy only in memory", func(c *instant) { c.disk[0] = "1" }, "none"},
		{"a rival only on a disk", func(c *instant) { c.disk[1] = "13" }, "none"},
		{"a rival only in memory", func(c *instant) { c.memory[1] = "13" }, "none"},
		{"a rival in a message", func(c *instant) { c.send(appendOf(3)) }, "none"},
		{"a candidate without a copy", func(c *instant) { c.set(2, raft.Candidate, 4, 2) }, "none"},
	})
	try(t, "entry 2 of term 2 can't commit while S1 is down", []string{"12", "1", "1"}, withDown(1, DoomedWhileFaultsLast), []variant{
		{"a copy only on a disk", func(c *instant) { c.disk[1] = "12" }, "none"},
		{"a copy only in memory", func(c *instant) { c.memory[1] = "12" }, "none"},
		{"a copy in a message", func(c *instant) { c.send(appendOf(2)) }, "none"},
		{"a copy in a write", func(c *instant) { c.write(2, 2, 2) }, "none"},
	})
}
