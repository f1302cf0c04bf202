package check

import (
	"fmt"
	"math/bits"

	"raftarium/internal/words"
	"raftarium/raft"
)

// configuration is a decoded configuration entry, with its servers as bitmasks. During joint consensus, outgoing holds
// the old voters and voters holds the new ones. Otherwise outgoing is empty.
type configuration struct {
	index            int // log index, or 0 for the initial configuration
	term             raft.Term
	voters, outgoing uint32
	learners         uint32
}

// bit returns the bitmask for a single server, or 0 if the ID is invalid.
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

func decodeConfiguration(e *raft.Entry) (_ configuration, valid bool) {
	c, err := raft.DecodeConfig(e.Data)
	if err != nil || c.Check() != nil {
		return configuration{}, false
	}
	return configurationOf(clampIndex(e.Index), e.Term, &c), true
}

// inEffectAt returns the position in configs of the configuration in effect at a log index, or 0 if all of them are
// later. Given configurations at indexes 0, 5 and 9, it returns 1 for indexes 5 to 8.
func inEffectAt(configs []configuration, index int) int {
	n := len(configs) - 1
	for n > 0 && configs[n].index > index {
		n--
	}
	return n
}

// equals reports whether c is the same configuration, including the learners.
func (cfg *configuration) equals(c *raft.Config) bool {
	return setOf(c.Voters) == cfg.voters && setOf(c.Outgoing) == cfg.outgoing && setOf(c.Learners) == cfg.learners
}

// hasSameServers is like equals, but takes a configuration.
func (cfg *configuration) hasSameServers(other *configuration) bool {
	return cfg.voters == other.voters && cfg.outgoing == other.outgoing && cfg.learners == other.learners
}

// members returns all voters and learners.
func (cfg *configuration) members() uint32 { return cfg.allVoters() | cfg.learners }

// allVoters returns the old and the new voters.
func (cfg *configuration) allVoters() uint32 { return cfg.voters | cfg.outgoing }

// isQuorum reports whether a set of servers can elect a leader and commit entries.
func (cfg *configuration) isQuorum(set uint32) bool {
	return isMajority(cfg.voters, set) && (cfg.outgoing == 0 || isMajority(cfg.outgoing, set))
}

func isMajority(voters, set uint32) bool {
	return bits.OnesCount32(set&voters) >= raft.Quorum(bits.OnesCount32(voters))
}

// countText describes how many voters are in set, such as "2 of 5 servers".
func (cfg *configuration) countText(set uint32) string {
	if cfg.outgoing == 0 {
		return fmt.Sprintf("%d of %s", bits.OnesCount32(set&cfg.voters), words.Count(bits.OnesCount32(cfg.voters), "server"))
	}
	return fmt.Sprintf("%d of %s in the old configuration and %d of %d in the new",
		bits.OnesCount32(set&cfg.outgoing), words.Count(bits.OnesCount32(cfg.outgoing), "server"), bits.OnesCount32(set&cfg.voters), bits.OnesCount32(cfg.voters))
}
