package script

// The language has grown over several numbered formats. A file names the oldest format that has all of its lines,
// so that older programs can read it if possible.

// The versions of the file format, each named after one of its additions. docs/reference/scenarios.md lists them all.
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
