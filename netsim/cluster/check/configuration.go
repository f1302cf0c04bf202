package check

import (
	"fmt"
	"math/bits"

	"raftarium/internal/words"
	"raftarium/raft"
)

// configuration is a configuration entry of a log, with its sets of servers. During joint consensus,
// outgoing has the old voters and voters has the new ones. Otherwise outgoing is empty.
type configuration struct {
	index            int // of the entry, 0 for the initial configuration
	term             raft.Term
	voters, outgoing uint32
	learners         uint32
}

// bit returns the set that has only this server, or the empty set for an invalid ID.
func bit(id raft.ID) uint32 {
	if id < 1 || id > raft.MaxServers {
		return 0
	}
	return 1 << (id - 1)
}

func setOf(ids []raft.ID) (set uint32) {
	for _, id := range ids {
		set |= bit(id)
	}
	return set
}

func configurationOf(index int, term raft.Term, c *raft.Config) configuration {
	return configuration{index: index, term: term, voters: setOf(c.Voters), outgoing: setOf(c.Outgoing), learners: setOf(c.Learners)}
}

// decodeConfiguration returns the configuration in an entry, and whether it is valid.
func decodeConfiguration(e *raft.Entry) (_ configuration, valid bool) {
	c, err := raft.DecodeConfig(e.Data)
	if err != nil || c.Check() != nil {
		return configuration{}, false
	}
	return configurationOf(clampIndex(e.Index), e.Term, &c), true
}

// inForceAt returns the position of the last configuration up to a log index, or else 0. If a list has the
// configurations of the entries 0, 5 and 9, the result is 1 for the indexes 5 to 8.
func inForceAt(configs []configuration, index int) int {
	n := len(configs) - 1
	for n > 0 && configs[n].index > index {
		n--
	}
	return n
}

// equals reports whether c is the same configuration, including the learners.
func (e *configuration) equals(c *raft.Config) bool {
	return setOf(c.Voters) == e.voters && setOf(c.Outgoing) == e.outgoing && setOf(c.Learners) == e.learners
}

// hasSameServers is equals for two of the judge's configurations.
func (e *configuration) hasSameServers(other *configuration) bool {
	return e.voters == other.voters && e.outgoing == other.outgoing && e.learners == other.learners
}

// members returns all voters and learners.
func (e *configuration) members() uint32 { return e.allVoters() | e.learners }

// allVoters returns the old and the new voters.
func (e *configuration) allVoters() uint32 { return e.voters | e.outgoing }

// isQuorum reports whether a set of servers can elect a leader and commit entries.
func (e *configuration) isQuorum(set uint32) bool {
	return isMajority(e.voters, set) && (e.outgoing == 0 || isMajority(e.outgoing, set))
}

func isMajority(voters, set uint32) bool {
	return bits.OnesCount32(set&voters) >= raft.Quorum(bits.OnesCount32(voters))
}

// countText describes how many of the voters are in a set.
func (e *configuration) countText(set uint32) string {
	if e.outgoing == 0 {
		return fmt.Sprintf("%d of %s", bits.OnesCount32(set&e.voters), words.Count(bits.OnesCount32(e.voters), "server"))
	}
	return fmt.Sprintf("%d of %s of the old configuration and %d of %d of the new",
		bits.OnesCount32(set&e.outgoing), words.Count(bits.OnesCount32(e.outgoing), "server"), bits.OnesCount32(set&e.voters), bits.OnesCount32(e.voters))
}
