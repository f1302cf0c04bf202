package promise

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// maxMembers is the size of the largest cluster whose membership changes.
const maxMembers = 5

// firstChangeHandle is above the handles of all reads and writes.
const firstChangeHandle raft.Handle = 1 << 40

// ReadsDuringChanges is like [Reads], but cuts the leader off at each stage of a membership change.
func ReadsDuringChanges() Table { return Table{play: playChanges} }

func playChanges(r *runner) {
	run := func(c change, stage changeStage, electorates ...raft.Config) {
		for _, group := range majorities(electorates) {
			r.count(func() bool {
				return c.play(newReadRun(newNetwork(r, c.size, c.configs[0].Voters), readsWithVoters), stage, group)
			})
		}
	}

	for _, c := range allChanges() {
		for stage := range changeStage(len(stagePhrases)) {
			run(c, stage, c.configs[len(c.configs)-2:]...)
		}
	}
	for _, config := range splittableConfigs() {
		var setup []raft.Config
		for count := range len(config.Learners) + 1 {
			setup = append(setup, raft.Config{Voters: config.Voters, Learners: config.Learners[:count]})
		}
		for _, next := range singleChanges(config) {
			run(change{size: maxMembers, configs: append(slices.Clip(setup), next)}, changeAfterRead, config)
		}
	}
	r.explainIfEmpty(noSuccessor)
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
	changeUnsent:         "but S1's messages about the change were lost",
	changeUnacknowledged: "but S1 received no reply to the change",
	changeCommitted:      "and all servers replied to S1",
	changeAfterRead:      "but only at the very end, while a read was pending",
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
	for size := 2; size <= maxMembers; size++ {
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

// splittableConfigs returns every configuration in which a majority can replace the voter S1 while another member still
// confirms S1's reads. It includes all orders of IDs, because a design may track confirmations by position.
func splittableConfigs() []raft.Config {
	configs := []raft.Config{{Voters: firstIDs(1)}}
	for _, id := range firstIDs(maxMembers)[1:] {
		for _, c := range configs {
			configs = append(configs, withVoter(c, id), withLearner(c, id))
		}
	}
	return slices.DeleteFunc(configs, func(c raft.Config) bool {
		quorum := raft.Quorum(len(c.Voters))
		return len(c.Voters)-1 < quorum || len(c.Members())-2 < quorum
	})
}

// singleChanges returns every configuration that results from adding, promoting, demoting or removing one server.
func singleChanges(c raft.Config) (configs []raft.Config) {
	for _, id := range firstIDs(maxMembers) {
		rest := raft.Config{Voters: omit(c.Voters, id), Learners: omit(c.Learners, id)}
		switch {
		case slices.Contains(c.Voters, id):
			configs = append(configs, rest, withLearner(rest, id))
		case slices.Contains(c.Learners, id):
			configs = append(configs, rest, withVoter(rest, id))
		default:
			configs = append(configs, withLearner(rest, id))
		}
	}
	return configs
}

func withVoter(c raft.Config, id raft.ID) raft.Config {
	return raft.Config{Voters: insertSorted(c.Voters, id), Learners: c.Learners}
}

func withLearner(c raft.Config, id raft.ID) raft.Config {
	return raft.Config{Voters: c.Voters, Learners: insertSorted(c.Learners, id)}
}

func insertSorted(ids []raft.ID, id raft.ID) []raft.ID {
	i, _ := slices.BinarySearch(ids, id)
	return slices.Insert(slices.Clone(ids), i, id)
}

func omit(ids []raft.ID, id raft.ID) []raft.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(other raft.ID) bool { return other == id })
}

// majorities returns minimal majorities that exclude S1: the first and the last voters of each configuration.
func majorities(configs []raft.Config) (groups [][]raft.ID) {
	for _, config := range configs {
		quorum := raft.Quorum(len(config.Voters))
		others := omit(config.Voters, self)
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
			Handle: firstChangeHandle + raft.Handle(i), Voters: slices.Clone(c.configs[i].Voters), Learners: slices.Clone(c.configs[i].Learners),
		})
	}
	last := len(c.configs) - 1
	r.describe(fmt.Sprintf("a cluster whose leader S1 was asked to change the configuration from %q to %q, %s",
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
