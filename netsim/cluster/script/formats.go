package script

// The language has grown through several numbered formats. A file declares the oldest format that supports all its
// lines, so that older versions can read it where possible.

// File format versions, each named after one of its additions. docs/reference/scenarios.md lists them all.
const (
	firstFormat      = 1
	formatWithFacts  = 3
	formatWithLogs   = 4
	formatWithCAS    = 5
	formatWithResend = 6
	formatWithHide   = 7
	formatWithTasks  = 8
	formatWithMoment = 9
)

// newestFormat is the newest file format that this version reads.
const newestFormat = 9

func formatOf(a Action) int {
	if a, ok := a.(versioned); ok {
		return a.format()
	}
	return firstFormat
}
