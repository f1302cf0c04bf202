package promise

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// CheckReadsDuringChanges is like [CheckReads], but cuts the leader off at each stage of a membership change.
func CheckReadsDuringChanges(code raft.Implementation) (combinations int) {
	for _, c := range allChanges() {
		for stage := range changeStage(len(stagePhrases)) {
			for _, group := range c.majorities() {
				runNetwork(code, c.size, len(c.configs[0].Voters), func(n *network) {
					if c.play(newReadRun(n, readsWithVoters), stage, group) {
						combinations++
					}
				})
			}
		}
	}
	return combinations
}

// changeStage says how far the last change has progressed when S1 is cut off.
type changeStage int

const (
	changeUnsent changeStage = iota
	changeUnacknowledged
	changeCommitted
	changeAfterRead
)

var stagePhrases = [...]string{
	changeUnsent:         "but its messages were lost",
	changeUnacknowledged: "but heard no reply",
	changeCommitted:      "and all servers replied",
	changeAfterRead:      "but only at the end, while a read was open",
}

// change is a series of configurations, from the initial one to the one under test.
type change struct {
	size    int // number of servers involved
	configs []raft.Config
}

// allChanges returns the changes to test on two to five servers: removing or demoting S1 or the last server, and adding
// or promoting a learner. Promotion and S1's removal are also tested in a cluster that grew from one server.
func allChanges() (changes []change) {
	grown := []raft.Config{{Voters: firstIDs(1)}}
	for size := 2; size <= 5; size++ {
		ids := firstIDs(size)
		all := raft.Config{Voters: ids}
		lastRemoved := raft.Config{Voters: ids[:size-1]}
		lastLearns := raft.Config{Voters: ids[:size-1], Learners: ids[size-1:]}
		selfRemoved := raft.Config{Voters: ids[1:]}
		selfLearns := raft.Config{Voters: ids[1:], Learners: ids[:1]}
		grown = slices.Concat(grown, []raft.Config{lastLearns, all})

		for _, configs := range [][]raft.Config{
			{all, selfRemoved},
			{all, selfLearns},
			{all, lastRemoved},
			{all, lastLearns},
			{lastRemoved, lastLearns},
			{lastRemoved, lastLearns, all},
			grown,
			slices.Concat(grown, []raft.Config{selfRemoved}),
		} {
			changes = append(changes, change{size: size, configs: configs})
		}
	}
	return changes
}

// majorities returns minimal majorities that exclude S1, for the configurations before and after the last change. That
// change only affects S1 or the last server, so taking the first and the last voters covers all other choices by
// symmetry.
func (c change) majorities() (groups [][]raft.ID) {
	for _, config := range c.configs[len(c.configs)-2:] {
		quorum := raft.Quorum(len(config.Voters))
		others := slices.DeleteFunc(slices.Clone(config.Voters), func(id raft.ID) bool { return id == self })
		if len(others) >= quorum {
			groups = append(groups, others[:quorum], others[len(others)-quorum:])
		}
	}
	slices.SortFunc(groups, slices.Compare)
	return slices.CompactFunc(groups, slices.Equal)
}

// play runs the change up to the given stage, and then tests S1 for stale reads. It returns false if group fails to
// replace S1.
func (c change) play(r *readRun, stage changeStage, group []raft.ID) bool {
	request := func(i int) {
		// A change also ends with Done, so keep its handle out of the range used by reads.
		r.step(self, &raft.ChangeMembership{
			Handle: spy.Handle + raft.Handle(i), Voters: slices.Clone(c.configs[i].Voters), Learners: slices.Clone(c.configs[i].Learners),
		})
	}
	last := len(c.configs) - 1
	r.describe(fmt.Sprintf("a cluster whose leader S1 was asked to change from %q to %q, %s",
		c.configs[last-1].String(), c.configs[last].String(), stagePhrases[stage]))

	r.lead(self, 1)
	for i := 1; i < last; i++ {
		request(i)
		r.write(self, everything)
	}

	whilePending := func() {}
	switch stage {
	case changeUnsent:
		request(last)
	case changeUnacknowledged:
		request(last)
		r.leavePending(oneRead)
	case changeCommitted:
		request(last)
		r.exchange(everything)
		r.leavePending(oneRead)
	case changeAfterRead:
		whilePending = func() { request(last) }
	}

	if !r.replaceLeader(group) {
		return false
	}
	r.tryStaleReads(whilePending)
	return true
}
