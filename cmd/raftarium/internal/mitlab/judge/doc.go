// Package judge checks the tape of a student's lab. A tape holds the events that package probe recorded in one run; see
// package mitlab for a walkthrough. This package checks the Raft, and its subpackage service adds the key-value service
// and the lock to the same [Verdict]. Start reading at [Check].
//
// Check reads one Raft group's events in order, and stops at the first broken rule. A judge passes each event to a
// cluster, which tracks the servers and their messages, and then to the rules. Each rule is a type with its own state
// and its own file, and returns its findings:
//
//	elections         each term has one leader, elected by a majority
//	votes             a server votes once per term
//	outdatedVotes     a vote goes only to a log that is at least as up to date
//	storedEntries     log matching; a leader only appends
//	acknowledgements  a follower keeps the entries that it has acknowledged
//	committedTerms    a server keeps its committed entries
//	commits           a leader commits only safe entries, and a new leader has them all
//	applies           all servers apply the same commands; in our tests, also in order
//	restarts          a server's term and entries survive a crash
//	sentLogs          some of these rules, from requests alone, if the log or commitIndex is unreadable
//
// For example, suppose S3 votes for S1 and then for S2 in term 1. judge.onSend passes the second reply to votes.onVote,
// which finds the first vote and returns a violation. The findings type keeps it as the failure, and judge.checkEvent
// adds its likely causes.
//
// The simulator's checkers (package check) can rely on exact states and explicit saves. A tape has neither, because the
// probe guesses what the student's fields mean from their names. Check therefore starts by cross-checking the fields
// against the messages and applyCh, and erases the doubtful ones (confirm.go, offset.go, logend.go, guessedmatch.go).
// It also hides requests that may be pre-votes (prevotes.go), and finds out what a success reply promises
// (partialreplies.go). After that it reports only contradictions between observed facts, and skips any check that needs
// an unreadable field. The student gets the benefit of the doubt.
//
// The probe detects other failures itself, such as deadlocks and a lack of progress. Check adopts these unless it finds
// an earlier violation. Five types help explain a failure but never cause one:
//
//	delays           a stall or late message that led to it
//	campaigns        the elections that servers started, and their votes
//	staleTerms       a handler that didn't adopt a newer term
//	progress         the first stage at which a cluster is stuck, and its last states
//	reportedFailure  the evidence and position of a failure that the probe found
//
// Six more checks warn about a misstep, a step that Raft forbids but that can be harmless (missteps.go):
//
//	snapshotTerms   a request has the right term for the snapshot's last entry
//	matchIndexes    matchIndex covers only entries that the follower has; a false success reply fails the run
//	leaderCommits   a follower obeys leaderCommit
//	replyTerms      a leader or candidate learns a higher term from replies
//	oldRequests     a request from an older term has no effect
//	refusedLeaders  a server follows the leader of its own or a later term
//
// majorities warns too, about a candidate that doesn't use its votes. That is no misstep, because it only costs time.
//
// To add a rule, declare a constant in verdict.go, list it in Tolerable, and call the rule from judge's handler for the
// event.
//
// # Shared files
//
// verdict.go and causes.go define the result, findings.go and facts.go build its parts, and predicates.go holds common
// tests on states and messages. Package service uses them too. infer.go isn't a check: it works out which reply field
// means success when the name doesn't say.
package judge
