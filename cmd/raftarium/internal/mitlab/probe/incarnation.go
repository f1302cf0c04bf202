package probe

import (
	"fmt"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// incarnation is a server from a call of Make to its crash.
type incarnation struct {
	owner      goroutineOwner
	id         int
	globalID   int    // its number among the servers of all groups
	label      string // of its goroutines; it differs from that of the server's earlier lives
	address    address
	fitsOnTape bool // its group fits on a tape
	peers      []*ClientEnd
	applyCh    unsafe.Pointer
	reader     stateReader

	crashed        atomic.Bool
	stopsAt        time.Duration // its goroutines stop here; set before dead
	noKnownLocks   bool          // no lock of its Raft is known; set before dead
	paused         atomic.Pointer[chan struct{}]
	locksHeld      atomic.Int32 // number of locks
	mayHaveChanged atomic.Bool  // its state may have changed

	serviceCalls  int           // number of the service's calls in progress
	lastProgress  time.Duration // when the last of them returned, or the first began
	openCalls     []*openCall   // those calls and the running handlers, the oldest first
	stateIsFresh  bool          // the tape has its current state
	writeSites    [job.Tracked]site
	firstLogWrite site // since the last observation: one line often truncates, and another appends
	applySite     site
	lastSentIndex int // the last index on applyCh
}

type address struct {
	net  *Network
	name any
}

// These variables are guarded by mu.
var (
	incarnations []*incarnation
	current      []*incarnation // by member; nil while it is down
	killable     bool           // the tester stops a server with its method Kill
	services     int            // number of calls of StartService that have not ended
	booting      int
	relinked     bool
	cuts         = map[int]int{} // by member
)

// Processes reports that the tester kills a server as a process, with all its goroutines.
var Processes bool

// byRaft maps the result of Make to its life.
var byRaft sync.Map

// A goroutine inherits its profiler label from the goroutine that starts it. So the label
// identifies the server of each goroutine. The runtime keeps these two names for outside use.

//go:linkname setProfilerLabel runtime/pprof.runtime_setProfLabel
func setProfilerLabel(unsafe.Pointer)

//go:linkname profilerLabel runtime/pprof.runtime_getProfLabel
func profilerLabel() unsafe.Pointer

// currentServer returns the life of the calling goroutine, or nil.
func currentServer() *incarnation { return currentOwner().incarnation }

// adoptGoroutine assigns the calling goroutine to l, which may be nil.
func (l *incarnation) adoptGoroutine() (leave func()) {
	if l == nil {
		return noOwner.adoptGoroutine()
	}
	return l.owner.adoptGoroutine()
}

// killGracePeriod is the time that goroutines have to notice Kill.
const killGracePeriod = 10 * time.Second

// blockIfPausedOrCrashed blocks the goroutines of a paused server, and stops those of a crashed one. It lets them
// release their locks first, which other servers may share. ofRaft means that the goroutine
// uses the Raft's lock or its network. Without this sign it may serve all servers, like a logger.
func (l *incarnation) blockIfPausedOrCrashed(ofRaft bool) {
	if l == nil || l.locksHeld.Load() > 0 {
		return
	}
	if resume := l.paused.Load(); resume != nil {
		<-*resume
	}
	if l.crashed.Load() && now() >= l.stopsAt && (ofRaft || l.noKnownLocks) {
		select {}
	}
}

// isRecorded reports whether the actions of l belong on the tape.
func (l *incarnation) isRecorded() bool { return l != nil && l.fitsOnTape && !l.crashed.Load() }

// Boot is called before the student's Make, and the result after it.
func Boot(peers []*ClientEnd, me int, persister, applyCh any) (made func(raft any)) {
	if me < 0 || me >= len(peers) || peers[me] == nil || peers[0] == nil || peers[0].net == nil {
		return func(any) {} // a student's own test without a network
	}
	var snapshot []byte
	if thisJob.Service {
		snapshot = savedSnapshot(persister)
	}
	mu.Lock()
	l := &incarnation{id: me, address: peers[me].address(), peers: peers, applyCh: reflect.ValueOf(applyCh).UnsafePointer()}
	l.owner.incarnation = l
	crashAt(l.address)
	booting++
	mu.Unlock()
	// Servers that start at the same instant would get equal seeds from the clock.
	time.Sleep(1013 * time.Microsecond)

	defer locked()()
	booting--
	incarnations = append(incarnations, l)
	for i, end := range peers {
		end.sender, end.receiverID = l, i
	}
	if l.fitsOnTape = len(peers) <= tape.MaxServers; l.fitsOnTape {
		l.globalID = joinGroup(peers, me)
		l.label = fmt.Sprintf("%s.life_%d.", job.Label(l.globalID), len(incarnations))
		l.owner.labels = [][2]string{{"server", l.label}}
		current[l.globalID], relinked = l, true
		emit(tape.Event{Kind: tape.Boot, Server: l.globalID, N: len(peers)})
		if len(snapshot) > 0 {
			emit(snapshotRemark(l.globalID, snapshot))
		}
		flush()
	} else {
		warn(job.NotJudged, fmt.Sprintf("a Raft group with more than %d servers", tape.MaxServers))
	}
	leave := l.adoptGoroutine()
	return func(raft any) {
		defer locked()()
		if services == 0 {
			leave()
		}
		_, hasKill := raft.(interface{ Kill() })
		killable = hasKill && !Processes
		byRaft.Store(raft, l)
		l.reader = stateReader{raft: reflect.ValueOf(raft), persister: reflect.ValueOf(persister), servers: len(peers)}
		if !raceDetectorOn {
			l.reader.locks = stateLocks(reflect.ValueOf(raft))
			if !thisJob.Single {
				requireState(pointee(l.reader.raft.Type()))
			}
			if n := layoutOf(pointee(l.reader.raft.Type())).readInt(l.reader.raft, job.Applied); n > 0 && l.isRecorded() {
				emit(tape.Event{Kind: tape.Remark, Server: l.globalID, N: n, Text: job.AppliedRemark})
			}
		}
		l.mayHaveChanged.Store(true)
		wakeScheduler()
	}
}

// StartService begins a function of a service that calls Make. From that call to the end of the
// function, new goroutines belong to the same server as the Raft.
func StartService() (end func()) {
	restore := currentServer().adoptGoroutine()
	defer locked()()
	services++
	return func() {
		restore()
		defer locked()()
		services--
	}
}

// incarnationAt returns the running server at an address, or nil. The caller holds mu.
func incarnationAt(a address) *incarnation {
	for i := len(incarnations) - 1; i >= 0; i-- {
		if l := incarnations[i]; l.address == a && !l.crashed.Load() {
			return l
		}
	}
	return nil
}

// crashAt ends the life at an address, if there is one. The caller holds mu.
func crashAt(a address) {
	l := incarnationAt(a)
	if l == nil {
		return
	}
	if l.fitsOnTape {
		emit(tape.Event{Kind: tape.Crash, Server: l.globalID})
		current[l.globalID] = nil
	}
	l.stopsAt = now()
	if killable {
		l.stopsAt += killGracePeriod
	}
	l.noKnownLocks = len(l.reader.locks) == 0
	l.crashed.Store(true)
	if killable && l.reader.raft.IsValid() { // otherwise, a later call of the Raft must stop its goroutine
		byRaft.Delete(l.reader.raft.Interface())
	}
	l.reader = stateReader{}
	l.resume()
}

func (l *incarnation) resume() bool {
	resume := l.paused.Swap(nil)
	if resume != nil {
		close(*resume)
	}
	return resume != nil
}

// stateIsLocked reports whether a blocked goroutine may have left the state half changed.
func (l *incarnation) stateIsLocked() bool {
	if len(l.reader.locks) == 0 {
		return l.locksHeld.Load() > 0
	}
	return slices.ContainsFunc(l.reader.locks, func(m *RWMutex) bool { return !m.available(false) })
}

// recordState records the state of l if it has changed. All other goroutines are blocked.
func (l *incarnation) recordState() {
	l.stateIsFresh = !raceDetectorOn && l.reader.raft.IsValid() && !l.stateIsLocked()
	if !l.stateIsFresh || !l.mayHaveChanged.Swap(false) {
		return
	}
	if s, changed := l.reader.read(); changed {
		s.VoteSite = l.writeSites[job.Vote].String()
		s.RoleSite, s.LogSite, s.CommitSite = l.writeSites[job.Role].String(), l.writeSites[job.Log].String(), l.writeSites[job.Commit].String()
		if first := l.firstLogWrite.String(); first != s.LogSite && first != "" {
			s.LogSite = first + ", then " + s.LogSite
		}
		emit(tape.Event{Kind: tape.Change, Server: l.globalID, State: &s})
	}
}

// recordLinks records the changed links between running servers.
func recordLinks() {
	if !relinked || booting > 0 {
		return
	}
	relinked, lastFault = false, now()
	for i, l := range current {
		if l == nil {
			continue
		}
		set := cuts[i]
		for k, end := range l.peers {
			if end.enabled {
				set &^= 1 << k
			} else if k != l.id && current[i-l.id+k] != nil {
				set |= 1 << k
			}
		}
		if set != cuts[i] {
			cuts[i] = set
			emit(tape.Event{Kind: tape.Links, Server: i, N: set})
		}
	}
}
