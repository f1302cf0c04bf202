// Package judge checks the tape of a student's lab. A tape has the events that package probe has recorded in one run.
// The comment of package mitlab follows one RPC along this way. The judge has three groups of checks.
//
// # Raft
//
// Check reads the events of one Raft group in order (events.go), and stops at the first broken rule:
//
//	votes.go      a server votes once in a term
//	elections.go  a term has one leader, which has a majority and all committed entries
//	logs.go       log matching; acknowledged entries stay; a leader only appends
//	commits.go    a leader commits only entries that are safe
//	applies.go    all servers apply the same commands; in our tests, also in order
//	restarts.go   a server keeps its term, its vote and its entries in a crash
//	sentlogs.go   some of these rules again, from the requests alone, if the log or commitIndex is unreadable
//
// The simulator's checkers (package check) can rely on exact states and explicit saves. A tape has neither, because
// the probe guesses the meaning of the student's fields from their names. So the judge first compares the fields
// with the messages and with applyCh, and erases the doubtful ones (confirm.go, offset.go). It also hides the requests
// that may be pre-votes (prevotes.go). It then reports only contradictions between observed facts, and skips each check
// that needs an unreadable field. In doubt, it does not accuse the student.
//
// The probe finds other failures by itself, such as a deadlock or a lack of progress. Check adds evidence to
// these (progress.go), unless it finds an earlier violation. causes.go and keptterm.go add a likely cause to a
// failure. moment.go dates it, and lockedstate.go keeps a state that is outdated or half updated from passing for the
// present one.
//
// # The key-value service
//
// Verdict.CheckService (service.go) checks that the results of the clerks are linearizable. It works with these types:
//
//	history      all operations and servers of a tape (history.go)
//	operation    one call of a Clerk, with its result (operation.go)
//	try          one RPC of an operation, with the entry that it has got (operation.go)
//	incarnation  a server from one start to its crash, with its applyCh (incarnation.go)
//	access       an operation as the search for an order sees it (linearizable.go)
//	register     the value and the version of one key (linearizable.go)
//	execution    one committed entry of a write, for a replay of the log (replay.go)
//
// Three kinds of numbers order things. A position counts the events of the tape. An index counts the entries of one
// log. An order is an index that can also be compared between the Raft groups of a sharded service.
//
// For example, a clerk appends "[1]", retries after a lost reply, and a Get then returns "[1][1]":
//
//  1. firstWrongOnAnyKey finds no order of the operations that explains the Get (linearizable.go, or versions.go
//     for Puts with versions). This alone decides that the service is wrong.
//  2. diagnose reads the history up to that result, and tries known mistakes (diagnosis.go). explainRepeatedValue
//     sees the value twice, and finds two committed tries of the Append. So the cause is BothEntries.
//  3. The explanation collects the facts on both tries (explanation.go), and failAtResult makes them the failure.
//
// CheckService reads only the events up to a failure of Check. So a wrong result replaces that failure if it comes
// earlier. If a write's wrong result reveals no cause, the report moves on to the next wrong result that does
// (diagnoseLater). For an operation that never returns, waits.go looks for the reason.
//
// # The lock
//
// Since 2025, students build a lock on the key-value server without Raft. If that server is correct,
// CheckService also checks that no two clients hold the lock at once (lock.go).
package judge
