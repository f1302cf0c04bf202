package hunt

import (
	"fmt"
	"slices"
	"strings"
)

// kind is a kind of fault. It takes all its random numbers from streams with its name, so it does not
// shift those of another kind. Exams list the names, so a name never changes.
type kind struct {
	name string
	// fault draws one fault of a long run. It may be nil.
	fault fault
	// sequence is repeated in a long run that has no other faults. Its waits give its length. It may be nil.
	sequence fault
	// rare puts the fault into fewer long runs, in which it is twice as frequent as another one.
	rare bool
	// moves are for the short runs of the subject "mixed".
	moves []move
}

// These kinds shape a whole long run, so [shapeOf] asks for them by name.
const (
	lastingKind   = "lasting-faults"
	badDisksKind  = "bad-disks"
	bandwidthKind = "bandwidth"
	lockKind      = "lock"
)

// kinds lists all kinds of faults. After a change, renew the table of tests/tools/seeds.
var kinds = []kind{
	{name: "timeouts", fault: timeoutFault},
	{name: "crashes", fault: crashFault, moves: []move{crash, restartAtOnce, restartAll}},
	{name: "torn-writes", fault: tornWriteFault, moves: []move{tear}},
	{name: "partitions", fault: partitionFault, moves: []move{split}},
	{name: "isolations", fault: isolationFault, moves: []move{leaveBehind}},
	{name: "cuts", fault: oneWayCutFault, moves: []move{cut}},
	{name: "bridges", fault: bridgeFault},
	{name: "pauses", fault: pauseFault, moves: []move{pause}},
	{name: "late-messages", fault: lateMessageFault, moves: []move{slowLinks}},
	{name: "lost-messages", fault: lossFault, moves: []move{loseReply}},
	{name: "slow-disks", fault: slowDiskFault, moves: []move{slowDisk}},
	{name: "full-disks", fault: fullDiskFault},
	{name: "clocks", fault: clockFault},
	{name: "bursts", fault: burstFault, moves: []move{writeMany}},
	{name: "transfers", fault: transferFault, moves: []move{transfer, depose}},
	{name: "late-votes", fault: lateVotes},
	{name: "short-terms", fault: shortTerms},
	{name: "figure-8", fault: figure8, sequence: figure8},
	{name: "late-replies", fault: lateReplies, sequence: lateReplies},
	{name: "membership", fault: membershipFault, sequence: changeDuringPartition, rare: true, moves: []move{changeMembers}},
	{name: "expired-sessions", moves: []move{expire}},
	{name: lockKind, moves: []move{swap}},
	{name: lastingKind},
	{name: badDisksKind},
	{name: bandwidthKind},
}

// usesKind reports whether the hunt draws a kind of fault.
func (o *Options) usesKind(name string) bool { return o.Kinds == nil || slices.Contains(o.Kinds, name) }

// kindsWith returns the kinds of the hunt that have a certain part.
func (o *Options) kindsWith(part func(*kind) bool) []*kind {
	var list []*kind
	for i := range kinds {
		if k := &kinds[i]; o.usesKind(k.name) && part(k) {
			list = append(list, k)
		}
	}
	return list
}

func (k *kind) hasFault() bool    { return k.fault != nil }
func (k *kind) hasSequence() bool { return k.sequence != nil }
func (k *kind) hasMoves() bool    { return len(k.moves) > 0 }

// lottery draws one of some kinds, and returns it with its stream for this round. Each kind draws a
// ticket, and the highest wins. So a further kind wins some rounds and leaves the others unchanged,
// whereas an index into a longer list would change nearly all. Without kinds, the winner is nil.
// It uses only substreams, and so draws nothing from d.
func (d *dice) lottery(among []*kind, round int) (winner *kind, stream *dice) {
	var highest uint64
	for _, k := range among {
		own := d.substream(k.name, round)
		ticket := own.next()
		if k.rare && round >= firstFaultRound {
			ticket = max(ticket, own.next())
		}
		if winner == nil || ticket > highest {
			winner = k
			stream = own
			highest = ticket
		}
	}
	return winner, stream
}

// The rounds in which the kinds draw. Each has its own streams.
const (
	presenceRound   = iota // whether a kind occurs in the run
	soloRound              // the kind of a run that has only one
	firstFaultRound        // the kind of each fault, from the first on
)

// checkNames returns an error if the options name a kind or a subject that does not exist.
func (o *Options) checkNames() error {
	var known []string
	for _, k := range kinds {
		known = append(known, k.name)
	}
	if err := checkKnown("Kinds", o.Kinds, known); err != nil {
		return err
	}

	known = nil
	for _, s := range subjects {
		known = append(known, s.name)
	}
	return checkKnown("Subjects", o.Subjects, known)
}

func checkKnown(field string, names, known []string) error {
	for _, name := range names {
		if !slices.Contains(known, name) {
			return fmt.Errorf("hunt.Options.%s: found %q, but expected one of %s", field, name, strings.Join(known, ", "))
		}
	}
	return nil
}
