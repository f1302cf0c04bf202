package probe

import (
	"slices"
	"sync/atomic"
	"time"
	"unsafe"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// killGracePeriod is the time that the goroutines of a server have to notice Kill and to end.
const killGracePeriod = 10 * time.Second

// incarnation is a server from one call of Make to its crash. A restart makes a new incarnation, and
// the goroutines of the old one may still exist then.
type incarnation struct {
	// These fields do not change after Boot.
	owner      goroutineOwner // of its goroutines
	id         int            // the parameter me of Make
	globalID   int            // its number among the servers of all Raft groups; see groups.go
	label      string         // marks its goroutines in a stack dump; each incarnation has its own
	address    address
	fitsOnTape bool // its group has at most tape.MaxServers servers
	peers      []*ClientEnd
	applyCh    unsafe.Pointer // only to recognize the channel

	// The student's goroutines use these fields without mu.
	crashed        atomic.Bool
	stopsAt        time.Duration                 // from then on, its goroutines are stopped; written before crashed
	noKnownLocks   bool                          // the probe knows no mutex of its Raft; written before crashed
	paused         atomic.Pointer[chan struct{}] // nil unless it is paused; resume closes the channel
	locksHeld      atomic.Int32                  // number of mutexes that its goroutines hold; 0 if raceDetectorOn
	firstLock      site                          // of the oldest of these mutexes; only the goroutine with the turn uses it
	mayHaveChanged atomic.Bool                   // the scheduler must read its state again

	// mu guards all remaining fields.
	reader        stateReader
	stateIsFresh  bool              // the tape has its current state
	isOutdated    bool              // the tape says that its state has changed behind a held lock
	writeSites    [job.Tracked]site // the last assignment to each field; job.OK is the result of a reply
	firstLogWrite site              // since the last read of the log: often one line truncates, and another appends
	writesInMake  []write           // they wait for the result of Make, which shows whether they are to the Raft
	applySites    applySites        // only in our tests of Raft alone
	lastSentIndex int               // the last index that it has sent to the student's service on applyCh

	nextIndexWrites  []nextIndexWrite  // by peer
	highestOnApplyCh int               // the highest index that it has offered on applyCh, or that its service has restored
	lastInstall      *snapshotTransfer // the last InstallSnapshot that has reached it, or nil
	delayedUntil     time.Duration     // the end of its last stall or pause

	lastReply    time.Duration // when one of its RPC handlers last returned
	serviceCalls int           // number of running calls of GetState, Start, Snapshot and CondInstallSnapshot
	lastProgress time.Duration // when such a call last returned, or began while no other was running
	openCalls    []*openCall   // those calls and the running RPC handlers, the oldest first
}

// isRecorded reports whether the actions of inc belong on the tape. inc may be nil.
func (inc *incarnation) isRecorded() bool {
	return inc != nil && inc.fitsOnTape && !inc.crashed.Load()
}

// blockIfPausedOrCrashed blocks the calling goroutine while its server is paused, and forever once the server has
// crashed and stopsAt has passed. If the tester calls Kill, that is killGracePeriod after the crash. Go cannot stop
// a goroutine from outside, so the probe calls this method whenever the student's code locks a mutex, sleeps or
// sends an RPC. inc may be nil. stacks.go has the name of this method.
//
// No goroutine is blocked while the server holds a mutex, because other servers may share that mutex. With the race
// detector, the probe neither counts nor knows the mutexes, so this exception and the next do not apply.
//
// usesRaft means that the goroutine is about to use the Raft's mutex or its network. Other goroutines survive
// a crash, because they may serve all servers, like a logger that the first Make has started. If the Raft has
// no known mutex, the probe cannot tell the two kinds apart, and stops both.
func (inc *incarnation) blockIfPausedOrCrashed(usesRaft bool) {
	if inc == nil || inc.locksHeld.Load() > 0 {
		return
	}
	if resumed := inc.paused.Load(); resumed != nil {
		<-*resumed
	}
	stopped := inc.crashed.Load() && now() >= inc.stopsAt
	if stopped && (usesRaft || inc.noKnownLocks) {
		select {}
	}
}

// pause pauses the server, and reports whether it was running.
func (inc *incarnation) pause() bool {
	resumed := make(chan struct{})
	return inc.paused.CompareAndSwap(nil, &resumed)
}

// resume lets a paused server continue, and reports whether it was paused.
func (inc *incarnation) resume() bool {
	resumed := inc.paused.Swap(nil)
	if resumed == nil {
		return false
	}
	close(*resumed)
	return true
}

// stateIsLocked reports whether a blocked goroutine is in a critical section, and so may have left the
// state half changed. The caller holds mu.
func (inc *incarnation) stateIsLocked() bool {
	if len(inc.reader.locks) == 0 {
		return inc.locksHeld.Load() > 0
	}
	return slices.ContainsFunc(inc.reader.locks, (*RWMutex).hasWriter)
}

// recordState records the state of the server if it can be read and has changed. Only the scheduler
// calls it, while all other goroutines are blocked. The caller holds mu.
func (inc *incarnation) recordState() {
	makeReturned := inc.reader.raft.IsValid()
	inc.stateIsFresh = !raceDetectorOn && makeReturned && !inc.stateIsLocked()
	inc.recordOutdated()
	if !inc.stateIsFresh || !inc.mayHaveChanged.Swap(false) {
		return
	}
	inc.recordTermSite()
	if state, changed := inc.reader.read(); changed {
		inc.recordChange(state)
	}
}

// recordChange records a new state with the lines that have made it. The caller holds mu.
func (inc *incarnation) recordChange(state tape.State) {
	state.VoteSite = inc.writeSites[job.Vote].String()
	state.RoleSite = inc.writeSites[job.Role].String()
	state.CommitSite = inc.writeSites[job.Commit].String()
	state.LogSite = inc.writeSites[job.Log].String()
	if first := inc.firstLogWrite.String(); first != "" && first != state.LogSite {
		state.LogSite = first + ", then " + state.LogSite
	}
	emit(tape.Event{Kind: tape.Change, Server: inc.globalID, State: &state})
}

// recordOnApplyCh records the event for a message on applyCh at the end of the step, so that it follows
// the state with the new commitIndex. The caller holds mu.
func (inc *incarnation) recordOnApplyCh(e tape.Event, sentAt site) {
	e.Server = inc.globalID
	e.Site = sentAt.String()
	inc.mayHaveChanged.Store(true)
	inc.highestOnApplyCh = max(inc.highestOnApplyCh, e.N)
	afterStep(func() {
		if inc.isRecorded() {
			emit(e)
		}
	})
}
