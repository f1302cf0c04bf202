// Package judge checks the tape of a student's lab: the events that package probe has recorded in one run.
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
//	applies.go    all servers apply the same commands, in order
//	restarts.go   a server keeps its term, its vote and its entries in a crash
//	sentlogs.go   some of these rules again, from the requests alone, if the log is unreadable
//
// The simulator's checkers (package check) can rely on exact states and explicit saves. A tape has neither,
// because the probe guesses the meaning of the student's fields from their names. So the judge first erases each
// field that the messages do not confirm (confirm.go). It then reports only contradictions between observed facts,
// and skips each check that needs an unreadable field. In doubt, it does not accuse the student.
//
// The probe finds other failures by itself, such as a deadlock or a lack of progress. Check adds evidence to
// these (progress.go), unless it finds an earlier violation. causes.go adds a likely cause to a failure.
//
// # The key-value service
//
// Verdict.CheckService (service.go) collects the operations of the clerks (history.go), and checks that their
// results are linearizable (linearizable.go, versions.go). If a result is wrong, a diagnosis tries known mistakes
// until one explains it (diagnosis.go). For an operation that never returns, waits.go looks for the reason.
//
// # The lock
//
// Since 2025, students build a lock on the key-value server without Raft. If that server is correct,
// CheckService also checks that no two clients hold the lock at once (lock.go).
package judge
