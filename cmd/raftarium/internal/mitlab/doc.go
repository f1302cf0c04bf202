// Package mitlab runs a student's unmodified Raft for the MIT 6.5840 labs in virtual time. It implements
// `raftarium lab`, which also tests the services that the labs build on that Raft.
//
// This package has our tests, the search over seeds, and the reports. The packages below it do the rest:
//
//	build   compiles the student's code with the probe into a test program
//	probe   runs inside that program, and records its events in a file, the tape
//	turn    lets the goroutines of that program run in an order that the seed fixes
//	job     has the types that raftarium and the program exchange
//	judge   checks a tape
//
// Here, a search makes runs with a runner, and gets an outcome for each. An examiner reduces and repeats a failed
// one, and describes it as the Failure of a Report.
//
// # The way of one RPC
//
// Suppose that the student's code calls rf.peers[1].Call("Raft.RequestVote", &args, &reply).
//
//  1. Package build compiles the code once, with an overlay, so that the student's files stay unchanged.
//     The overlay has the source of the probe in the place of the course's package labrpc. So this Call is
//     the probe's ClientEnd.Call. The overlay also inserts hooks, for example around Make, from which the
//     probe knows the server of each goroutine.
//  2. For each test and seed, runner.runOnce writes a job.Job to a file, and starts the program as a new process.
//  3. In that process, Call copies the arguments through gob. It recognizes a RequestVote and its term by
//     the names of the method and the fields, and then blocks.
//  4. When all goroutines are blocked, the probe's scheduler reads the sender's Raft struct. It writes a
//     Change event to the tape if that state is new, and then a Send event. From the seed, it decides whether
//     the request is lost, and when it arrives.
//  5. At that virtual time, the scheduler writes a Deliver event, and starts the receiver's handler. The
//     reply returns in the same way: a Change with the receiver's new votedFor, a Send, and a Deliver.
//     Then Call returns.
//  6. When the process has ended, runner.runOnce decodes the tape, and passes the events of each Raft group
//     to judge.Check.
//  7. The judge first tests the probe's guesses: does votedFor name the candidate that has got the vote? Then
//     it checks the events in order. At the Send of the reply, it checks that the server has not voted for
//     another candidate in this term.
//  8. If it has, the search reduces the run to fewer steps and servers. The report shows both votes with their
//     source lines, and the tape becomes a recording for the visualizer.
//
// The RPC of a clerk takes the same way, but the probe does not interpret it as a message of Raft. It records the
// RPC as a try of the clerk's operation, for judge.Verdict.CheckService.
//
// # Modes
//
// The fields of job.Job select the mode of a run. The first choice is the code under test. The second is the
// tester: with Course, a test function of the course drives the run, and otherwise the probe performs the Steps of one
// of our tests.
//
//	code under test              fields of the job       our tests         tests of the course
//	Raft alone                   none                    suite.go          yes
//	key-value service on Raft    Service                 servicesuite.go   yes
//	sharded service              Service, Sharded        none              yes
//	server without Raft          Service, Single         singlesuite.go    yes
//	lock on that server          Service, Single, Lock   singlesuite.go    yes
//
// No other combination of these four fields occurs. The course's tests of any other package, such as rsm, run as
// Raft alone: the probe then checks each Raft, and does not observe clerks.
//
// The probe reads Lock only in our tests, where it makes the background load use the lock.
//
// These further choices combine with each row:
//
//   - Snapshots lets the service make snapshots. It affects only our tests with a Raft.
//   - The flag --race builds the program with the race detector. The probe then does not read the Raft struct
//     or delay goroutines, so the judge makes only the checks that need no field of that struct.
//   - The flag --field tells the probe the meaning of a field, and --warn tells the judge to go past a rule.
//   - The edition of the labs is no field of the job. The build and the probe recognize it from the code.
//
// # A new edition of the labs
//
// These places know names, signatures or limits of the course. Where the last column says "silent", a renaming
// in the course causes no error, and a check, a diagnosis or a slowdown is simply missing.
//
//	what the course defines                       where we know it                      if it changes
//	folders, and the files of the tester          build/tree.go, job/stack.go           error, or wrong lines
//	methods that get hooks                        build/rafthooks.go, wrappers.go       often silent
//	the interface of labrpc                       probe/network.go, clientend.go,       compile error
//	                                              rpcserver.go
//	a process for each server (2026)              build/tester*, build/builder.go,      unknown tester
//	                                              probe/rpcserver.go
//	the Raft's methods, the tester's snapshots    probe/node.go                         often silent
//	the fields of ApplyMsg                        probe/applymsg.go                     no progress, or silent
//	the Persister's methods and its snapshot      probe/testcluster.go, snapshot.go,    often silent
//	                                              expect.go, state.go
//	parameters of StartKVServer and MakeClerk     probe/student.go, workload.go         not judged
//	the results of a Clerk, the values of Err     probe/clerk.go, judge/message.go      wrong verdict
//	the folder of the lock                        probe/kvlock.go                       silent
//	gids, and the RPCs that move shards           probe/groups.go, call.go              silent
//	the names of the churn and speed tests        probe/pace.go                         silent
//	limits of the saved state                     probe/expect.go, workload.go          silent
//
// # Not checked, and not shown
//
//   - If a Raft saves its snapshot in an encoding of its own, the first apply after a restart is not
//     checked.
//   - If one entry holds several operations, or the Clerk sends from a goroutine of its own, a report can
//     lack the tries and the cause.
//   - With the versioned Put, a snapshot that loses the table of duplicates is not noticed. That is usually
//     harmless.
//   - The operations of the tests in rsm are not judged, nor those on a test's second network. In that
//     folder, the lab's own tests of 4A run until the Clerk sends RPCs, and our service tests from then on.
//   - A deadlock is missed if no call waits for it, or if it begins in the last second before a crash.
//   - For the single server, the lab's own tests of memory are skipped. For the sharded service, only the
//     lab's own test checks that clerks make progress.
//   - Nothing warns of a run that depends on addresses, or on the order in which gob or reflect go through
//     a map.
//   - A recording has only the RPCs of the paper and the first 100 clerks, and not the values and sessions
//     of the service.
//   - The service tests of 2026 were tried only with an adapted service of 2025. On Windows, a printed
//     command with a $ in a path works only in PowerShell.
//
// The service tests restore and faults, and a run with --for, set maxraftstate to 1000, and the others set
// it to -1. A handler may wait until another entry takes its index, so while an operation is overdue, our
// tests let a sixth clerk write to another key. In a service, time.Now().UnixNano() differs with each call.
package mitlab
