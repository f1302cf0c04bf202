package outline

// The limits of a Timeline, for its tests.
const (
	MaxSpans      = maxSpans
	MaxMarks      = maxMarks
	MaxViolations = maxViolations

	LaneResolution = laneResolution
)
