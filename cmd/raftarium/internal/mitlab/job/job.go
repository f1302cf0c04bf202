// Package job is the contract between `raftarium lab` and the test program that it builds. It is
// compiled into both.
package job

import (
	"fmt"
	"time"
)

// Files in the working directory of the test program.
const (
	File     = "raftarium-job"  // input: a Job, encoded with gob
	TapeFile = "raftarium-tape" // output
)

// Job describes one run.
type Job struct {
	Test    string
	Course  bool // Test is a test function of the course, and there are no Steps
	Service bool // the test runs the student's key-value service
	Single  bool // that service is the single server, without Raft
	Sharded bool // that service has several Raft groups
	Lock    bool // the load of our test uses the lock on that server
	Seed    uint64

	Servers   int
	Snapshots bool // the service takes snapshots
	Steps     []Step

	Time   time.Duration // limit on a cpu.Stopwatch
	Memory uint64        // limit in bytes
	Tree   Tree
	Fields []Mapping
	// ChangedHandlers means that the student's labrpc has another rule for handlers than the course's.
	ChangedHandlers bool
}

// Op is the operation of a step.
type Op int

// The operations. Each is valid in any state, so that any subset of a test's steps is a test.
const (
	Wait    Op = iota
	Elect      // a connected majority must elect a leader
	Agree      // a connected majority must apply a new command
	Submit     // each leader gets N commands
	Load       // from now on, each leader gets a command every N ms; 0 ends this
	Crash      // Servers
	Restart    // Servers
	Pause      // Servers
	Resume     // Servers
	Split      // cuts the links between Servers and the others
	Cut        // cuts the links from Servers to those in the bit set N
	Heal       // restores all links
	Loss       // N of a million messages are lost
	Delay      // messages take up to N ms longer
	Late       // N of a hundred replies arrive up to 2.2 s late
	AtVote     // the next server that grants a vote crashes and restarts
	AtAck      // the next server that acknowledges entries crashes and restarts
	Stall      // N of a hundred goroutines are delayed before they lock the Raft or send on applyCh
	Hold       // the network holds back the replies that the leader would get in the next N ms
	Reelect    // the leader of the last Hold gets the chance to win another term
	Release    // the held replies arrive
	Stay       // the leader should keep its term for N ms
	Trimmed    // servers that are up to date must have small logs

	// In a test of the service, Load gives random operations to the clerks, and Agree waits for them
	// and reads Key. The following operations are only for such tests.

	Get         // clerk N reads Key, after its earlier operations
	Put         // it writes Key
	Append      // it appends to Key, or writes it if the service has no Append
	Fill        // it writes a long value to OtherKey
	Await       // clerk N must finish its operations, if it reaches a majority
	Started     // waits until a request of clerk N reaches Start on a leader
	Reach       // from now on, clerk N reaches only Servers
	Overtake    // with N of 1, handlers are delayed after Start until their entries are applied
	Snapshotted // a server should have saved a snapshot
	Stale       // clerk N writes Key with a wrong version, if the service has versions

	// The following operations are only for the single server. There, Started waits for the loss.

	LoseRequest // clerk N loses its next request, and then reaches no server
	LoseReply   // the same for its next reply
	Acquire     // clerk N acquires the lock, unless it holds it
	Unlock      // it releases the lock, if it holds it
)

// Step is one step of a test.
type Step struct {
	Op Op
	// Servers is a bit set. With FromLeader, bit 0 is the leader, bit 1 the next server, and so on.
	Servers    int
	FromLeader bool
	N          int
	Optional   bool          // an Elect or an Agree of Raft alone only prepares later steps, and cannot fail the test
	Then       time.Duration // pause after the step
}

// The rules of findings that are not safety properties.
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

// NotJudged is the rule of a warning whose text names omitted checks, and the reason. If a field is
// missing, the lines have the candidates for it, each as a Mapping.
const NotJudged = "not judged"

// These texts begin the events of the kind Remark with which the probe informs the judge. They are
// not in recordings.
const (
	GroupRemark    = "group "      // the following servers belong to Raft group N; the name of its server 0 follows
	ReplyRemark    = "reply "      // a field of the next message follows, as a Mapping
	AppliedRemark  = "lastApplied" // N is its value after Make
	SnapshotRemark = "snapshot"    // follows a Boot with a snapshot, or precedes a Restore; N is the index of its data, or 0
	SingleRemark   = "single"      // follows the Boot of a server without Raft
	ShardedRemark  = "sharded"     // begins the tape of a sharded service
	KeyRemark      = "key"         // the key of the next Call is in shard N
	MoveRemark     = "move "       // the server has answered a call that moves shard N; its description follows
	LockRemark     = "lock "       // a step of the Lock number N follows, then a space and the name of the lock, or the site of a LockOperation
	TermRemark     = "term "       // precedes a Change with a new term; the site of the assignment follows
	NextRemark     = "next "       // precedes a leader's request to server N; the site of the last assignment to its nextIndex follows, or nothing
	SenderRemark   = "sender "     // several goroutines may send on applyCh when index N skips others; the go statement of one follows
	UnsentRemark   = "unsent"      // the server's last Apply or Restore of index N wasn't sent, because its select took another branch
	OutdatedRemark = "outdated "   // the server's state has changed behind a held lock; the site of the Lock follows
	UpToDateRemark = "up to date"  // ends an OutdatedRemark
	LockedRemark   = "locked "     // precedes a Change that was read behind a held lock or at a panic, just before a failure; the site of the Lock follows
	ReplacedRemark = "replaced "   // Submit of rsm returns OK, although another command has taken its index N; the site of its Start follows
	PanicRemark    = "panic"       // a panic ends the run now, and the tape has the present states
	LeaderRemark   = "leader"      // GetState of this server and of another one has reported a leader of term N
	HandlerRemark  = "handler "    // precedes the Deliver of a request with a newer term than the server's; the site of its handler follows
	ExtraRemark    = "extra"       // precedes a RequestVote with an extra field, which may mark a pre-vote
	OffsetRemark   = "offset "     // a server has a snapshot, and a field gives the indexes of its log; a Mapping for each other field that could do so follows
	StepRemark     = "step"        // the next Step of one of our tests begins
	LatencyRemark  = "latency"     // the probe has delayed a client's request by N ms, and none by more
	RedirectRemark = "redirect "   // the student's code gives a logger another destination than the terminal; the site follows
)

// TesterPrint is the N of a Print from the tester or the probe. The student's own prints have 0.
const TesterPrint = 1

// ApplySend is the text of a stall before a send on applyCh.
const ApplySend = "send on applyCh"

// Time formats an instant. Like the clock of the stage, it rounds down.
func Time(at time.Duration) string {
	return fmt.Sprintf("%.3fs", at.Truncate(time.Millisecond).Seconds())
}

// Name returns the name of a server on the stage, which counts from 1. It can't use package words, because this
// package is also compiled inside the student's module.
func Name(server int) string { return fmt.Sprintf("S%d", server+1) }
