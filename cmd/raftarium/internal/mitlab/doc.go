// Package mitlab runs a student's unmodified Raft for the MIT 6.5840 labs in virtual time. It implements `raftarium
// lab`, which also tests the services that the labs build on that Raft.
//
// This package contains our tests, the search over seeds, and the reports. Its subpackages do the rest:
//
//	build   compiles the student's code and the probe into a test program
//	probe   runs inside that program and records its events in a file, the tape
//	turn    schedules that program's goroutines in an order fixed by the seed
//	job     defines the types that raftarium and the program exchange
//	judge   checks a tape; judge/service has the checks of the service and the lock
//
// Start reading at [Run]. A search uses a runner to execute each test with each seed, and gets an outcome per run. An
// examiner reduces and replays a failed run, and turns it into a [Failure] in the [Report]. Some tests are followed by
// extra runs (extraruns.go), which count as part of them.
//
// "Our tests" are lists of steps defined here. "Course tests" are the Go tests that come with the labs, and the
// "tester" is their framework. A "clerk" is the labs' key-value client, and the "single server" is their key-value
// server without Raft. "The checkers" means packages judge and judge/service.
//
// # Following one RPC
//
// Suppose the student's code calls rf.peers[1].Call("Raft.RequestVote", &args, &reply).
//
//  1. Package build compiles the code once, using an overlay so that the student's files stay unchanged. The overlay
//     replaces the course's labrpc with the probe, so this Call is the probe's ClientEnd.Call. It also inserts hooks,
//     for example around Make, that tell the probe which server each goroutine belongs to.
//  2. For each test and seed, runner.runOnce writes a job.Job to a file and starts the program as a new process.
//  3. In that process, Call copies the arguments through gob. It recognizes a RequestVote and its term from the method
//     and field names, and then blocks.
//  4. Once all goroutines are blocked, the probe's scheduler reads the sender's Raft struct. It writes a Change event
//     to the tape if the state has changed, and then a Send event. The seed determines whether the request is lost and
//     when it arrives.
//  5. At that virtual time, the scheduler writes a Deliver event and starts the receiver's handler. The reply travels
//     back the same way: a Change with the receiver's new votedFor, a Send, and a Deliver. Then Call returns.
//  6. After the process exits, runner.runOnce decodes the tape and passes each Raft group's events to judge.Check.
//  7. Check first validates the probe's guesses: does votedFor name the candidate that got the vote? Then it goes
//     through the events in order. At the reply's Send, it checks that the server hasn't voted for another candidate in
//     this term.
//  8. If it has, the search reduces the run to fewer steps and servers. The report shows both votes with their source
//     lines, and the tape becomes a recording for the visualizer.
//
// A clerk's RPC takes the same path, but the probe doesn't interpret it as a Raft message. It records the RPC as an
// attempt at the clerk's operation, for service.Check.
//
// # Modes
//
// The fields of job.Job select the code under test and what drives it. If Course is set, a course test drives the run.
// Otherwise the probe performs the Steps of one of our tests.
//
//	code under test              job fields              our tests         course tests
//	Raft alone                   none                    suite.go          yes
//	key-value service on Raft    Service                 servicesuite.go   yes
//	sharded service              Service, Sharded        none              yes
//	server without Raft          Service, Single         singlesuite.go    yes
//	lock on that server          Service, Single, Lock   singlesuite.go    yes
//
// No other combination of these four fields occurs. Course tests in any other package, such as rsm, run as Raft alone:
// the probe checks each Raft but doesn't observe clerks. Lock matters only in our tests, where it makes the background
// load use the lock.
//
// These options can be combined with any row:
//
//   - Snapshots makes the service take snapshots. It affects only those of our tests that use Raft.
//   - --race builds the program with the race detector. The probe then neither reads the Raft struct nor delays
//     goroutines, so checks that need the struct's fields are skipped.
//   - --field tells the probe what a field means, and --warn downgrades a rule's findings to warnings.
//
// The job doesn't specify the edition of the labs. The build and the probe detect it from the code.
//
// # Supporting a new edition of the labs
//
// The following files depend on the course's names, signatures or limits. "Silent" means that a rename in the course
// causes no error: a check, diagnosis or slowdown just stops happening.
//
//	what the course defines                       files that depend on it               if it changes
//	folders and tester files                      build/tree.go, job/stack.go           error, or wrong lines
//	methods that get hooks                        build/rafthooks.go, wrappers.go       often silent
//	labrpc's API                                  probe/network.go, clientend.go,       compile error
//	                                              rpcserver.go
//	one process per server (2026)                 build/tester*, build/builder.go,      unknown tester
//	                                              probe/rpcserver.go
//	the Raft's methods, the tester's snapshots    probe/node.go                         often silent
//	ApplyMsg's fields                             probe/applymsg.go                     no progress, or silent
//	the Persister's methods and its snapshot      probe/testcluster.go, snapshot.go,    often silent
//	                                              expect.go, state.go
//	StartKVServer and MakeClerk parameters        probe/student.go, workload.go         not judged
//	Clerk results and Err values                  probe/clerk.go,                       wrong verdict
//	                                              judge/service/message.go
//	the lock's folder                             probe/kvlock.go                       silent
//	gids, and the RPCs that move shards           probe/groups.go, call.go              silent
//	the names of the churn and speed tests        probe/pace.go                         silent
//	size limits on saved state                    probe/expect.go, workload.go          silent
//
// # Limitations
//
//   - If a Raft saves its snapshot in its own encoding, the first apply after a restart isn't checked.
//   - If an entry holds several operations, or the Clerk sends from a separate goroutine, a report may lack the
//     attempts and the cause.
//   - With the versioned Put, a snapshot that loses the duplicate table goes unnoticed. That is usually harmless.
//   - Operations aren't checked in the rsm tests or on a test's second network. In the rsm folder, we run the course's
//     4A tests until the Clerk sends RPCs, and our service tests from then on.
//   - A deadlock is missed if it blocks no call, or if it begins in the last second before a crash.
//   - The course's memory tests for the single server are skipped. For the sharded service, only the course test checks
//     that clerks make progress.
//   - There's no warning if a run depends on addresses, or on the order in which gob or reflect iterate over a map.
//   - A recording contains only the paper's RPCs and the first 100 clerks, and omits the service's values and sessions.
//   - The 2026 service tests have only been tried with an adapted 2025 service.
//   - On Windows, a printed command with a $ in a path works only in PowerShell.
//
// # Service test settings
//
// maxraftstate is 1000 in the restore and faults tests and with --for, and -1 otherwise. A handler may wait until
// another entry takes its index, so while an operation is overdue, our tests have a sixth clerk write to another key.
// In a service, time.Now().UnixNano() returns a different value on each call.
package mitlab
