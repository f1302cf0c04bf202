package spy

import (
	"fmt"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// Minority is a situation in which S1 reaches too few servers to decide anything. Its methods don't require progress,
// so they suit graded tests.
type Minority struct {
	Begin func() *Probe // returns S1 as a follower
	Had   string        // describes its cluster
	// Others lists every server but S1. Reached is the subset that S1 can reach.
	Others, Reached []raft.ID
	// VotersRule, if not empty, ends each report. It says who the voters are, for a cluster in which they have changed.
	VotersRule string
}

// Minorities returns the largest minority for each given cluster size, which must be from 2 to 7.
func Minorities(code raft.Implementation, sizes ...raft.ID) (all []Minority) {
	others := []raft.ID{2, 3, 4, 5, 6, 7}
	for _, size := range sizes {
		all = append(all, Minority{
			Begin:   func() *Probe { return FreshOf(code, size) },
			Had:     fmt.Sprintf("just started, in a cluster of %d servers", size),
			Others:  others[:size-1],
			Reached: others[:raft.Quorum(int(size))-2],
		})
	}
	return all
}

func (c Minority) mismatch(mistake, got, harm string) Mismatch {
	replies := "no reply"
	if len(c.Reached) > 0 {
		replies = "replies only from " + describe.Servers(c.Reached) + ", duplicated by the network"
	}
	rule := harm + " A majority is more than half of the voters. Count each voter only once, and don't count any other server."
	if c.VotersRule != "" {
		rule += " " + c.VotersRule
	}
	return Mismatch{
		Mistake: mistake,
		Had:     c.Had,
		Got:     got + ", and then " + replies,
		Rule:    rule,
	}
}

// ExpectNoLeader fails if the minority elects S1.
func (c Minority) ExpectNoLeader() {
	p := c.Begin()
	p.Campaign().Vote(c.Reached...)
	m := c.mismatch("a candidate won without a majority", "an election timeout", "A candidate needs a majority, or the term could get a second leader.")
	m.Require(p.Status().Role != raft.Leader, "a server that isn't the leader", "a leader")
}

// ExpectNoCommit fails if the minority commits an entry after all servers have elected S1.
func (c Minority) ExpectNoCommit() {
	p := c.Begin()
	last := p.Status().Last()
	peers := p.Campaign()
	peers.Vote(c.Others...)
	c.ExpectNoCommitAfter(last, peers)
}

// ExpectNoCommitAfter gives the peers' leader a command, and fails if the minority commits beyond index last.
func (c Minority) ExpectNoCommitAfter(last raft.Index, peers *Peers) {
	peers.probe.Step(Commands(Handle - 1))
	peers.Follow(c.Reached...)
	commit := peers.probe.Status().Commit
	m := c.mismatch("a leader committed an entry without a majority", "a command while it was the leader", "A leader needs a majority to commit, or a later leader could lack the entry.")
	m.Require(commit <= last, fmt.Sprintf("a commit index of at most %d", last), fmt.Sprintf("commit index %d", commit))
}

// ExpectNoRead fails if the minority confirms a read after all servers have followed S1.
func (c Minority) ExpectNoRead() {
	peers := c.Begin().Campaign()
	peers.Vote(c.Others...)
	peers.Follow(c.Others...)
	c.ExpectNoReadWith(peers)
}

// ExpectNoReadWith gives the peers' leader a read, and fails if the minority confirms it.
func (c Minority) ExpectNoReadWith(peers *Peers) {
	const read = Handle - 2
	peers.probe.Step(&raft.Read{Handle: read})
	peers.Follow(c.Reached...)
	m := c.mismatch("a leader answered a read without a majority", "a Read while it was the leader", "A leader needs a majority to confirm a read, because a newer leader may have committed a write that the read would miss.")
	m.Require(!peers.probe.total.Answered(read, raft.Done), "no answer yet", "the answer Done")
}
