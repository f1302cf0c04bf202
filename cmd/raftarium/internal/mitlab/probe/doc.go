// Package probe runs inside a student's test program, in the place of the course's package labrpc.
// It observes the student's code and writes each observation to a file, the tape, which package
// judge checks after the run. The comment of package mitlab follows one RPC along this way, and
// explains the modes of a run. raftarium itself does not link this package: package build copies
// its source into the test program.
//
// The exported names have three kinds of callers:
//
//   - The course's tester uses the interface of labrpc: network.go, clientend.go and rpcserver.go.
//   - The student's code uses replacements for parts of the standard library: mutex.go, clock.go,
//     output.go, exit.go and Random.
//   - Package build inserts calls, the hooks, into the code of the student and of the tester. Many hooks run
//     before a function and return a second function, which runs after it.
//
// The hooks are:
//
//	at initialization   Register, RegisterService, RegisterLock, RegisterShards
//	in the Raft         Boot, Enter, Writes, Assigns, Offer, Propose, Snapshot, Pace
//	in a service        StartService, Submit, ClerkGet, ClerkPut, ClerkAppend, ClerkPutAppend
//	in the lock         LockMakeLock, LockAcquire, LockRelease
//	in the tester       MakeGroup, Save, RealTime
//	anywhere            Loop.Turn, LogTo
//
// A run is either a test of the course, or one of our own tests. The driver (driver.go) performs
// ours from a list of job.Step values.
//
// # Virtual time and steps
//
// The run takes place in a bubble of testing/synctest, whose clock advances only when all goroutines
// are blocked. A step is all that the goroutines do from one event, such as the delivery of a message,
// until they are all blocked again. After each step, the scheduler (schedule.go) reads the states of
// the servers, and then starts the next step. A job.Step is something else: an instruction for
// the driver, which can last for many of these steps.
//
// Within the bubble, only one goroutine runs at a time, and it runs until it blocks. Package turn ensures this.
// So the probe's locks do not order these goroutines. They exist for the watchdog, which runs beside the bubble,
// and for the race detector, which does not know about turns and would report the probe itself.
//
// # State and locks
//
// A process makes only one run, so that goroutines that never end cannot affect the next run.
// The state is therefore in package variables, each with one subject:
//
//	variable    subject                                         lock
//	thisJob     the test, the seed and the limits               none: read-only
//	student     the student's constructors and constants        none: read-only after init
//	scheduler   timers, and work for the end of the step        mu
//	recorder    the tape                                        mu
//	servers     networks, Raft groups and incarnations          mu
//	clerks      clerks, their operations and their tries        mu
//	kvLocks     the Locks of the lock lab, and their calls      mu
//	structs     guesses about the student's struct types        mu
//	snapshots   the snapshots that the service has made         mu
//	saves       the snapshots in the Persisters                 mu
//	submissions the calls of Submit in rsm                      mu
//	heartbeats  the intervals between the requests of leaders   mu
//	commands    the commands that the driver has submitted      mu
//	stalls      the random delays of goroutines                 mu
//	pacing      the slowdown of fast clients                    mu
//	mutexes     data for reports on the student's mutexes       its own
//	watchdog    the limits of real time and memory              mu
//
// Atomic fields, channels and sync.Maps need no lock. That includes the caches streams and knownSites, and
// lastStamp. Only init functions write Programs, Processes and MakeClient. mu also guards the objects that the
// variables of the table lead to, such as each Network, ClientEnd, Server, incarnation and clerk. If only one
// goroutine writes a field, that goroutine may read it without mu.
//
// The comment of each function that needs mu ends with "The caller holds mu." Assume that any other function
// takes mu itself, and read it before you call it with mu held. No goroutine blocks or runs the student's code
// while it holds mu. The order of the locks is mu, then RWMutex.mu, then that of mutexes. The mutex of a
// gobStream is never held together with mu.
//
// The functions whose names begin with fail end the process, except for call.failAfter. They never return, so
// their callers do not unlock mu.
//
// # Rules for changes
//
// The race detector treats each lock or atomic value that two goroutines share as an order between them. So each
// use of mu can hide a race in the student's code. A hook may take mu where the course's own code synchronizes
// too, as in an RPC. A hook on a path without such synchronization, such as an assignment, must do nothing if
// raceDetectorOn. Add no further lock.
//
// Package build rewrites the probe like the student's code, so that package turn orders its goroutines,
// channel operations, timers and loops over maps by the seed. If you add or move one of these, or a
// random draw, the same seed gives another run than before.
package probe
