package probe

import (
	"math/bits"
	"slices"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file tracks server starts and crashes, and the links between servers.

// serverTable holds the run's servers.
type serverTable struct {
	networks     []*Network
	groups       []raftGroup
	incarnations []*incarnation        // every server ever started, oldest first
	running      []*incarnation        // by global ID; nil while a server is down
	byRaft       sync.Map              // maps the result of Make to its *incarnation
	blocked      []blockedServer       // servers that may have deadlocked
	handlerSites map[string]site       // where each handler is declared, by RPC name
	raftHandlers map[tape.RPC]job.Site // the handler that last received each of the paper's RPCs
	panicked     *incarnation          // the last server to panic in a call from the tester or service, or nil

	killable         bool // the tester stops servers by calling Kill
	booting          int  // Boot calls that haven't added their server yet
	startingServices int  // StartService calls in progress

	linksChanged bool          // recordLinks has work to do
	unreachable  map[int]int   // recorded bitmask of unreachable peers, by global ID
	lastFault    time.Duration // when the links or servers last changed, or a clerk last failed to reach the single server
}

// servers is guarded by mu, except for byRaft.
var servers = serverTable{handlerSites: map[string]site{}, raftHandlers: map[tape.RPC]job.Site{}, unreachable: map[int]int{}}

// Processes means that the tester kills a server's whole process, with all its goroutines. build/tester/daemon.go.txt
// sets it during initialization.
var Processes bool

// clockSeedGap staggers the starts of servers and clerks. Many derive a random seed or an ID from the clock, and would
// collide if they started simultaneously.
const clockSeedGap = 1013 * time.Microsecond

// Boot is the hook before the student's Make, and takes the same parameters. It starts a new incarnation, which owns
// the goroutines that Make starts. The returned callback takes Make's result.
func Boot(peers []*ClientEnd, me int, persister, applyCh any) (made func(raft any)) {
	if !onNetwork(peers, me) {
		return func(any) {}
	}
	var snapshot []byte
	if thisJob.Service {
		snapshot = savedSnapshot(persister)
	}

	mu.Lock()
	inc := newIncarnation(peers, me, applyCh)
	crashAt(inc.address) // a tester may restart a server without removing the old one
	servers.booting++
	mu.Unlock()

	time.Sleep(clockSeedGap)

	mu.Lock()
	defer mu.Unlock()
	servers.booting--
	inc.addToServers()
	inc.recordBoot(snapshot)
	restoreOwner := inc.adoptGoroutine()

	return func(raft any) {
		mu.Lock()
		defer mu.Unlock()
		// Within StartService, the goroutine stays with this server until the service has started too. The counter
		// is shared by all goroutines, so this assumes that no test starts a service and a bare Raft at once.
		if servers.startingServices == 0 {
			restoreOwner()
		}
		inc.attachRaft(raft, persister)
	}
}

// onNetwork reports whether Make's arguments come from a tester with a network. A student's own unit test may call Make
// without one.
func onNetwork(peers []*ClientEnd, me int) bool {
	hasOwnEnd := me >= 0 && me < len(peers) && peers[me] != nil
	return hasOwnEnd && peers[0] != nil && peers[0].net != nil
}

// StartService is the hook at the start of a service function that calls Make, such as StartKVServer. From that Make
// until end is called, new goroutines belong to the Raft's server.
func StartService() (end func()) {
	restoreOwner := currentServer().adoptGoroutine() // lets end undo Boot's change of owner
	mu.Lock()
	defer mu.Unlock()
	servers.startingServices++

	return func() {
		restoreOwner()
		mu.Lock()
		defer mu.Unlock()
		servers.startingServices--
	}
}

// runningServer returns the server with the given global ID, or nil if it is down or has never started. The caller
// holds mu.
func runningServer(globalID int) *incarnation {
	if globalID >= len(servers.running) {
		return nil
	}
	return servers.running[globalID]
}

// incarnationAt returns the server running at a, or nil. The caller holds mu.
func incarnationAt(a address) *incarnation {
	for _, inc := range slices.Backward(servers.incarnations) {
		if inc.address == a && !inc.crashed.Load() {
			return inc
		}
	}
	return nil
}

// crashAt crashes the server running at a, if any. The caller holds mu.
func crashAt(a address) {
	inc := incarnationAt(a)
	if inc == nil {
		return
	}
	inc.noteIfBlocked()
	if inc.fitsOnTape {
		emit(tape.Event{Kind: tape.Crash, Server: inc.globalID})
		servers.running[inc.globalID] = nil
	}

	inc.stopsAt = now()
	if servers.killable {
		inc.stopsAt += killGracePeriod
	}
	inc.noKnownLocks = len(inc.reader.locks) == 0
	inc.crashed.Store(true)

	// A Raft without Kill stays in byRaft, so that Enter still assigns a caller's goroutine to this server, whose
	// next Lock then stops it.
	if servers.killable && inc.reader.raft.IsValid() {
		servers.byRaft.Delete(inc.reader.raft.Interface())
	}
	inc.reader = stateReader{}
	inc.resume()
}

// recordLinks records any changed links. It holds off while a server is booting, because the tester is still connecting
// it. The caller holds mu.
func recordLinks() {
	if !servers.linksChanged || servers.booting > 0 {
		return
	}
	servers.linksChanged = false
	servers.lastFault = now()

	for globalID, inc := range servers.running {
		if inc == nil {
			continue
		}
		unreachable := inc.unreachablePeers()
		if unreachable != servers.unreachable[globalID] {
			servers.unreachable[globalID] = unreachable
			emit(tape.Event{Kind: tape.Links, Server: globalID, N: unreachable})
		}
	}
}

// connectedTo counts the running servers with two-way links to server, including itself. It assumes a single Raft
// group. The caller holds mu.
func connectedTo(server int) int { return bits.OnesCount(uint(neighborsOf(server))) }

// neighborsOf returns the bitmask of the servers that connectedTo counts. The caller holds mu.
func neighborsOf(server int) (set int) {
	for other, inc := range servers.running {
		cut := inSet(servers.unreachable[server], other) || inSet(servers.unreachable[other], server)
		if inc != nil && !cut {
			set |= 1 << other
		}
	}
	return set
}

// activeServers returns the bitmask of the servers that are neither down nor paused. The caller holds mu.
func activeServers() (set int) {
	for id, inc := range servers.running {
		if inc != nil && inc.paused.Load() == nil {
			set |= 1 << id
		}
	}
	return set
}

// majorityPartition returns the bitmask of a majority of active servers that are linked to each other and to no other
// active server, or 0 if there is none. It assumes a single Raft group. The caller holds mu.
func majorityPartition() int {
	active := activeServers()
	members := map[int]int{} // maps each set of neighbours to the servers that have exactly that set
	for id := range servers.running {
		if !inSet(active, id) {
			continue
		}
		set := neighborsOf(id) & active
		members[set] |= 1 << id
		if members[set] == set && 2*bits.OnesCount(uint(set)) > len(servers.running) {
			return set
		}
	}
	return 0
}

// inSet reports whether a server bitmask contains id.
func inSet(set, id int) bool { return (set>>id)&1 == 1 }
