// Package judge checks the tape of a student's lab. A tape holds the events that package probe recorded in one run; see
// package mitlab for a walkthrough. There are three groups of checks: Raft, the key-value service and the lock. Start
// reading at [Check].
//
// # Raft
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
// # The key-value service
//
// [Verdict.CheckService] checks that the clerks' results are linearizable. It uses these types:
//
//	history      all of a tape's operations and servers (history.go, historyreader.go)
//	operation    one call to a Clerk, with its result (operation.go)
//	attempt      one RPC for an operation, with its log entry (attempt.go)
//	incarnation  a server from start to crash, with its applyCh (incarnation.go)
//	access       an operation as the linearizability search sees it (linearizable.go)
//	register     one key's value and version (linearizable.go)
//	execution    one committed entry of a write, for replaying the log (replay.go)
//	symptom      a wrong result, with its key's operations and entries (symptom.go)
//	explanation  a failure's evidence, cause and layer (explanation.go)
//	diagnosis    a symptom's explanation, plus its rule and headline (diagnosis.go)
//
// There are three kinds of sequence number. A position numbers the events on the tape. An index numbers the entries in
// one log. An order is like an index, but is comparable across the Raft groups of a sharded service.
//
// For example, a clerk appends "[1]" and retries after a lost reply, and a Get then returns "[1][1]":
//
//  1. firstWrongOnAnyKey finds no linearization that explains the Get (linearizable.go, or versions.go for versioned
//     Puts). This alone establishes that the service is wrong.
//  2. diagnose takes the history up to that result and tries the knownMistakes on it. explainRepeatedValue sees the
//     value twice and finds two committed attempts at the Append, so the cause is BothEntries.
//  3. It returns a diagnosis with facts about both attempts, which failAtResult turns into the failure.
//
// CheckService reads only the events up to any failure that Check found, so an earlier wrong result replaces that
// failure. If a write's wrong result reveals no cause, the report uses the next wrong result instead, if that reveals
// one (diagnoseLater). waits.go explains operations that never return.
//
// To add a known mistake, declare a cause in causes.go and insert a function at the right place in knownMistakes.
//
// # The lock
//
// From 2025 on, students build a lock on the single server, the key-value server without Raft. If that server is
// correct, CheckService also checks that no two clients hold the lock at once (lockhistory.go).
//
// # Shared files
//
// verdict.go defines the result, findings.go and facts.go build its parts, and predicates.go holds common tests on
// states and messages. infer.go isn't a check: it works out which reply field means success when the name doesn't say.
package judge
