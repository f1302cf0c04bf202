package probe

import (
	"slices"
	"sync"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// This file follows the starts and crashes of the servers, and the links between them.

// serverTable has the servers of the run.
type serverTable struct {
	networks     []*Network
	groups       []raftGroup
	incarnations []*incarnation  // all that have ever started, the oldest first
	running      []*incarnation  // by global ID; nil while a server is down
	byRaft       sync.Map        // maps the result of Make to its *incarnation
	blocked      []blockedServer // those that may have deadlocked
	handlerSites map[string]site // the declaration of each RPC handler, by the name of the RPC
	panicked     *incarnation    // the last one whose method has returned a panic to the tester or the service, or nil

	killable         bool // the tester stops a server by calling its method Kill
	booting          int  // number of calls of Boot that have not yet added their server
	startingServices int  // number of calls of StartService that have not ended

	linksChanged bool          // recordLinks has work to do
	unreachable  map[int]int   // by global ID, the bit set of the peers that a server cannot reach, as on the tape
	lastFault    time.Duration // the last time at which links or servers changed
}

// servers is guarded by mu, except for byRaft.
var servers = serverTable{handlerSites: map[string]site{}, unreachable: map[int]int{}}

// Processes reports that the tester kills a server as a process, with all its goroutines. The file
// build/tester/daemon.go.txt sets it during initialization.
var Processes bool

// clockSeedGap separates the starts of two servers or clerks. Many take a random seed or their ID
// from the clock, and would get equal ones at the same instant.
const clockSeedGap = 1013 * time.Microsecond

// Boot is the hook before the student's Make, and has the same parameters. It begins a new incarnation,
// to which the goroutines that Make starts belong. The result of Make goes to the returned function.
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

// onNetwork reports whether the arguments of Make come from a tester with a network. A student's own
// unit test may call Make without one.
func onNetwork(peers []*ClientEnd, me int) bool {
	hasOwnEnd := me >= 0 && me < len(peers) && peers[me] != nil
	return hasOwnEnd && peers[0] != nil && peers[0].net != nil
}

// StartService is the hook at the start of a service's function that calls Make, such as StartKVServer.
// From that call of Make until end, new goroutines belong to the same server as the Raft.
func StartService() (end func()) {
	restoreOwner := currentServer().adoptGoroutine() // undoes what Boot will do, at the end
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

// runningServer returns the server with a global ID, or nil if it is down or has never started.
// The caller holds mu.
func runningServer(globalID int) *incarnation {
	if globalID >= len(servers.running) {
		return nil
	}
	return servers.running[globalID]
}

// incarnationAt returns the running server at an address, or nil. The caller holds mu.
func incarnationAt(a address) *incarnation {
	for _, inc := range slices.Backward(servers.incarnations) {
		if inc.address == a && !inc.crashed.Load() {
			return inc
		}
	}
	return nil
}

// crashAt crashes the server at an address, if one runs there. The caller holds mu.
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

// recordLinks records the links that have changed. It waits while a server boots, because the tester
// is then still connecting it. The caller holds mu.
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

// connectedTo counts the running servers that have links to and from a server, including that server.
// It works only with one Raft group. The caller holds mu.
func connectedTo(server int) (count int) {
	for other, inc := range servers.running {
		cut := inSet(servers.unreachable[server], other) || inSet(servers.unreachable[other], server)
		if inc != nil && !cut {
			count++
		}
	}
	return count
}

// inSet reports whether a bit set of servers has the server with an ID.
func inSet(set, id int) bool { return (set>>id)&1 == 1 }
