package cluster

// tactics holds the parameters that vary between attempts to find an example.
type tactics struct {
	// gentle uses the current leader if it can, cuts no links before an election, and leaves the speeds of links, disks
	// and clocks alone.
	gentle      bool
	votersOnly  bool // only the candidate and its voters are connected during the election
	slowClocks  bool // the other servers have slow timers during the election
	delay       int  // round trips to wait before the election, to vary the timing
	pick        int  // selects the candidate if several can win: see exampleSearch.chooseCandidate
	rivalMethod rivalMethod
}

// rivalMethod is a way to change the logs so that a server without a certain entry can win an election.
type rivalMethod int

const (
	byCrash       rivalMethod = iota // servers lose their unsaved entries
	byStaleLeader                    // a leader without the entry appends one of its own term; byCrash if there is no such leader
	byDelivery                       // the messages in flight change the logs

	rivalMethods = 3
)

// tacticsOf returns the tactics for an attempt, counting from 0. Each candidate gets three consecutive attempts, one
// per rivalMethod. Attempts 1 to 12 use delays 0 to 11, and then the cycle repeats.
func tacticsOf(attempt int) tactics {
	const votersOnlyFrom, slowClocksFrom = 8, 12
	const delays = 12
	return tactics{
		gentle:      attempt == 0,
		votersOnly:  attempt >= votersOnlyFrom,
		slowClocks:  attempt >= slowClocksFrom,
		delay:       max(attempt-1, 0) % delays,
		pick:        attempt / rivalMethods,
		rivalMethod: rivalMethod(attempt % rivalMethods),
	}
}
