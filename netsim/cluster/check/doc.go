// Package check detects violations of Raft's properties in a run. A [Judge] holds all checkers. The
// simulation tells it what each server and client does: which messages it sends, what it writes to its
// disk, which entries it applies, and which results it returns. The checkers share only types and small
// helpers, such as [raft.Quorum], with the Raft that they check, so a bug in its rules cannot hide itself
// here. Some also read a server's own report: see [Judge.Status].
//
// Each checker has one file, which begins with its rule. A paragraph "Not detected" lists the faults
// that it misses. Start with appendonly.go, matching.go and statemachine.go. Sections and figures are
// those of the extended Raft paper, and "dissertation" is Ongaro's "Consensus: Bridging Theory and
// Practice".
//
//	election.go      Election Safety, Figure 3; votes.go allows one vote in a term
//	appendonly.go    Leader Append-Only, Figure 3
//	matching.go      Log Matching, Figure 3
//	completeness.go  Leader Completeness, Figure 3
//	statemachine.go  State Machine Safety, Figure 3
//	commit.go        the commit index never decreases
//	durable.go       a server acknowledges only what is on its disk; keepcommitted.go keeps it there
//	leadertruth.go   a leader's matchIndex is true
//	contract.go      a node's Saves and answers fit its log
//	snapshots.go     snapshots, section 7
//	members.go       majorities while the membership changes, section 6; onapply.go has etcd's variant
//	transfer.go      leadership transfers
//	exactlyonce.go   each write takes effect once, section 8; sessions.go has the sessions
//	requests.go      a sequence number stands for one operation
//	stores.go        the store of a server equals the model
//	lostwrites.go    an acknowledged write is committed
//	witness.go       linearizability, by the order of the log; linear.go tries all other orders
//	progress.go      the cluster does not stall; the rules are in internal/progress
//
// A rule without state is a plain function, such as checkCommit. A rule that has to remember something is a type with
// all its methods in the rule's file, such as castVotes. Both kinds report to the findings, which they get as f.
//
// The judge only coordinates. Its methods are in judge.go for servers, judge_clients.go for clients, and
// judge_verdict.go for questions. They pass each observation to the rules and to these parts, none of which knows the
// judge:
//
//	record.go          the logs, terms and votes of each server (server.go), the committed log, and the leaders
//	service.go         the operations of the clients (clients.go), a model of the store (model.go), and the
//	                   history (historytable.go)
//	internal/progress  the deadlines; it reads the record and the clients through progressRun
//	findings.go        the violations
//
// No verdict depends on [History] and [KeyHistory], which explain a run to a reader. The latter uses ordering.go,
// proof.go and reduction.go.
//
// The files use these words:
//
//   - A machine is the code under test: a Raft node, the key-value service on top of it, or a client.
//   - A Save ([raft.Save]) is a node's request to write its term, its vote and some entries to its
//     disk. The write takes time, so the judge keeps two logs for each server. The requested log
//     includes all Saves, and stands for the log in the server's memory. The durable log includes only
//     the completed ones, and survives a crash.
//   - An entry counts as committed from its first application, which is the moment at which any server
//     first applies its index. The committed log consists of these entries.
//   - The chain hash of a log at an index is a hash of all entries up to that index. The judge stores
//     these hashes in place of the entries. So one comparison shows whether two logs are equal up to an
//     index, however long they are.
//   - A set of servers is a uint32 with bit 0 for S1, bit 1 for S2, and so on.
//   - The model is the judge's own key-value store, which executes the committed log.
//   - A tick is a step of the judge's counter of invocations, first applications and returns. Unlike
//     the time, it also orders the events of one instant.
//
// Linearizability has two checkers. The first takes the order of the log, in linear time. Porcupine then
// searches for any order, for up to 250 operations from the start of each key, and for histories that the
// first does not accept. Of each key, the first 20,000 operations count. A Get without a log entry may
// return any value that the key had while it was in flight, within the last 256 writes. Otherwise Porcupine
// runs at once, so that a stale read stops time when it returns.
//
// Membership comes from the logs. An elected server needs a majority by the latest configuration that it
// had as a candidate (candidacy.go). An applied entry must be durable on a majority of a configuration
// that its leader had: the one in force at the entry, or a later one. For example, a leader that has appended
// the removal of a server commits earlier entries without it.
//
// The judge sees a message, an answer or an applied entry only when it takes effect, which may be long after
// the step that caused it. So a rule must not derive a fact about that step from the present logs. Store the
// fact when it happens.
package check
