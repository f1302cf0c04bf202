package cluster

// tactics are the choices in which the attempts differ.
type tactics struct {
	// gentle uses the present leader if it can, cuts no links before an election, and leaves the speeds of links,
	// disks and clocks alone.
	gentle     bool
	votersOnly bool // only the candidate and its voters are connected during the election
	slowClocks bool // the other servers have slow timers during the election
	delay      int  // round trips before the election, so that the random timers fall differently
	pick       int  // selects the candidate if several can win: see exampleSearch.chooseCandidate
	rivalry    rivalry
}

// rivalry is a way to change the logs so that a server without a certain entry can win an election.
type rivalry int

const (
	byCrash       rivalry = iota // servers lose their unsaved entries
	byStaleLeader                // a leader without the entry appends one of its own term; byCrash if there is no such leader
	byDelivery                   // the messages in flight change the logs

	rivalries = 3
)

// tacticsOf returns the tactics of an attempt, counted from 0. Each candidate gets three attempts in a row, one for
// each rivalry. The attempts 1 to 12 have the delays 0 to 11, and then these repeat.
func tacticsOf(attempt int) tactics {
	const votersOnlyFrom, slowClocksFrom = 8, 12
	const delays = 12
	return tactics{
		gentle:     attempt == 0,
		votersOnly: attempt >= votersOnlyFrom,
		slowClocks: attempt >= slowClocksFrom,
		delay:      max(attempt-1, 0) % delays,
		pick:       attempt / rivalries,
		rivalry:    rivalry(attempt % rivalries),
	}
}
