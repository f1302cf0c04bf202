package spy

import (
	"fmt"

	"raftarium/raft"
)

// Minority is a situation in which S1 reaches too few servers to decide anything. Its methods demand no progress,
// so they suit graded tests.
type Minority struct {
	Begin func() *Probe // returns S1 as a follower
	Had   string        // describes its cluster
	// Others has all other servers, and Reached those that make no majority with S1.
	Others, Reached []raft.ID
}

// Minorities returns the largest minority in clusters of some sizes, from 2 to 7.
func Minorities(code raft.Implementation, sizes ...raft.ID) (all []Minority) {
	others := []raft.ID{2, 3, 4, 5, 6, 7}
	for _, size := range sizes {
		all = append(all, Minority{
			Begin:   func() *Probe { return FreshOf(code, size) },
			Had:     fmt.Sprintf("a cluster of %d servers", size),
			Others:  others[:size-1],
			Reached: others[:raft.Quorum(int(size))-2],
		})
	}
	return all
}

func (c Minority) mismatch(mistake, got, damage string) Mismatch {
	replies := "no reply"
	if len(c.Reached) > 0 {
		replies = "replies only from " + serverNames(c.Reached) + ", which the network repeats"
	}
	return Mismatch{
		Mistake: mistake,
		Had:     c.Had,
		Got:     got + ", and then " + replies,
		Rule:    damage + " A majority is more than half of the voters. Each voter counts once, and no other server counts.",
	}
}

// ExpectNoLeader fails if the minority elects S1.
func (c Minority) ExpectNoLeader() {
	p := c.Begin()
	p.Campaign().Vote(c.Reached...)
	m := c.mismatch("a candidate won without a majority", "an election timeout", "Only a majority rules out a second leader in the term.")
	m.Require(p.Status().Role != raft.Leader, "no victory", "a leader")
}

// ExpectNoCommit fails if the minority commits an entry after all servers have elected S1.
func (c Minority) ExpectNoCommit() {
	p := c.Begin()
	last := p.Status().Last()
	peers := p.Campaign()
	peers.Vote(c.Others...)
	c.ExpectNoCommitAfter(last, peers)
}

// ExpectNoCommitAfter gives the leader of some peers a command. It fails if the minority commits an entry after an index.
func (c Minority) ExpectNoCommitAfter(last raft.Index, peers *Peers) {
	peers.probe.Step(Commands(Handle - 1))
	peers.Follow(c.Reached...)
	commit := peers.probe.Status().Commit
	m := c.mismatch("a leader committed an entry without a majority", "a command as the leader", "A majority makes sure that each later leader has the entry.")
	m.Require(commit <= last, fmt.Sprintf("a commit index of at most %d", last), fmt.Sprintf("the commit index %d", commit))
}

// ExpectNoRead fails if the minority confirms a read after all servers have followed S1.
func (c Minority) ExpectNoRead() {
	peers := c.Begin().Campaign()
	peers.Vote(c.Others...)
	peers.Follow(c.Others...)
	c.ExpectNoReadWith(peers)
}

// ExpectNoReadWith gives the leader of some peers a read, and fails if the minority confirms it.
func (c Minority) ExpectNoReadWith(peers *Peers) {
	const read = Handle - 2
	peers.probe.Step(&raft.Read{Handle: read})
	peers.Follow(c.Reached...)
	m := c.mismatch("a leader answered a read without a majority", "a Read as the leader", "A new leader may have committed a write that this read misses.")
	m.Require(!peers.probe.total.Answered(read, raft.Done), "no answer yet", "the answer Done")
}
