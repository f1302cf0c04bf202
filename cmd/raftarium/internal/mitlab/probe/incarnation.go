package probe

import (
	"fmt"
	"reflect"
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

	nextIndexWrites  nextIndexWrites
	highestOnApplyCh int               // the highest index that it has offered on applyCh, or that its service has restored
	lastInstall      *snapshotTransfer // the last InstallSnapshot that has reached it, or nil
	delayedUntil     time.Duration     // the end of its last stall or pause

	lastReply    time.Duration // when one of its RPC handlers last returned
	serviceCalls int           // number of running calls of GetState, Start, Snapshot and CondInstallSnapshot
	lastProgress time.Duration // when such a call last returned, or began while no other was running
	openCalls    openCalls     // those calls and the running RPC handlers
}

// newIncarnation returns a server for the arguments of Make. The caller holds mu.
func newIncarnation(peers []*ClientEnd, me int, applyCh any) *incarnation {
	inc := &incarnation{
		id:      me,
		address: peers[me].address(),
		peers:   peers,
		applyCh: reflect.ValueOf(applyCh).UnsafePointer(),

		nextIndexWrites: make([]nextIndexWrite, len(peers)),
	}
	inc.owner.incarnation = inc
	return inc
}

// addToServers makes inc the sender of its ends. If it fits on the tape, it also gets its global ID and
// its label, and counts as running. The caller holds mu.
func (inc *incarnation) addToServers() {
	servers.incarnations = append(servers.incarnations, inc)
	for id, end := range inc.peers {
		end.sender = inc
		end.receiverID = id
	}
	inc.fitsOnTape = len(inc.peers) <= tape.MaxServers
	if !inc.fitsOnTape {
		return
	}

	inc.globalID = joinGroup(inc.peers, inc.id)
	inc.label = fmt.Sprintf("%s.life_%d.", job.Label(inc.globalID), len(servers.incarnations))
	inc.owner.labels = [][2]string{{"server", inc.label}}
	servers.running[inc.globalID] = inc
	servers.linksChanged = true
}

// recordBoot records the start of a server. snapshot is the service's snapshot in its Persister, or
// empty. The caller holds mu.
func (inc *incarnation) recordBoot(snapshot []byte) {
	if !inc.fitsOnTape {
		warn(job.NotJudged, fmt.Sprintf("a Raft group with more than %d servers", tape.MaxServers))
		return
	}
	emit(tape.Event{Kind: tape.Boot, Server: inc.globalID, N: len(inc.peers)})
	if len(snapshot) > 0 {
		emit(snapshotRemark(inc.globalID, snapshot))
	}
	flush() // Make may panic
}

// adoptGoroutine assigns the calling goroutine to a server, or to no owner if inc is nil.
func (inc *incarnation) adoptGoroutine() (restore func()) {
	if inc == nil {
		return noOwner.adoptGoroutine()
	}
	return inc.owner.adoptGoroutine()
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

// unreachablePeers returns the bit set of the peers to which the links of inc are cut. A tester also
// disables the ends to a crashed server. That is no partition, so such a peer keeps its previous bit.
// The caller holds mu.
func (inc *incarnation) unreachablePeers() int {
	firstOfGroup := inc.globalID - inc.id
	set := servers.unreachable[inc.globalID]
	for id, end := range inc.peers {
		if end.enabled {
			set &^= 1 << id
		} else if id != inc.id && servers.running[firstOfGroup+id] != nil {
			set |= 1 << id
		}
	}
	return set
}

// noteIfBlocked adds the server to servers.blocked if it may have deadlocked. The caller holds mu.
func (inc *incarnation) noteIfBlocked() {
	hasLongCall := len(inc.openCalls) > 0 && now()-inc.openCalls[0].since >= longCall
	if !hasLongCall || !inc.isRecorded() || inc.paused.Load() != nil {
		return
	}
	b := blockedServer{incarnation: inc, call: inc.openCalls[0], since: now()}
	if b.keepsMutex() || b.answersNoRPC() {
		b.finding = deadlockFinding(inc.globalID, "A call of "+b.call.name)
		servers.blocked = append(servers.blocked, b)
	}
}

// noteApplySend notes a message that the server is about to send on applyCh. In our tests of Raft alone, the driver
// receives the message, and records it in the order of arrival (node.go). In all other tests the probe cannot see
// the arrival, so it records a command here. It records a snapshot only for a service, because only the diagnosis
// of a service needs it.
func (inc *incarnation) noteApplySend(m applyMsg, at site) {
	mu.Lock()
	defer mu.Unlock()
	inc.recordSenders(m)
	inc.noteReplacedSubmissions(m)

	switch {
	case !thisJob.Course && !thisJob.Service:
		inc.applySites.add(m, at)
	case m.lacks != nil && m.announcesSnapshot:
		warn(job.NotJudged, "checks that need the snapshots on applyCh, because "+lackOf(m.lacks...))
	case m.lacks != nil:
		warn(job.NotJudged, "checks that need the commands on applyCh, because "+lackOf(m.lacks...))
	case m.isCommand:
		inc.lastSentIndex = m.index
		pacing.highestApplied = max(pacing.highestApplied, m.index)
		inc.recordOnApplyCh(tape.Event{Kind: tape.Apply, N: m.index, Text: m.command}, at)
	case m.isSnapshot && thisJob.Service && m.index > 0:
		inc.recordOnApplyCh(snapshotRemark(inc.globalID, m.snapshot), at)
		inc.recordOnApplyCh(tape.Event{Kind: tape.Restore, N: m.index}, at)
	}
}

// recordSenders records the go statements of the goroutines that compete for applyCh, if the calling one is about
// to send a command too early. A sender with a mutex overtakes nobody. The caller holds mu.
func (inc *incarnation) recordSenders(m applyMsg) {
	skipsIndex := m.isCommand && m.index > inc.highestOnApplyCh+1
	inc.highestOnApplyCh = max(inc.highestOnApplyCh, m.index)
	checksOrder := !thisJob.Course && !thisJob.Service
	if !skipsIndex || !checksOrder || !inc.isRecorded() || inc.locksHeld.Load() > 0 {
		return
	}
	for _, statement := range competingSenders(inc.label) {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, N: m.index, Text: job.SenderRemark + statement})
	}
}

// noteReplacedSubmissions marks the server's submissions whose index a message on applyCh gives to another submission.
// If no Start has returned this index for the applied command, Raft may be at fault, and it marks none.
// The caller holds mu.
func (inc *incarnation) noteReplacedSubmissions(m applyMsg) {
	rivals := submissions[positionIn(inc.globalID, m.index)]
	if !m.isCommand || len(rivals) < 2 {
		return
	}
	applied := commandIdentity(m.value)
	if !slices.ContainsFunc(rivals, func(s *submission) bool { return s.command == applied }) {
		return
	}
	for _, s := range rivals {
		if s.leader == inc && s.index == m.index && s.command != applied {
			s.replaced = true
		}
	}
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
