package hunt

import (
	"slices"

	"raftarium/raft"
)

// subject narrows a short run to one part of the algorithm. A rare state needs several moves in the
// right order, and each further kind of move makes that order less likely.
type subject struct {
	name  string
	share int // its weight among the subjects that apply
	// applies reports whether the code has this part. nil means that all code has it.
	applies func(*Options) bool
	// configure changes the settings of [driver.drawSettings].
	configure func(*driver)
	// prepare acts before the first move. It may be nil.
	prepare func(*driver)
	// moves occur in every run, and each of extras in a third of the runs. A move that is listed
	// twice is twice as likely.
	moves, extras []move
	repairs       repairPolicy
	// resendPercent is the percentage of runs that react to some moments with old messages.
	resendPercent int
	// reactiveFaults is the highest number of moments at which a fault strikes, such as each election.
	reactiveFaults int
	// slow spaces the moves by about a timeout instead of a few messages.
	slow bool
}

// repairPolicy says when the faults of a run end.
type repairPolicy int

const (
	afterDelay     repairPolicy = iota // each fault ends by itself, and faults overlap
	beforeNextMove                     // one fault at a time, so that there is usually a leader
	byMove                             // a fault lasts until another move undoes it
)

// subjects lists the subjects of the short runs. After a change, renew the table of tests/seeds, which
// also prints the time that each rule takes.
var subjects = []subject{
	{
		name:          "leaders",
		share:         5,
		configure:     readByIndex,
		moves:         []move{write, read, transfer, transfer, depose, depose},
		extras:        []move{isolate, isolate, timeOut, timeOut, cut, writeMany, crash, restartAtOnce},
		repairs:       beforeNextMove,
		resendPercent: 100,
	},
	{
		name:           "logs",
		share:          4,
		configure:      threeOrFiveServers,
		prepare:        spareRules,
		moves:          []move{split, timeOut, campaign, campaign, write},
		extras:         []move{repairAll, restartAtOnce, resendBothWays, writeMany, read, transfer},
		repairs:        byMove,
		reactiveFaults: 3,
		resendPercent:  25,
	},
	{
		name:          "leases",
		share:         3,
		applies:       (*Options).hasLeases,
		configure:     readByLease,
		prepare:       driftClocks,
		moves:         []move{split, split, repairAll, replaceLeader, replaceLeader},
		extras:        []move{transfer, timeOut, resendOneLink, restartAtOnce, resendBothWays, slowLinks, slowLinks, pause},
		repairs:       byMove,
		slow:          true,
		resendPercent: 15,
	},
	{
		// With leases, an election that starts too early shows as a stale read.
		name:      "elections",
		share:     5,
		applies:   (*Options).hasLeases,
		configure: readByLease,
		moves:     []move{split, split, repairAll, transfer, resendWithoutLeader},
		extras:    []move{split, transfer, timeOut, resendOneLink, resendWithoutLeader, restartAtOnce},
		repairs:   byMove,
		slow:      true,
	},
	{
		name:           "snapshots",
		share:          2,
		applies:        needs(raft.NeedsSnapshots),
		configure:      snapshotOften,
		prepare:        spareRules,
		moves:          []move{leaveBehind, writeLarge, writeMany, cut, resendBothWays},
		extras:         []move{timeOut, isolate, changeMembers, restartAtOnce, slowDisk, tear, transfer},
		reactiveFaults: 1,
		resendPercent:  75,
	},
	{
		name:           "membership",
		share:          2,
		applies:        needs(raft.NeedsMembership),
		configure:      threeToFiveServers,
		prepare:        spareRules,
		moves:          []move{changeMembers, changeWhileIsolated, campaign, timeOut, split},
		extras:         []move{write, read, restartAtOnce, resendBothWays, transfer},
		reactiveFaults: 2,
		resendPercent:  25,
	},
	{
		name:          "sessions",
		share:         2,
		applies:       func(o *Options) bool { return o.Clients > 0 },
		configure:     smallSessions,
		moves:         []move{fillWindow, fillWindow, loseReply, writeLarge, restartAll},
		extras:        []move{swap, read, expire, resendBothWays, isolate, transfer, timeOut},
		resendPercent: 50,
	},
	{
		// This one finds the bugs between two subjects.
		name:      "mixed",
		share:     2,
		configure: mixSettings,
		prepare:   roughen,
		moves:     []move{write, read, timeOut, isolate},
		extras: []move{
			transfer, depose, cut, split, slowLinks, loseReply, leaveBehind, crash, tear, restartAtOnce, restartAll,
			pause, slowDisk, writeMany, swap, expire, changeMembers,
		},
		reactiveFaults: 3,
		resendPercent:  75,
	},
}

func needs(f raft.Feature) func(*Options) bool {
	return func(o *Options) bool { return o.supports(f) }
}

// subjectOf returns the subject of a short run. Consecutive seeds take turns by the shares, which add
// up to [ShortRuns], so each seed of a hunt has all subjects.
func subjectOf(o *Options, seed uint64) *subject {
	var turns []*subject
	for i := range subjects {
		s := &subjects[i]
		if s.applies == nil || s.applies(o) {
			turns = append(turns, slices.Repeat([]*subject{s}, s.share)...)
		}
	}
	return turns[seed%uint64(len(turns))]
}

// drawMoves returns the moves of one run.
func (s *subject) drawMoves(d *dice) []move {
	moves := slices.Clone(s.moves)
	for _, m := range s.extras {
		if d.once(3) {
			moves = append(moves, m)
		}
	}
	return moves
}
