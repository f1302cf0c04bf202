package raft

// Event is an input to a machine. Every machine must handle *[Start], *[Deliver], *[TimerFired], *[Saved] and
// *[Propose]. It may ignore *[TransferLeadership], *[ChangeMembership], *[Read] and *[Compact] without answering.
// *[SetRules] matters only to machines whose rules can be switched off.
type Event interface{ event() }

// Start is the first event that a machine receives, both initially and after each crash. No timers are running, and no
// earlier effects are pending. The machine must set its election timer here, or it will never become a candidate.
type Start struct {
	ID ID // this server's ID
	// Servers lists the voters in the cluster's initial configuration, in increasing order. An unlisted server waits to
	// be added; if its machine doesn't support membership changes, it may refuse to run.
	Servers []ID
	Timing  Timing // timer durations
	Limits  Limits // size limits for messages and uncommitted entries
	// State and Log are loaded from disk. They reflect every Save that was reported as [Saved], and possibly some later
	// ones. The machine may retain Log, but must never modify its elements.
	State HardState
	Log   []Entry
	// Snapshot is the most recently saved snapshot, or nil. If there is one, Log starts right after it, and the machine
	// must Apply it first. A machine that never saves a snapshot never receives one.
	Snapshot *Snapshot
	// Extra is the [Save.Extra] most recently written to disk, or nil. It is read-only.
	Extra []byte
	// Without names the rules that are switched off, as in [SetRules].
	Without []string
}

// Deliver carries a message from another server. Messages may be delayed, duplicated or reordered.
type Deliver struct {
	From     ID
	Msg      Message
	DiskFull bool // see [TimerFired]
	// DiskSlow is true if the write in progress began at least [Timing.Heartbeat] ago. A
	// machine may ignore it.
	DiskSlow bool
}

// TimerFired reports that the timer with this key expired. A timer that was replaced or
// cancelled does not fire.
type TimerFired struct {
	Key TimerKey
	// DiskFull is true while the disk is rejecting writes and the driver is queueing Saves. It's false if the disk is
	// merely slow. A machine may ignore it.
	DiskFull bool
}

// Saved reports that all Saves up to and including Seq are durable. The driver skips it if all the newly durable Saves
// are [Save.Quiet].
type Saved struct{ Seq SaveSeq }

// Propose asks a leader to append commands to its log, in order.
type Propose struct {
	Proposals []Proposal // the caller keeps the slice, but gives up ownership of each Data
}

// Proposal is a command to replicate. The machine immediately responds with an [Answer] for its Handle. An accepted
// proposal gets a second answer, [Lost], once its entry is at risk of being overwritten, as when the leader steps down
// before committing it. There is no answer when it commits.
type Proposal struct {
	Handle Handle // chosen by the proposer, unique among its pending proposals
	Data   []byte // the command; must not be modified
}

// Handle matches an [Answer] to its request.
type Handle uint64

// TransferLeadership asks a leader to hand over to another server (dissertation, 3.10). The leader stops accepting
// proposals, brings the target's log up to date, and tells it to start an election immediately.
//
// The machine responds with one [Answer]:
//
//   - Done: the target, given in Leader, has started an election with this server's consent. This server is now a
//     follower.
//   - Aborted: the transfer didn't finish within an election timeout. This server is still the leader.
//   - Lost: another election intervened.
//   - NotLeader: this server isn't the leader.
//   - Busy: another transfer is in progress.
//   - Invalid: To can't become leader.
type TransferLeadership struct {
	Handle Handle
	To     ID // None lets the leader choose
}

// Read asks for a read index: the index that the service must have applied before it answers a query arriving now. This
// makes reads linearizable without a log entry (section 8; dissertation, 6.4).
//
// The machine responds with one [Answer]:
//
//   - Done: the query may proceed once this server has applied all entries up to Index, even if it loses leadership in
//     the meantime.
//   - NotLeader: the request had no effect.
//   - Lost: this server stepped down before it could confirm that it was still the leader when the query arrived.
type Read struct {
	Handle Handle
	// Lease lets a leader answer immediately while it holds a lease (dissertation, 6.4.1). This is safe as long as
	// clock drift stays within what [Timing.Lease] allows, and expired timers fire before the read. A leader without a
	// lease falls back to checking with a majority.
	Lease bool
}

// Compact gives the machine the service's state as of Index, so that it can replace the log up to that entry with a
// [Snapshot] (section 7). The machine ignores an Index that it hasn't applied yet, or that a snapshot already covers.
// There is no answer.
type Compact struct {
	Index Index
	State []byte // the encoded state; must not be modified
}

// ChangeMembership asks a leader to change the cluster's membership. The leader uses joint consensus (section 6) if the
// voters differ by more than one server, and a single entry otherwise (dissertation, chapter 4). A new voter must first
// join as a learner and catch up.
//
// The machine responds with one final [Answer], which may be preceded by Accepted:
//
//   - Accepted: the change is in the log at Index but isn't committed yet. It's already in effect, unless the machine
//     implements [ConfigOnApply].
//   - Done: the new configuration is committed, or there was nothing to change.
//   - Lost: the server can't tell whether an accepted change committed.
//   - Busy: another change or a transfer is in progress, a new voter hasn't caught up, or the leader hasn't yet
//     committed an entry from its own term.
//   - NotLeader: this server isn't the leader.
//   - Invalid: the configuration is invalid, or a new voter isn't a learner.
//   - NoQuorum: fewer than a majority of the new voters are responding.
type ChangeMembership struct {
	Handle   Handle
	Voters   []ID // the new voters, in increasing order; the machine takes ownership
	Learners []ID
	Joint    bool // use joint consensus even for a single-server change
	// Force allows the change even if a new voter hasn't caught up or the cluster would lose its quorum.
	Force bool
}

// SetRules switches off the rules named in Without, and switches on all others, in a running machine. Unknown names are
// ignored.
type SetRules struct{ Without []string }

func (*Start) event()              {}
func (*Deliver) event()            {}
func (*TimerFired) event()         {}
func (*Saved) event()              {}
func (*Propose) event()            {}
func (*SetRules) event()           {}
func (*TransferLeadership) event() {}
func (*Read) event()               {}
func (*Compact) event()            {}
func (*ChangeMembership) event()   {}
