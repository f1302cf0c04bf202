package hunt

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// faultKind is a named kind of fault. It draws only from substreams derived from its name, so it doesn't disturb other
// kinds' random numbers. Exams list the names, so they must never change.
type faultKind struct {
	name string
	// fault draws one fault for a long run. It may be nil.
	fault fault
	// sequence is repeated throughout a long run with no other faults. Its length is the sum of its waits. It may be
	// nil.
	sequence fault
	// rare makes the fault appear in fewer long runs, but twice as often as other faults when it does.
	rare bool
	// moves are used by the "mixed" subject's short runs.
	moves []move
	// applies reports whether the kind can have an effect with these options. nil means always. It's only for
	// [Trial.Dropped]: a kind that doesn't apply still takes part in the draws, which keeps the runs stable.
	applies func(*Options) bool
}

// These kinds shape a whole long run, so [shapeOf] asks for them by name.
const (
	lastingKind   = "lasting-faults"
	badDisksKind  = "bad-disks"
	bandwidthKind = "bandwidth"
	lockKind      = "lock"
)

// faultKinds lists every kind of fault. After changing it, regenerate the table in tests/tools/seeds.
var faultKinds = []faultKind{
	{name: "timeouts", fault: timeoutFault},
	{name: "crashes", fault: crashFault, moves: []move{crash, restartAtOnce, restartAll}, applies: (*Options).allowsCrashes},
	{name: "torn-writes", fault: tornWriteFault, moves: []move{tear}, applies: (*Options).allowsCrashes},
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
	{
		name: "membership", fault: membershipFault, sequence: changeDuringPartition, rare: true, moves: []move{changeMembers},
		applies: needs(raft.NeedsMembership),
	},
	{name: "expired-sessions", moves: []move{expire}, applies: (*Options).canExpireSessions},
	{name: lockKind, moves: []move{swap}, applies: (*Options).canLock},
	{name: lastingKind},
	{name: badDisksKind, applies: needs(raft.NeedsSlowDisks)},
	{name: bandwidthKind, applies: (*Options).canLimitBandwidth},
}

// usesKind reports whether the named kind of fault is enabled.
func (o *Options) usesKind(name string) bool { return o.Kinds == nil || slices.Contains(o.Kinds, name) }

// kindsWith returns the enabled kinds that satisfy keep.
func (o *Options) kindsWith(keep func(*faultKind) bool) []*faultKind {
	var list []*faultKind
	for i := range faultKinds {
		if k := &faultKinds[i]; o.usesKind(k.name) && keep(k) {
			list = append(list, k)
		}
	}
	return list
}

func (k *faultKind) hasFault() bool    { return k.fault != nil }
func (k *faultKind) hasSequence() bool { return k.sequence != nil }
func (k *faultKind) hasMoves() bool    { return len(k.moves) > 0 }

// lottery picks one of the given kinds, or nil if there are none, and returns it with its stream for this round. As in
// rendezvous hashing, each kind draws a ticket and the highest wins. A new kind thus wins some rounds and leaves the
// rest unchanged, whereas indexing into a longer list would change nearly all of them. lottery uses only substreams, so
// it draws nothing from d.
func (d *dice) lottery(among []*faultKind, round int) (winner *faultKind, stream *dice) {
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
	soloRound              // which kind a single-kind run uses
	firstFaultRound        // and upwards: the kind of each successive fault
)

// checkNames returns an error if the options name a kind or a subject that does not exist.
func (o *Options) checkNames() error {
	var known []string
	for _, k := range faultKinds {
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

// Dropped lists the names in Options.Kinds and Options.Subjects that a hunt can't use, for example because the code
// lacks a feature.
type Dropped struct {
	Kinds, Subjects []string
}

// dropped returns the named kinds and subjects that don't apply, in the order of their tables.
func (o *Options) dropped() (d Dropped) {
	for _, k := range faultKinds {
		if slices.Contains(o.Kinds, k.name) && k.applies != nil && !k.applies(o) {
			d.Kinds = append(d.Kinds, k.name)
		}
	}
	for i := range subjects {
		if s := &subjects[i]; slices.Contains(o.Subjects, s.name) && !o.canRun(s) {
			d.Subjects = append(d.Subjects, s.name)
		}
	}
	return d
}

func checkKnown(field string, names, known []string) error {
	for _, name := range names {
		if !slices.Contains(known, name) {
			return fmt.Errorf("hunt.Options.%s: found %q, but expected one of %s", field, name, strings.Join(known, ", "))
		}
	}
	return nil
}
