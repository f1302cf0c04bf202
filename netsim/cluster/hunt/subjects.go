package hunt

import (
	"slices"

	"raftarium/raft"
)

// subject narrows a short run to one part of the algorithm. A rare state needs several moves in the
// right order, and each further kind of move makes that order less likely.
type subject struct {
	name  string
	share int // its number of runs in each seed
	// applies reports whether the code has this part. nil means that all code has it.
	applies func(*Options) bool
	// configure changes the settings of [driver.drawSettings].
	configure func(*driver)
	// prepare acts before the first move. It may be nil.
	prepare func(*driver)
	// moves occur in every run, and each of extras in a third of the runs. A move that is listed
	// twice is twice as likely.
	moves, extras []move
	// mixesKinds adds the moves of the hunt's kinds of faults, like extras.
	mixesKinds bool
	// repairs says when the faults of a run end.
	repairs repairPolicy
	// resendPercent is the percentage of runs that react to some moments with old messages.
	resendPercent int
	// reactiveFaults is the highest number of moments at which a fault strikes, such as each election.
	reactiveFaults int
	// probed lists moments at which a client may ask the server at once, before its state has settled.
	probed []moment
	// slow spaces the moves by about a timeout instead of a few messages.
	slow bool
	// crosses names other subjects. Each run draws two of them, and has the settings and the moves of both.
	crosses []string
	// recovers judges progress, and ends the run with [recoverMajority].
	recovers bool
}

// repairPolicy says when the faults of a run end.
type repairPolicy int

const (
	afterDelay     repairPolicy = iota // each fault ends by itself, and faults overlap
	beforeNextMove                     // one fault at a time, so that there is usually a leader
	byMove                             // a fault lasts until another move undoes it
)

// subjects lists the subjects of the short runs. A change of a subject changes the grades of the exams
// that name it, so add a subject at the end instead. Then renew the table of tests/tools/seeds, which also
// prints the time that each rule takes.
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
		prepare:        disableOptimisations,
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
		prepare:        disableOptimisations,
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
		prepare:        disableOptimisations,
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
		name:           "mixed",
		share:          2,
		configure:      mixSettings,
		prepare:        addDisorder,
		moves:          []move{write, read, timeOut, isolate},
		mixesKinds:     true,
		reactiveFaults: 3,
		resendPercent:  75,
	},
	{
		// A majority of one needs no message, and a majority of two needs each one. Code often has
		// shortcuts for these sizes, which larger clusters never take.
		name:          "edges",
		share:         3,
		configure:     fewestServers,
		moves:         []move{write, write, read, read, shrink, grow, split, restartAndTimeOut, restartAll},
		extras:        []move{shrink, grow, timeOut, transfer, crash, tear, pause, slowDisk, writeLarge, swap},
		probed:        []moment{elected, becameCandidate, enteredTerm, restarted, committed},
		resendPercent: 25,
	},
	{
		// A leader that still has some followers may take them for a majority, above all if they are learners.
		name:           "minorities",
		share:          1,
		configure:      readByIndexAmongMany,
		prepare:        addLearners,
		moves:          []move{write, read, deposeWithMinority, deposeWithMinority, isolateMinority, transferDuringChange},
		extras:         []move{changeMembers, changeWithoutMinority, changeWithoutMinority, timeOut, writeMany, restartAtOnce},
		repairs:        beforeNextMove,
		reactiveFaults: 1,
		resendPercent:  25,
	},
	{
		// Many bugs lie where two features meet, such as snapshots and membership.
		name:    "pairs",
		share:   1,
		crosses: crossable,
	},
	{
		name:     "recovery",
		share:    2,
		crosses:  crossable,
		recovers: true,
	},
	{
		// Any later election would end a transfer that is stuck, so the run judges progress at once.
		name:      "chunks",
		share:     1,
		applies:   needs(raft.NeedsSnapshots),
		configure: spreadChunks,
		prepare:   restartAtChunks,
		moves:     []move{leaveFarBehind},
		extras:    []move{writeMany, cut, slowDisk, transfer},
		recovers:  true,
	},
}

// crossable lists the subjects that "pairs" and "recovery" draw from. A further name would change their
// runs. "mixed" is a cross already, and "elections" would give most runs leases, which rule out other moves.
var crossable = []string{"leaders", "logs", "leases", "snapshots", "membership", "sessions", "edges", "minorities"}

// needs returns the function applies for a subject that is about a feature.
func needs(f raft.Feature) func(*Options) bool {
	return func(o *Options) bool { return o.supports(f) }
}

// turns returns the subjects of the hunt, each as often as its share says.
func (o *Options) turns() []*subject {
	var turns []*subject
	for i := range subjects {
		if s := &subjects[i]; o.Subjects == nil || slices.Contains(o.Subjects, s.name) {
			turns = append(turns, slices.Repeat([]*subject{s}, s.share)...)
		}
	}
	return turns
}

// canRun reports whether the code has the part that a subject is about.
func (o *Options) canRun(s *subject) bool { return s.applies == nil || s.applies(o) }

// shortRuns returns the number of short runs of each seed.
func (o *Options) shortRuns() int {
	turns := o.turns()
	if !slices.ContainsFunc(turns, o.canRun) {
		return 0
	}
	return len(turns)
}

// subjectOf returns the subject of a short run, by the seed from [shortSeed]. The subjects take turns.
// If one does not apply to the code, another gets its turn. The hunt must have short runs.
func subjectOf(o *Options, seed uint64) *subject {
	turns := o.turns()
	run := int(seed % maxShortRuns)
	if s := turns[run%len(turns)]; o.canRun(s) {
		return s
	}
	substitutes := slices.DeleteFunc(turns, func(s *subject) bool { return !o.canRun(s) })
	d := dice{seed: seed}
	return pick(d.substream("substitute", 0), substitutes...)
}

// drawMoves returns the moves of one run.
func (s *subject) drawMoves(d *dice, o *Options) []move {
	moves := slices.Concat(s.moves, drawExtras(d, s.extras))
	if s.mixesKinds {
		for _, k := range o.kindsWith((*kind).hasMoves) {
			moves = append(moves, drawExtras(d.substream(k.name, presenceRound), k.moves)...)
		}
	}
	return moves
}

// drawExtras returns about a third of some moves.
func drawExtras(d *dice, moves []move) []move {
	var drawn []move
	for _, m := range moves {
		if d.oneIn(3) {
			drawn = append(drawn, m)
		}
	}
	return drawn
}
