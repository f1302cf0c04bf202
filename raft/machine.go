package raft

// Machine is a consensus node: a deterministic state machine. Step must not block, read a
// clock, draw random numbers or start a goroutine. It writes all requests to its driver
// into out. A machine holds no function values, channels, locks or shared sources,
// because Clone could not copy them.
//
// Only one goroutine at a time may use a machine.
type Machine interface {
	// Step handles one event. The caller owns the event and everything in it, and the
	// machine must not keep it. The exceptions are entries, their Data and messages: they
	// are immutable, and the machine may keep them. out is empty at the call, and the
	// caller reads it afterwards. The machine keeps no reference to out.
	Step(ev Event, out *Effects)

	// Clone returns a machine with the same behavior. The two share only memory that
	// neither writes.
	Clone() Machine

	// AppendState appends a canonical encoding of all state that affects later steps. Two
	// machines with equal encodings behave alike.
	AppendState(b []byte) []byte

	// Inspect overwrites *st and reuses the slices that [Status.Reset] keeps. It assigns
	// Log and the lists of Config and never appends to them, because their memory may
	// belong to a machine. Users, checkers and the visualizer read the result, which is
	// valid until the next Step.
	Inspect(st *Status)
}

// ConfigOnApply is a machine that uses a configuration once it has applied the entry, as
// etcd does. Other machines use it as soon as it is in their log (§6). The checkers count
// majorities accordingly.
//
// A candidate or leader must have applied all configurations in its log except the last,
// also after a restart.
type ConfigOnApply interface {
	Machine
	// ConfigOnApply only marks the machine. Drivers do not call it.
	ConfigOnApply()
}

// Implementation creates the machines of one Raft: that of package raft/core, or a
// student's.
type Implementation struct {
	// Name identifies the implementation to users.
	Name string
	// New returns a machine before its first event, which is *Start. It must already
	// support Clone and Inspect.
	New func() Machine
	// Rules lists the rules that this implementation can switch off. It may be empty.
	Rules []Rule
}

// Feature is an optional service of a machine, beyond the log and elections.
type Feature string

// The features, each with the event or the field of [Start] that requests it.
const (
	NeedsLimits     Feature = "limits"     // Start.Limits
	NeedsSlowDisks  Feature = "slow disks" // Deliver.DiskSlow
	NeedsBandwidth  Feature = "bandwidth"  // links on which messages queue up
	NeedsReads      Feature = "reads"      // Read
	NeedsSnapshots  Feature = "snapshots"  // Compact
	NeedsMembership Feature = "membership" // ChangeMembership
	// NeedsSessions applies to services and clients: kv.ServerStart.Sessions and
	// kv.ClientStart.Window.
	NeedsSessions Feature = "sessions"
	// NeedsCompareAndSwap applies to services and clients: the operation kv.CompareAndSwap.
	NeedsCompareAndSwap Feature = "compare-and-swap"
)
