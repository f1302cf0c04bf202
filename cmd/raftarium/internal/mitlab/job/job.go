// Package job is the contract between `raftarium lab` and the test program that it builds. It is compiled into both.
//
// A [Job] goes in, and a tape of events comes out. A [Finding] describes a failure, and a [Site] points into the
// student's source.
package job

import (
	"fmt"
	"time"
)

// Files in the test program's working directory.
const (
	File     = "raftarium-job"  // input: a gob-encoded Job
	TapeFile = "raftarium-tape" // output
)

// Job describes one run.
type Job struct {
	Test    string
	Course  bool // Test names a course test, and Steps is empty
	Service bool // the test runs the student's key-value service
	Single  bool // that service is the single server, without Raft
	Sharded bool // that service has several Raft groups
	Lock    bool // our test's background load uses the single server's lock
	Seed    uint64

	Servers   int
	Snapshots bool // the service takes snapshots
	Steps     []Step

	Time   time.Duration // limit, as measured by a cpu.Stopwatch
	Memory uint64        // limit in bytes
	Tree   Tree
	Fields []Mapping
	// ChangedHandlers means that the student changed labrpc's rule for which methods are handlers.
	ChangedHandlers bool
	// SkipsCondInstall means that the student's Raft tester never calls CondInstallSnapshot, so our service doesn't either.
	SkipsCondInstall bool
}

// Op is the operation that a step performs.
type Op int

// The operations. Each is valid in any state, so correct code passes any subset of a test's steps.
const (
	Wait    Op = iota
	Elect      // a connected majority must elect a leader
	Agree      // a connected majority must apply a new command
	Submit     // each leader gets N commands
	Load       // each leader gets a command every N ms; 0 stops the load
	Crash      // crashes Servers
	Restart    // restarts Servers
	Pause      // pauses Servers
	Resume     // resumes Servers
	Split      // cuts the links between Servers and the others
	Cut        // cuts the links from Servers to the bitmask N
	Heal       // restores all links
	Loss       // drops N messages per million
	Delay      // requests take up to N ms longer
	Late       // N% of replies arrive up to 2.2 s late
	AtVote     // the next server that grants a vote crashes and restarts
	AtAck      // the next server that acknowledges entries crashes and restarts
	Stall      // N% of Raft locks and applyCh sends and reads are delayed; in service tests, service locks instead
	Hold       // holds back replies to the leader for the next N ms, until Release
	Reelect    // lets the leader at the last Hold, or the server of the last Mark, win a term
	Release    // the held messages arrive
	Stay       // the leader should keep its term for N ms
	Trimmed    // up-to-date servers must have small logs
	AtSaves    // for N ms, servers crash right after some of their saves, and restart

	// The following operations are only for extra runs.

	Mark      // chooses one of Servers for Reelect or Favor
	Favor     // for N ms, drops all requests except those of the server of the last Mark
	KeepLog   // the services of Servers take no more snapshots until they restart
	AtApply   // waits until a command is applied for the first time, on any server, and meanwhile stalls the saves of Servers
	HoldAcks  // waits until a follower acknowledges entries, and holds back that leader's replies from then until Release
	SplitVote // holds back the servers' requests until each running server has sent one
	HoldVotes // likewise, but until Release
	Compact   // submits commands until a connected majority has a snapshot of its whole log

	// The following operations are only for service tests. In those tests, Load gives the clerks random operations, and
	// Agree waits for them and reads Key.

	Get         // clerk N reads Key, after its earlier operations
	Put         // clerk N writes Key
	Append      // clerk N appends to Key, or writes it if there's no Append
	Fill        // clerk N writes a long value to OtherKey
	Await       // clerk N must finish its operations if it can reach a majority
	Started     // waits until clerk N's request reaches Start on a leader
	Reach       // connects clerk N to Servers only
	Overtake    // if N is 1, handlers stall after Start until their entries are applied
	Snapshotted // grows the log until a server has saved a snapshot
	Stale       // clerk N writes Key with the wrong version, if the service has versions
	HoldRequest // clerk N's next Call to Servers fails, and its request stays in the network until Release

	// The following operations are only for the single server, where Started waits for the loss.

	LoseRequest // clerk N loses its next request and is then disconnected
	LoseReply   // likewise for its next reply
	Acquire     // clerk N acquires the lock, unless it holds it
	Unlock      // clerk N releases the lock, if held
)

// Step is one step of a test.
type Step struct {
	Op Op
	// Servers is a bitmask. With FromLeader, bit 0 is the leader, bit 1 the next server, and so on.
	Servers    int
	FromLeader bool
	N          int
	Optional   bool          // in a Raft-only test, this Elect or Agree is just setup and can't fail
	Then       time.Duration // pause after the step
}

// Rule names for findings other than safety violations.
const (
	Progress     = "progress"
	Deadlock     = "deadlock"
	EndlessLoop  = "endless loop"
	Panic        = "panic"
	Exit         = "exit"
	DataRace     = "data race"
	Contract     = "lab interface"
	LogSize      = "log size"
	CourseTest   = "course test"
	TimeLimit    = "time limit"
	MemoryLimit  = "memory limit"
	EventLimit   = "event limit"
	Leak         = "leaked goroutines"
	BlockedCall  = "blocked call"
	Unrepeatable = "unrepeatable run"
	Unsupported  = "unsupported code"
)

