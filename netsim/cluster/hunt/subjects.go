package hunt

import (
	"slices"

	"raftarium/raft"
)

// subject narrows a short run to one part of the algorithm. A rare state needs several moves in the right order, and
// each additional kind of move makes that order less likely.
type subject struct {
	name  string
	share int // number of runs per seed
	// applies reports whether the code implements this part. nil means always.
	applies func(*Options) bool
	// configure adjusts the settings from [driver.drawSettings].
	configure func(*driver)
	// prepare acts before the first move. It may be nil.
	prepare func(*driver)
	// The move pool always includes moves, and includes each of extras in a third of the runs. List a move twice to
	// make it twice as likely.
	moves, extras []move
	// mixesKinds treats the moves of every enabled faultKind as extras too.
	mixesKinds bool
	repairs    repairPolicy
	// resendPercent is the percentage of runs that react to some triggers by replaying old messages.
	resendPercent int
	// reactiveFaults is the maximum number of triggers, such as elections, that get a fault as a reaction.
	reactiveFaults int
	// probed lists the triggers on which a client may contact the server immediately, before its state has settled.
	probed []trigger
	// slow spaces most moves on the scale of an election timeout instead of a few messages.
	slow bool
	// crosses names other subjects. Each run picks two of them and combines their settings and moves.
	crosses []string
	// recovers enables progress checks and ends the run with [recoverMajority].
	recovers bool
}

// repairPolicy determines when a run's faults are repaired.
type repairPolicy int

const (
	afterDelay     repairPolicy = iota // each fault ends by itself, and faults overlap
	beforeNextMove                     // one fault at a time, so that there is usually a leader
	byMove                             // a fault lasts until another move undoes it
)

// subjects lists the subjects for short runs. Changing one changes the grades of exams that name it, so add a new
// subject at the end instead. Then regenerate the table with tests/tools/seeds, which also prints how long it takes to
// find each rule's violation.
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
		// This finds bugs that fall between two subjects.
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
		// A majority of one needs no messages, and a majority of two needs every message. Code often has shortcuts for
		// these sizes, which larger clusters never take.
		name:          "edges",
		share:         3,
		configure:     fewestServers,
		moves:         []move{write, write, read, read, shrink, grow, split, restartAndTimeOut, restartAll},
		extras:        []move{shrink, grow, timeOut, transfer, crash, tear, pause, slowDisk, writeLarge, swap},
		probed:        []trigger{elected, becameCandidate, enteredTerm, restarted, committed},
		resendPercent: 25,
	},
	{
		// A leader that still has some followers may mistake them for a majority, especially if they are learners.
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
		// Any later election would end a stuck snapshot transfer, so the run checks progress immediately.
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

// crossable lists the subjects that "pairs" and "recovery" pick from. Adding a name would change their runs. "mixed" is
// already a combination, and "elections" would give most runs leases, which rule out other moves.
var crossable = []string{"leaders", "logs", "leases", "snapshots", "membership", "sessions", "edges", "minorities"}

// needs returns a subject.applies function that requires feature f.
func needs(f raft.Feature) func(*Options) bool {
	return func(o *Options) bool { return o.supports(f) }
}

// subjectRotation returns the enabled subjects, each repeated according to its share.
func (o *Options) subjectRotation() []*subject {
	var turns []*subject
	for i := range subjects {
		if s := &subjects[i]; o.Subjects == nil || slices.Contains(o.Subjects, s.name) {
			turns = append(turns, slices.Repeat([]*subject{s}, s.share)...)
		}
	}
	return turns
}

// canRun reports whether subject s applies to the code.
func (o *Options) canRun(s *subject) bool { return s.applies == nil || s.applies(o) }

// shortRuns returns the number of short runs per seed.
func (o *Options) shortRuns() int {
	turns := o.subjectRotation()
	if !slices.ContainsFunc(turns, o.canRun) {
		return 0
	}
	return len(turns)
}

// subjectOf returns the subject for a seed from [shortSeed]. Subjects take turns, and a random substitute stands in for
// any that doesn't apply to the code. The hunt must have short runs.
func subjectOf(o *Options, seed uint64) *subject {
	turns := o.subjectRotation()
	run := int(seed % maxShortRuns)
	if s := turns[run%len(turns)]; o.canRun(s) {
		return s
	}
	substitutes := slices.DeleteFunc(turns, func(s *subject) bool { return !o.canRun(s) })
	d := dice{seed: seed}
	return pick(d.substream("substitute", 0), substitutes...)
}

// drawMoves draws one run's move pool.
func (s *subject) drawMoves(d *dice, o *Options) []move {
	moves := slices.Concat(s.moves, drawExtras(d, s.extras))
	if s.mixesKinds {
		for _, k := range o.kindsWith((*faultKind).hasMoves) {
			moves = append(moves, drawExtras(d.substream(k.name, presenceRound), k.moves)...)
		}
	}
	return moves
}

// drawExtras keeps each move with probability 1/3.
func drawExtras(d *dice, moves []move) []move {
	var drawn []move
	for _, m := range moves {
		if d.oneIn(3) {
			drawn = append(drawn, m)
		}
	}
	return drawn
}
