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

// killGracePeriod is how long a server's goroutines get to notice Kill and exit.
const killGracePeriod = 10 * time.Second

// incarnation is one life of a server, from Make to its crash. A restart creates a new incarnation, possibly while the
// old one's goroutines still exist.
type incarnation struct {
	// These fields do not change after Boot.
	owner      goroutineOwner // shared by its goroutines
	id         int            // Make's me parameter
	globalID   int            // unique across Raft groups; see groups.go
	label      string         // identifies this incarnation's goroutines in a stack dump
	address    address
	fitsOnTape bool // its group has at most tape.MaxServers servers
	peers      []*ClientEnd
	applyCh    unsafe.Pointer // used only for identity comparisons

	// The student's goroutines use these fields without mu.
	crashed          atomic.Bool
	stopsAt          time.Duration                 // when the probe starts blocking its goroutines; written before crashed
	noKnownLocks     bool                          // the probe found no mutex in its Raft; written before crashed
	paused           atomic.Pointer[chan struct{}] // nil unless it is paused; resume closes the channel
	locksHeld        atomic.Int32                  // number of mutexes that its goroutines hold; 0 if raceDetectorOn
	firstLock        site                          // where locksHeld last rose from 0; used only by the running goroutine
	saveLock         site                          // firstLock at its last save under a mutex; used likewise
	serviceSlowUntil time.Duration                 // the end of its minimal service's last stall; used likewise
	stallsSaves      atomic.Bool                   // job.AtApply is delaying its saves
	mayHaveChanged   atomic.Bool                   // the scheduler must read its state again

	// mu guards all remaining fields.
	reader        stateReader
	stateIsFresh  bool              // the state on the tape is current
	isOutdated    bool              // an OutdatedRemark is in effect
	writeSites    [job.Tracked]site // the last assignment to each field; job.OK is a reply's result
	hooked        [job.Tracked]bool // the field has been assigned since the last read
	firstLogWrite site              // first since the last read; often one line truncates and another appends
	writesInMake  []write           // held until Make returns, when we can tell if they target the Raft
	applySites    applySites        // used only in our Raft-only tests
	lastSentIndex int               // the last index sent to the student's service on applyCh

	nextIndexWrites  peerWrites
	matchIndexWrites peerWrites
	snapshotSenders  snapshotSenders   // used only in our Raft-only tests
	highestOnApplyCh int               // the highest index offered on applyCh or restored by its service
	lastInstall      *snapshotTransfer // the last InstallSnapshot it received, or nil
	delayedUntil     time.Duration     // the end of its last stall or pause

	lastMethods [tape.InstallSnapshot + 1]string // the method of the last request of each tape.RPC

	lastReply    time.Duration // when one of its RPC handlers last returned
	serviceCalls int           // GetState, Start, Snapshot and CondInstallSnapshot calls in progress
	lastProgress time.Duration // when such a call last returned, or began while no other was running
	openCalls    openCalls     // those calls and the running RPC handlers
}

// newIncarnation creates a server from Make's arguments. The caller holds mu.
func newIncarnation(peers []*ClientEnd, me int, applyCh any) *incarnation {
	inc := &incarnation{
		id:      me,
		address: peers[me].address(),
		peers:   peers,
		applyCh: reflect.ValueOf(applyCh).UnsafePointer(),

		nextIndexWrites:  newPeerWrites(job.Next, job.NextRemark, len(peers)),
		matchIndexWrites: newPeerWrites(job.Match, job.MatchRemark, len(peers)),
		snapshotSenders:  newSnapshotSenders(),
	}
	inc.owner.incarnation = inc
	return inc
}

// addToServers registers inc and makes it the sender of its ends. If it fits on the tape, it also gets a global ID and
// a label, and is marked as running. The caller holds mu.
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

// recordBoot records that the server is starting. snapshot is the service's persisted snapshot, if any. The caller
// holds mu.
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

// adoptGoroutine assigns the calling goroutine to inc, or to no owner if inc is nil.
func (inc *incarnation) adoptGoroutine() (restore func()) {
	if inc == nil {
		return noOwner.adoptGoroutine()
	}
	return inc.owner.adoptGoroutine()
}

// isRecorded reports whether inc's actions belong on the tape. inc may be nil.
func (inc *incarnation) isRecorded() bool {
	return inc != nil && inc.fitsOnTape && !inc.crashed.Load()
}

// blockIfPausedOrCrashed blocks the calling goroutine while its server is paused, and forever once the server has
// crashed and stopsAt has passed. If the tester calls Kill, that is killGracePeriod after the crash. Go can't stop a
// goroutine from outside, so the probe calls this whenever the student's code locks a mutex, sleeps or sends an RPC.
// inc may be nil. stacks.go matches this method by name.
//
// There are two exceptions. First, nothing is blocked while the server holds a mutex, because other servers may share
// it.
//
// Second, a crash stops a goroutine only if usesRaft is set, meaning that it's about to use the Raft's mutex or
// network. Other goroutines may be serving all servers, like a logger started by the first Make. If the Raft has no
// known mutex, the probe can't tell the two kinds apart and stops both.
//
// Neither exception applies under the race detector, where the probe doesn't track the server's mutexes.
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

// unreachablePeers returns a bitmask of the peers that inc is cut off from. Testers also disable the ends to a crashed
// server, but that isn't a partition, so such a peer keeps its previous bit. The caller holds mu.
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
		b.finding = deadlockFinding(inc.globalID, "A call to "+b.call.name)
		servers.blocked = append(servers.blocked, b)
	}
}

// noteApplySend handles a message that the server is about to send on applyCh. In our Raft-only tests, the minimal
// service records messages as they arrive (node.go). In other tests the probe can't see them arrive, so it records
// commands here. Snapshots are recorded only in service tests, whose diagnosis needs them.
func (inc *incarnation) noteApplySend(m applyMsg, at site) {
	mu.Lock()
	defer mu.Unlock()
	if m.isOwnSnapshot() {
		return
	}
	inc.recordSenders(m)
	inc.noteReplacedSubmissions(m)

	switch {
	case !thisJob.Course && !thisJob.Service:
		inc.applySites.add(m, at)
		if m.isSnapshot {
			inc.snapshotSenders.onSnapshot(m.index, at)
		}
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

// recordSenders records the go statements of the goroutines competing for applyCh, if the caller is about to skip an
// index. A sender that holds a mutex can't overtake another. The caller holds mu.
func (inc *incarnation) recordSenders(m applyMsg) {
	skipsIndex := m.isCommand && m.index > inc.highestOnApplyCh+1
	inc.highestOnApplyCh = max(inc.highestOnApplyCh, m.index)
	checksOrder := !thisJob.Course && !thisJob.Service
	if !skipsIndex || !checksOrder || !inc.isRecorded() {
		return
	}
	inc.snapshotSenders.onSkip(m.index)
	if inc.locksHeld.Load() > 0 {
		return
	}
	for _, statement := range competingSenders(inc.label) {
		emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, N: m.index, Text: job.SenderRemark + statement})
	}
}

// noteReplacedSubmissions marks inc's submissions as replaced if m applies a different submission at their index. If no
// Start returned this index for the applied command, Raft may be at fault, so nothing is marked. The caller holds mu.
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

// recordOnApplyCh records an applyCh event at the end of the step, so that it follows the state with the new
// commitIndex. The caller holds mu.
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
