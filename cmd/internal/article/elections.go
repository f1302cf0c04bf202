package article

import "time"

// Elections has the results of the runs in a chart that [Direction.LongestTimeout] asks for.
type Elections struct {
	// Average is the mean time without a leader.
	Average time.Duration
	// IsLowerBound reports that a run was ended before it had a leader, so the true average is longer.
	IsLowerBound bool
	// Empty is the same chart without any run.
	Empty Figure
}

// WithElections returns a figure with the results of its runs. The field has no exported name: see [Direct].
func WithElections(f Figure, e *Elections) Figure {
	f.elections = e
	return f
}

// ElectionsOf returns the results of a chart of elections, or nil for another figure.
func ElectionsOf(f Figure) *Elections { return f.elections }
