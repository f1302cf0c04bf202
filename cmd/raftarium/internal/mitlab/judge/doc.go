// Package judge checks the tape of a student's lab. A tape has the events that package probe has recorded in one run.
// The comment of package mitlab follows one RPC along this way. The judge has three groups of checks.
//
// # Raft
//
// Check reads the events of one Raft group in order, and stops at the first broken rule. The type judge passes each
// event to cluster, which follows the servers and their messages, and then to the rules. Each rule is a type with its own
// state, in a file of its name, and returns its findings:
//
//	elections         a term has one leader, which has a majority
//	votes             a server votes once in a term
//	storedEntries     log matching; a leader only appends
//	acknowledgements  a follower keeps the entries that it has acknowledged
//	commits           a leader commits only entries that are safe, and a new leader has them all
//	applies           all servers apply the same commands; in our tests, also in order
//	restarts          a server keeps its term and its entries in a crash
//	sentLogs          some of these rules again, from the requests alone, if the log or commitIndex is unreadable
//
// For example, S3 grants S2 a vote in term 1, after it has granted one to S1. judge.onSend passes the reply to
// votes.onVote, which finds the first vote and returns a violation. The type findings keeps that as the failure, and
// judge.checkEvent adds its likely causes.
//
// The simulator's checkers (package check) can rely on exact states and explicit saves. A tape has neither, because
// the probe guesses the meaning of the student's fields from their names. So the judge first compares the fields
// with the messages and with applyCh, and erases the doubtful ones (confirm.go, offset.go). It also hides the requests
// that may be pre-votes (prevotes.go). It then reports only contradictions between observed facts, and skips each check
// that needs an unreadable field. In doubt, it does not accuse the student.
//
// The probe finds other failures by itself, such as a deadlock or a lack of progress. Check takes these over, unless
// it finds an earlier violation. Four types explain a failure, and never decide one:
//
//	delays           a stall or a late message has led to it
//	keptTerms        a handler has not adopted a newer term
//	progress         the last messages and states of a cluster that is stuck
//	reportedFailure  the evidence and the moment of a failure that the probe has found
//
// A new rule needs a constant in verdict.go, an entry in Tolerable, and a call in the method of judge for its event.
//
// # The key-value service
//
// Verdict.CheckService (service.go) checks that the results of the clerks are linearizable. It works with these types:
//
//	history      all operations and servers of a tape (history.go, historyreader.go)
//	operation    one call of a Clerk, with its result (operation.go)
//	try          one RPC of an operation, with the entry that it has got (try.go)
//	incarnation  a server from one start to its crash, with its applyCh (incarnation.go)
//	access       an operation as the search for an order sees it (linearizable.go)
//	register     the value and the version of one key (linearizable.go)
//	execution    one committed entry of a write, for a replay of the log (replay.go)
//	symptom      a wrong result, with the operations and entries of its key (symptom.go)
//	explanation  the evidence, the cause and the layer of a failure (explanation.go)
//	diagnosis    the explanation of a symptom, with its rule and its headline (diagnosis.go)
//
// Three kinds of numbers order things. A position counts the events of the tape. An index counts the entries of one
// log. An order is an index that can also be compared between the Raft groups of a sharded service.
//
// For example, a clerk appends "[1]", retries after a lost reply, and a Get then returns "[1][1]":
//
//  1. firstWrongOnAnyKey finds no order of the operations that explains the Get (linearizable.go, or versions.go
//     for Puts with versions). This alone decides that the service is wrong.
//  2. diagnose reads the history up to that result, and tries the knownMistakes on its symptom. explainRepeatedValue
//     sees the value twice, and finds two committed tries of the Append. So the cause is BothEntries.
//  3. It returns a diagnosis with the facts on both tries, and failAtResult makes them the failure.
//
// CheckService reads only the events up to a failure of Check. So a wrong result replaces that failure if it comes
// earlier. If a write's wrong result reveals no cause, the report moves on to the next wrong result that does
// (diagnoseLater). For an operation that never returns, waits.go looks for the reason.
//
// A new known mistake needs a cause in causes.go, and a function at the right place in knownMistakes.
//
// # The lock
//
// Since 2025, students build a lock on the key-value server without Raft. If that server is correct,
// CheckService also checks that no two clients hold the lock at once (lockhistory.go).
//
// # Shared files
//
// verdict.go has the result, findings.go and facts.go word its parts, and values.go names the tests on states and
// messages. infer.go is not a check: it finds the field of a reply that means success, if its name does not tell.
package judge
