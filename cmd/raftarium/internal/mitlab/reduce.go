package mitlab

import (
	"context"
	"slices"
	"time"
)

const (
	minServers = 3
	// smallClusterSeeds is the number of seeds that a reduction tries with minServers.
	smallClusterSeeds = 6
	// A reduction's budget, in attempts and CPU time.
	maxReduceRuns = 80
	maxReduceTime = 5 * time.Second
)

// reduction looks for a smaller run of one of our tests that breaks the same rule with the same cause, and that
// keeps the warnings that could explain the failure.
type reduction struct {
	runner *runner
	best   *outcome // the smallest such run so far; its keptSteps is never nil
	// deadline is the virtual time by which a smaller run must fail. It starts at the original failure, never
	// increases, and is at most a second after best's failure.
	deadline time.Duration

	attempts int
	spent    time.Duration // CPU time used by the attempts
}

func allStepNumbers(s runSpec) (numbers []int) {
	for i := range testSteps(s.test, s.config) {
		numbers = append(numbers, i+1)
	}
	return numbers
}

// removeServers tries the whole test with minServers. Resizing the cluster changes the run anyway, so it also tries the
// next few seeds.
func (rd *reduction) removeServers(ctx context.Context) error {
	smaller := rd.best.runSpec
	smaller.config.Servers = minServers
	for i := 0; i < smallClusterSeeds && rd.best.config.Servers > minServers; i++ {
		smaller.keptSteps = allStepNumbers(smaller)
		if err := rd.try(ctx, smaller); err != nil {
			return err
		}
		smaller.config.Seed++
	}
	return nil
}

// removeSteps tries deleting blocks of steps, halving the block size on each pass. Passes go backwards so that a
// deletion doesn't shift the untried blocks. If a failure needs steps 2 and 3 of 8:
//
//	size 4: removes 5-8, keeps 1-4
//	size 2: keeps 3-4, keeps 1-2
//	size 1: removes 4, keeps 3, keeps 2, removes 1
func (rd *reduction) removeSteps(ctx context.Context) error {
	for size := len(rd.best.keptSteps) / 2; size > 0; size = min(size, len(rd.best.keptSteps)) / 2 {
		for end := len(rd.best.keptSteps); end > 0; end -= size {
			smaller := rd.best.runSpec
			smaller.keptSteps = slices.Concat(smaller.keptSteps[:max(end-size, 0)], smaller.keptSteps[end:])
			if err := rd.try(ctx, smaller); err != nil {
				return err
			}
		}
	}
	return nil
}

// try runs s, which becomes the new best if it fails the same way by the deadline. Once the budget is spent, try does
// nothing.
func (rd *reduction) try(ctx context.Context, s runSpec) error {
	rd.attempts++
	if rd.attempts > maxReduceRuns || rd.spent > maxReduceTime || len(s.keptSteps) == 0 {
		return nil
	}
	o, err := rd.runner.run(ctx, s)
	if err != nil {
		return err
	}
	rd.spent += o.cpu

	failsSameWay := o.rule() == rd.best.rule() && o.Cause == rd.best.Cause && o.keepsSuspectsOf(rd.best)
	if failsSameWay && o.Failure.At <= rd.deadline {
		rd.best = o
		rd.deadline = min(rd.deadline, o.Failure.At+time.Second)
	}
	return nil
}
