package raft

// Event is an event of a machine. A machine must handle *[Start], *[Deliver],
// *[TimerFired], *[Saved] and *[Propose]. It may ignore
// *[TransferLeadership], *[ChangeMembership], *[Read] and *[Compact], and then gives no
// answer. Only a machine with rules that can be switched off needs *[SetRules].
type Event interface{ event() }

// Start is the first event of a machine, at its first start and after each crash. No
// timer runs yet, and all earlier effects are gone. A machine that does not set its
// election timer here never becomes a candidate.
type Start struct {
	ID ID // ID of the machine
	// Servers are the voters of the cluster's initial configuration, in increasing order.
	// A server that is not among them waits until it is added. A machine without
	// membership changes may refuse to run there.
	Servers []ID
	Timing  Timing // durations of the timers
	Limits  Limits // limits of messages and of the backlog
	// State and Log are the contents of the disk: all Saves that were reported as
	// [Saved], and possibly later ones that were not reported yet. The machine may keep
	// Log but must never write to its elements.
	State HardState
	Log   []Entry
	// Snapshot is the last saved snapshot, or nil. Log then begins right after it, and
	// the machine must Apply it first. A machine that never saves a snapshot never
	// receives one.
	Snapshot *Snapshot
	// Extra is that of the last [Save] on the disk, or nil. It is read-only.
	Extra []byte
	// Without names the rules that are switched off, as in [SetRules].
	Without []string
}

// Deliver hands over a message. Messages can be delayed, duplicated and reordered.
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
	// DiskFull is true while the disk refuses writes and the driver keeps the Saves for later.
	// It is false for a disk that is only slow. A machine may ignore it.
	DiskFull bool
}

// Saved reports that all Saves up to and including Seq are durable. There is no report if
// all of them are Quiet (see [Save]).
type Saved struct{ Seq SaveSeq }

// Propose requests that a leader append commands to the log, in this order.
type Propose struct {
	Proposals []Proposal // the caller keeps the slice, and gives away each Data
}

// Proposal is one command. Each proposal gets an immediate [Answer] with its Handle. An
// accepted proposal gets [Lost] as a second one if its entry may be overwritten. There is
// no answer when it commits.
type Proposal struct {
	Handle Handle // chosen by the proposer, unique among its open proposals
	Data   []byte // the command, immutable
}

// Handle connects an [Answer] with its request.
type Handle uint64

// TransferLeadership requests that a leader hand over to another server (dissertation,
// 3.10). The leader brings that server's log up to date, accepts no proposals meanwhile,
// and then tells it to start an election immediately.
//
// There is one [Answer]:
//
//   - Done: Leader, the target server, starts an election with the consent of this server,
//     which is a follower from now on.
//   - Aborted: the transfer did not finish within an election timeout. This server still
//     leads.
//   - Lost: another election came first.
//   - NotLeader: this server does not lead.
//   - Busy: another transfer is in progress.
//   - Invalid: To cannot become leader.
type TransferLeadership struct {
	Handle Handle
	To     ID // None lets the leader choose
}

// Read requests the index from which on the service's state may answer a query that
// arrives now. Reads are then linearizable without a log entry (section 8; dissertation,
// 6.4).
//
// There is one [Answer]:
//
//   - Done: the query may read the state once this server has applied all entries up to
//     Index, even if it loses its leadership in the meantime.
//   - NotLeader: the request had no effect.
//   - Lost: this server lost its leadership before it could confirm that it still led when
//     the query arrived.
type Read struct {
	Handle Handle
	// Lease allows a leader to answer immediately while it holds a lease (dissertation,
	// 6.4.1). This is correct if the speeds of the clocks differ less than [Timing.Lease]
	// allows, and if expired timers fire before the read. Without a lease, the leader
	// asks a majority, as for other reads.
	Lease bool
}

// Compact hands over the service's state after the entry at Index, which this machine has
// applied. The machine may replace the log up to there by a [Snapshot] (section 7). It
// ignores an Index that it has not applied yet, or that a snapshot already covers. There
// is no answer.
type Compact struct {
	Index Index
	State []byte // encoded state, immutable
}

// ChangeMembership requests a change of the cluster's membership from a leader. If the
// voters differ by more than one server, the leader uses joint consensus (section 6),
// otherwise a single entry (dissertation, chapter 4). A new voter must be a learner
// first, and must have caught up.
//
// There is one [Answer], or Accepted and then a second one:
//
//   - Accepted: the change is in the log at Index and in force (except in a
//     [ConfigOnApply]), but not committed yet.
//   - Done: the new configuration is committed, or there was nothing to change.
//   - Lost: the leader cannot report whether an accepted change committed.
//   - Busy: another change or a transfer is in progress, a new voter has not caught up,
//     or this leader has not committed an entry of its term yet.
//   - NotLeader: this server does not lead.
//   - Invalid: the lists are no valid configuration, or a new voter is no learner.
//   - NoQuorum: fewer than a majority of the new voters reply.
type ChangeMembership struct {
	Handle   Handle
	Voters   []ID // the new voters, in increasing order; given away
	Learners []ID
	Joint    bool // use joint consensus in any case
	// Force allows a change although a new voter has not caught up, or although the
	// cluster loses its quorum.
	Force bool
}

// SetRules switches rules off while the machine runs: the rules named in Without are off,
// and all others are on. A machine ignores names that it does not know.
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
