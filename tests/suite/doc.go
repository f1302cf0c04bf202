// Package suite contains tests for a replicated key-value service and the Raft below it. They
// follow the scenarios of the well-known course, in virtual time. There are the twelve tests of the
// service: with one client and several, a reliable and an unreliable network, partitions, crashes,
// and all of them together. The same tests exist with snapshots. The tests of Raft alone range from
// the first election to Figure 8.
//
// A test uses only the contracts. The servers and clients to test are a [cluster.Code]. Each test
// checks them in three ways. The users compare each result with their own operations, as the course
// does. The checkers of the simulation watch every event. At the end, the clients' history must be
// linearizable. For code that declares [cluster.Code.AtLeastOnce], the values and the history count only
// until a repeated write is committed.
//
// The time limits for an operation grow with the longest pause after which a client has retried, up to a
// pause of 10 s. So a client with exponential backoff passes if it keeps trying other servers.
//
// A test is a pure function of the code and the seed. A [Failure] contains the actions of its run
// as a scenario, so that `raftarium run FILE` repeats the same run.
//
// [Named] finds a test by its name in the course. [Test.Run] runs it, and [Test.Judge] runs it for
// a Go test. The tests of Raft alone are also available as functions, such as [InitialElection].
package suite
