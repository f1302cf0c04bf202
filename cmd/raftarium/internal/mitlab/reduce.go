package mitlab

import (
	"context"
	"slices"
	"time"
)

const (
	leastServers = 3
	// smallClusterSeeds is the number of seeds that a reduction tries with leastServers.
	smallClusterSeeds = 6
	// A reduction stops after so many attempts, or so much processor time.
	reduceRuns = 80
	reduceTime = 5 * time.Second
)

// reduction looks for a smaller run of one of our tests that breaks the same rule with the same cause.
type reduction struct {
	runner *runner
	best   *outcome // the smallest such run so far; its keep lists all its steps
	// deadline is the virtual time by which a smaller run must fail. It starts at the original failure, never rises,
	// and is at most a second after the failure of best.
	deadline time.Duration

	attempts int
	spent    time.Duration // the processor time of the attempts
}

func allStepNumbers(s spec) (numbers []int) {
	for i := range steps(s.test, s.config) {
		numbers = append(numbers, i+1)
	}
	return numbers
}

// removeServers tries the whole test with leastServers. The same seed then gives another run anyway, so it also tries
// the following seeds.
func (rd *reduction) removeServers(ctx context.Context) error {
	smaller := rd.best.spec
	smaller.config.Servers = leastServers
	for i := 0; i < smallClusterSeeds && rd.best.config.Servers > leastServers; i++ {
		smaller.keep = allStepNumbers(smaller)
		if err := rd.try(ctx, smaller); err != nil {
			return err
		}
		smaller.config.Seed++
	}
	return nil
}

// removeSteps tries to leave out blocks of steps, and halves their size in each pass. A pass goes from the end to the
// start, so a removal does not move the blocks that are still to try. If a failure needs the steps 2 and 3 of 8:
//
//	size 4: removes 5-8, keeps 1-4
//	size 2: keeps 3-4, keeps 1-2
//	size 1: removes 4, keeps 3, keeps 2, removes 1
func (rd *reduction) removeSteps(ctx context.Context) error {
	for size := len(rd.best.keep) / 2; size > 0; size = min(size, len(rd.best.keep)) / 2 {
		for end := len(rd.best.keep); end > 0; end -= size {
			smaller := rd.best.spec
			smaller.keep = slices.Concat(smaller.keep[:max(end-size, 0)], smaller.keep[end:])
			if err := rd.try(ctx, smaller); err != nil {
				return err
			}
		}
	}
	return nil
}

// try makes a run, which becomes the best one if it fails alike and in time. Once the budget is used up, try does nothing.
func (rd *reduction) try(ctx context.Context, s spec) error {
	rd.attempts++
	if rd.attempts > reduceRuns || rd.spent > reduceTime || len(s.keep) == 0 {
		return nil
	}
	o, err := rd.runner.run(ctx, s)
	if err != nil {
		return err
	}
	rd.spent += o.cpu

	failsAlike := o.rule() == rd.best.rule() && o.Cause == rd.best.Cause
	if failsAlike && o.Failure.At <= rd.deadline {
		rd.best = o
		rd.deadline = min(rd.deadline, o.Failure.At+time.Second)
	}
	return nil
}
