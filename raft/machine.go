package raft

// Machine is a consensus node, written as a deterministic state machine. Step must not block, read a clock, generate
// random numbers or start goroutines; it asks the driver for what it needs through [Effects]. A machine must not hold
// function values, channels, locks or shared resources, because Clone couldn't copy them.
//
// A Machine isn't safe for concurrent use.
type Machine interface {
	// Step handles one event and adds its effects to out, which starts empty. The machine must not retain out, ev or
	// anything that ev refers to. The exceptions are entries, commands, snapshots and messages, which are immutable,
	// and fields that are documented otherwise.
	Step(ev Event, out *Effects)

	// Clone returns an independent copy that behaves identically. The two may share memory only if neither modifies it.
	Clone() Machine

	// AppendState appends a canonical encoding of all state that affects later steps. Two machines with equal encodings
	// must behave identically.
	AppendState(b []byte) []byte

	// Inspect overwrites *st with the machine's state, for users, the checkers and the visualizer. The result is valid
	// until the next Step. Inspect reuses the slices that [Status.Reset] keeps, but must assign Log and Config's slices
	// rather than append to them, because they may alias a machine's memory.
	Inspect(st *Status)
}

// ConfigOnApply marks a machine that adopts a configuration when it applies the entry, as etcd does, rather than as
// soon as the entry is in its log (§6). The checkers count majorities accordingly.
//
// A candidate or leader must have applied all but the last configuration in its log, even after a restart.
type ConfigOnApply interface {
	Machine
	// ConfigOnApply is a marker method. Drivers don't call it.
	ConfigOnApply()
}

// Implementation describes a Raft implementation, such as raft/core or a student's, and creates its machines.
type Implementation struct {
	// Name identifies the implementation to users.
	Name string
	// New returns a fresh machine. Clone and Inspect must work on it even before it receives *Start.
	New func() Machine
	// Rules lists the rules that this implementation can switch off. It may be empty.
	Rules []Rule
}

// Feature is an optional capability beyond log replication and elections.
type Feature string

// The features, and the events or settings that exercise them.
const (
	NeedsLimits     Feature = "limits"     // Start.Limits
	NeedsSlowDisks  Feature = "slow disks" // Deliver.DiskSlow
	NeedsBandwidth  Feature = "bandwidth"  // links on which messages queue up
	NeedsReads      Feature = "reads"      // Read
	NeedsSnapshots  Feature = "snapshots"  // Compact
	NeedsMembership Feature = "membership" // ChangeMembership
	// NeedsLeases is [Read.Lease]. Declaring it also declares NeedsReads.
	NeedsLeases Feature = "leases"
	// NeedsSessions applies to services and clients: kv.ServerStart.Sessions and
	// kv.ClientStart.Window.
	NeedsSessions Feature = "sessions"
	// NeedsCompareAndSwap applies to services and clients: the operation kv.CompareAndSwap.
	NeedsCompareAndSwap Feature = "compare-and-swap"
)
