// Package probe runs inside a student's test program, in the place of the course's package labrpc.
// It observes the student's code and writes each observation to a file, the tape, which package
// judge checks after the run. The comment of package mitlab follows one RPC along this way, and
// explains the modes of a run. raftarium itself does not link this package: package build copies
// its source into the test program.
//
// The exported names have three kinds of callers:
//
//   - The course's tester uses the interface of labrpc: network.go, rpcserver.go and call.go.
//   - The student's code uses replacements for parts of the standard library: mutex.go, clock.go,
//     output.go and exit.go.
//   - Package build inserts calls, the hooks, into the student's code: Boot, and those in student.go,
//     hooks.go, clerk.go, try.go, snapshot.go and kvlock.go. Many hooks run before a function and
//     return a second function, which runs after it.
//
// A run is either a test of the course, or one of our own tests. The driver (driver.go) performs
// ours from the steps in the job.
//
// # Virtual time and steps
//
// The run takes place in a bubble of testing/synctest, whose clock advances only when all goroutines
// are blocked. A step is all that the goroutines do from one event, such as the delivery of a message,
// until they are all blocked again. After each step, the scheduler (schedule.go) reads the states of
// the servers, and then starts the next step.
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
//	commands    the commands that the driver has submitted      mu
//	stalls      the random delays of goroutines                 mu
//	pacing      the slowdown of fast clients                    mu
//	mutexes     data for reports on the student's mutexes       its own
//	watchdog    the limits of real time and memory              mu
//
// Atomic fields, channels and sync.Maps need no lock. mu also guards the objects that these variables
// lead to, such as each Network, ClientEnd, Server, incarnation and clerk.
//
// The comment of each function that needs mu ends with "The caller holds mu." Other functions take
// mu themselves if they need it. No goroutine blocks or runs the student's code while it holds mu.
// The order of the locks is mu, then RWMutex.mu, then that of mutexes.
//
// # Rules for changes
//
// Add no synchronization. The race detector treats each lock or atomic value that two goroutines
// share as an order between them, so it would miss races in the student's code.
//
// Package build rewrites the probe like the student's code, so that package turn orders its goroutines,
// channel operations, timers and loops over maps by the seed. If you add or move one of these, or a
// random draw, the same seed gives another run than before.
package probe
