// Package probe runs inside a student's test program, in place of the course's labrpc package. It observes the
// student's code and writes what it sees to a file, the tape, which package judge checks after the run. See package
// mitlab for a walkthrough of one RPC and for the run modes, and then start reading at [Main]. raftarium itself doesn't
// link this package: package build copies its source into the test program.
//
// The exported names have three kinds of callers:
//
//   - The course's tester uses the labrpc API: network.go, clientend.go and rpcserver.go.
//   - The student's code uses replacements for parts of the standard library: mutex.go, clock.go, output.go, exit.go
//     and Random.
//   - Package build inserts calls, known as hooks, into the student's and the tester's code. Many hooks run before a
//     function and return a callback to run after it.
//
// The hooks are:
//
//	at initialization   Register, RegisterService, RegisterLock, RegisterShards
//	in the Raft         Boot, Enter, Writes, Assigns, Offer, Propose, Snapshot, Pace
//	in a service        StartService, Submit, ClerkGet, ClerkPut, ClerkAppend, ClerkPutAppend
//	in the lock         LockMakeLock, LockAcquire, LockRelease
//	in the tester       MakeGroup, Save, SavePart, RealTime
//	anywhere            Loop.Turn, LogTo
//
// A run executes either a course test or one of our own tests, which the driver (driver.go) performs from a list of
// job.Step values.
//
// # Terms
//
//   - An incarnation is one life of a server, from Make to its crash.
//   - An end is a ClientEnd, labrpc's connection to one server.
//   - A clerk is the student's key-value client. Each RPC that it sends for an operation is an attempt.
//   - A site is a source location, with its nearest callers.
//
// # Virtual time and steps
//
// The run takes place in a testing/synctest bubble, whose clock advances only when all goroutines are blocked. A step
// is everything the goroutines do between one event, such as a message delivery, and the point where they're all
// blocked again. After each step, the scheduler (schedule.go) reads the servers' states and starts the next one. Don't
// confuse this with a job.Step, an instruction for the driver that can span many scheduler steps.
//
// Package turn ensures that only one goroutine in the bubble runs at a time, and that it runs until it blocks, so the
// probe doesn't need locks to order them. Its locks exist for the watchdog, which runs outside the bubble, and for the
// race detector, which knows nothing about turns and would otherwise flag the probe itself.
//
// # State and locks
//
// Each process performs only one run, so that leaked goroutines can't affect the next. State therefore lives in package
// variables, one per subject:
//
//	variable    subject                                         lock
//	thisJob     the test, the seed and the limits               none: read-only
//	student     the student's constructors and constants        none: read-only after init
//	scheduler   timers and end-of-step callbacks                mu
//	recorder    the tape                                        mu
//	servers     networks, Raft groups and incarnations          mu
//	clerks      clerks, their operations and their attempts     mu
//	kvLocks     the lock lab's Locks and their calls            mu
//	structs     guesses about the student's struct types        mu
//	snapshots   the snapshots that the service has taken        mu
//	saves       the snapshots in the Persisters                 mu
//	submissions calls to rsm's Submit                           mu
//	heartbeats  the intervals between leaders' requests         mu
//	commands    the commands that the driver has submitted      mu
//	stalls      random goroutine delays                         mu
//	lateness    random choices about late requests              mu
//	saveCrashes crashes right after saves                       mu
//	pacing      throttling for fast clients                     mu
//	mutexes     data for reports on the student's mutexes       its own
//	watchdog    real-time and memory limits                     mu
//
// Atomic fields, channels and sync.Maps need no lock. That covers the streams and knownSites caches. Only
// init functions write Programs, Processes and MakeClient. mu also guards the objects reachable from the variables
// above, such as each Network, ClientEnd, Server, incarnation and clerk. If only one goroutine writes a field, that
// goroutine may read it without mu.
//
// If a function requires mu, its comment ends with "The caller holds mu." Assume that any other function takes mu
// itself, and read it before calling it with mu held. No goroutine blocks or runs student code while holding mu. The
// lock order is mu, RWMutex.mu, mutexes. A gobStream's mutex is never held together with mu.
//
// Functions whose names begin with fail exit the process, except for call.failAfter. They never return, so their
// callers don't unlock mu.
//
// # Rules for changes
//
// The race detector treats any lock or atomic shared by two goroutines as a happens-before edge, so every use of mu can
// hide a race in the student's code. A hook may take mu where the course's own code also synchronizes, as in an RPC. A
// hook on an unsynchronized path, such as an assignment, must do nothing if raceDetectorOn. Don't add more locks.
//
// Package build rewrites the probe just like the student's code, so the seed also orders the probe's goroutines,
// channel operations, timers and map loops. Adding or moving one of these, or a random draw, changes the run that a
// seed produces.
package probe