// NotJudged is the rule for a warning that says which checks were skipped and why. If a field wasn't found, the
// warning's lines list the candidates as Mappings.
const NotJudged = "not judged"

// The probe passes notes to the checkers as Remark events, which recordings omit. A remark's text is one of these
// prefixes, sometimes followed by a payload. N refers to the event's N field.
const (
	// GroupRemark assigns the following events to Raft group N. The payload is the name of its server 0.
	GroupRemark = "group "
	// ReplyRemark carries one field of the next message, as a Mapping.
	ReplyRemark = "reply "
	// AppliedRemark says that lastApplied was N after Make.
	AppliedRemark = "lastApplied"
	// SnapshotRemark follows a Boot with a snapshot, or precedes a Restore. N is the index at which the snapshot was
	// taken, or 0.
	SnapshotRemark = "snapshot"
	// SingleRemark follows the Boot of a server without Raft.
	SingleRemark = "single"
	// ShardedRemark starts a sharded service's tape.
	ShardedRemark = "sharded"
	// KeyRemark says that the next Call's key is in shard N.
	KeyRemark = "key"
	// MoveRemark says that the server replied to an RPC that moves shard N. The payload describes it.
	MoveRemark = "move "
	// LockRemark records a step of Lock number N. The payload is the step, a space, and then the lock's name or a
	// LockOperation's site.
	LockRemark = "lock "
	// TermRemark precedes a Change with a new term. The payload is the assignment's site.
	TermRemark = "term "
	// NextRemark precedes a leader's request to server N. The payload is the site that last set nextIndex[N], if known.
	NextRemark = "next "
	// MatchRemark precedes a leader's Change. The payload is the site that last set matchIndex[N], if known.
	MatchRemark = "match "
	// SenderRemark says that index N is skipping ahead while several goroutines may be sending on applyCh. The payload
	// is one sender's go statement.
	SenderRemark = "sender "
	// OvertakenRemark says that the snapshot up to index N arrived on applyCh after a later command, which a different
	// goroutine had sent. The payload is the go statement of the snapshot's sender, or else the site of the send.
	OvertakenRemark = "overtaken "
	// UnsentRemark says that a select took another branch instead of sending index N on applyCh. In a service test, it
	// retracts the server's last Apply or Restore of that index. In our Raft-only tests, the payload is the send's site.
	UnsentRemark = "unsent "
	// RefusedRemark says that CondInstallSnapshot returned false for the snapshot up to index N. The payload is the site
	// of the snapshot's send on applyCh.
	RefusedRemark = "refused "
	// SaveCrashRemark precedes a Crash that comes right after a save. The payload is the save's site.
	SaveCrashRemark = "save "
	// OutdatedRemark says that the server's state changed under a lock that's still held. The payload is the Lock
	// call's site.
	OutdatedRemark = "outdated "
	// UpToDateRemark cancels an OutdatedRemark.
	UpToDateRemark = "up to date"
	// LockedRemark precedes a Change that was read under a held lock or during a panic, just before a failure. The
	// payload is the Lock call's site.
	LockedRemark = "locked "
	// ReplacedRemark says that rsm's Submit returned OK although another command took its index, N. The payload is the
	// Start call's site.
	ReplacedRemark = "replaced "
	// PanicRemark says that a panic is ending the run, and that the tape's states are current.
	PanicRemark = "panic"
	// LeaderRemark says that GetState reported both this server and another as leader of term N.
	LeaderRemark = "leader"
	// HandlerRemark says which handler gets the server's following requests whose tape.RPC is N. The payload is its site.
	HandlerRemark = "handler "
	// ExtraRemark precedes a RequestVote with an extra field, which may mark a pre-vote.
	ExtraRemark = "extra"
	// PartialRemark says that the server's successful AppendEntries replies have a field that may name a lower index than
	// the request's last. The payload is the field's name.
	PartialRemark = "partial "
	// GuessedMatchRemark says that the probe found the server's matchIndex by its type, and not by its name.
	GuessedMatchRemark = "guessed matchIndex"
	// OffsetRemark says that a server has a snapshot, and that its log indexes were derived from an offset field or
	// from its first entry. The payload lists the alternative fields as Mappings.
	OffsetRemark = "offset "
	// StepRemark marks the start of each Step in our tests.
	StepRemark = "step"
	// SkipRemark says that the course test called t.Skip.
	SkipRemark = "skip"
	// LatencyRemark says that the longest delay added to a client request so far is N ms.
	LatencyRemark = "latency"
	// RedirectRemark says that the student's code redirected a logger away from the terminal. The payload is the site.
	RedirectRemark = "redirect "
)

// TesterPrint, as a Print event's N, marks output from the tester or the probe. Student prints use 0.
const TesterPrint = 1

// ApplySend labels a stall before a send on applyCh.
const ApplySend = "send on applyCh"

// ApplyRead labels a stall of our minimal service before it reads applyCh.
const ApplyRead = "read from applyCh"

// Time formats a time, rounding down like the visualizer's clock.
func Time(at time.Duration) string {
	return fmt.Sprintf("%.3fs", at.Truncate(time.Millisecond).Seconds())
}

// Name returns a server's 1-based display name. It can't use package words, because this package is also compiled
// inside the student's module.
func Name(server int) string { return fmt.Sprintf("S%d", server+1) }
