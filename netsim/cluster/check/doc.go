// Package check detects violations of Raft's properties in a run.
//
// A [Judge] bundles all the checkers and produces a [Verdict]. The simulation tells it what each server and client
// does: the messages it sends, the data it saves, the entries it applies and the results it returns. Some checkers also
// read a server's self-reported status; see [Judge.Status]. The checkers share only types and small helpers, such as
// [raft.Quorum], with the Raft under test, so a bug there can't mask itself here.
//
// # Checkers
//
// Each checker has its own file, which opens by stating its rule and usually, under "Not detected", what it misses.
// Start with appendonly.go, matching.go and statemachine.go. Section and figure numbers refer to the extended Raft
// paper, and "dissertation" means Ongaro's "Consensus: Bridging Theory and Practice".
//
//	election.go      Election Safety, Figure 3; votes.go enforces one vote per term
//	appendonly.go    Leader Append-Only, Figure 3
//	matching.go      Log Matching, Figure 3
//	completeness.go  Leader Completeness, Figure 3
//	statemachine.go  State Machine Safety, Figure 3
//	commit.go        the commit index never decreases
//	durable.go       a server acknowledges only what is on its disk; keepcommitted.go checks that it stays there
//	leadertruth.go   a leader never overestimates matchIndex
//	contract.go      a node's Saves and answers are consistent with its log
//	snapshots.go     snapshots, section 7
//	members.go       majorities during membership changes, section 6; onapply.go covers etcd's variant
//	transfer.go      leadership transfers
//	exactlyonce.go   each write takes effect once, section 8; sessions.go covers sessions
//	requests.go      each sequence number identifies one operation
//	stores.go        each server's store matches the model
//	lostwrites.go    an acknowledged write is committed
//	witness.go       linearizability in log order; keysearch.go and linear.go search other orders
//	progress.go      the cluster doesn't stall; the rules are in internal/progress
//
// A stateless checker is a plain function, such as checkCommit, and a stateful one is a type, such as castVotes. Both
// report violations to a findings, conventionally named f.
//
// Linearizability is checked in two stages. The witness first tries the log order, in linear time. If it accepts a key,
// Porcupine cross-checks the first 250 operations. If it rejects one, keysearch.go looks for any valid order of up to
// 20,000 operations. A Get that bypasses the log may return any value that its key held while it was in flight,
// looking back at least 256 writes. Any other result triggers an immediate search, so that a stale read can stop the
// run as soon as it returns. With reads through the log, such a search only adds to the verdict: see wrongresults.go.
//
// Membership is derived from the logs. To be elected, a server needs a majority of the latest configuration that it had
// as a candidate (candidacy.go). An applied entry must be durable on a majority of one of its leader's configurations:
// the one in effect at that entry, or a later one. For example, once a leader has appended a server's removal, it can
// commit earlier entries without that server.
//
// # Structure
//
// Judge itself only coordinates. Its methods are in judge.go (servers), judge_clients.go (clients) and judge_verdict.go
// (queries). They pass each observation to the checkers and to these components, none of which refer back to the Judge:
//
//	record.go          each server's log, term and votes (server.go), the committed log, and the leaders
//	service.go         client operations (clients.go), a model of the store (model.go), and the
//	                   history (historytable.go)
//	internal/progress  the deadlines; it reads the other components through progressRun
//	findings.go        the violations, which a Verdict lists in time order
//	inputs.go          the fields that the checkers need from a machine, and which of them it has left empty
//
// [History] and [KeyHistory] explain a run to the user, and don't affect the verdict. KeyHistory shares
// ordering.go and proof.go with keysearch.go, and shrinks its counterexamples with reduction.go.
//
// The Judge sees a message, answer or applied entry only when it takes effect, which may be long after the step that
// produced it. A checker therefore can't infer anything about that step from the current logs, and must record what it
// needs at the time.
//
// # Terminology
//
//   - A machine is the code under test: a Raft node, the key-value service on top of it, or a client.
//   - A Save ([raft.Save]) is a node's request to persist its term, vote and entries. Writes take time, so the Judge
//     tracks two logs per server. The requested log reflects all Saves, and stands in for the server's in-memory log.
//     The durable log reflects only completed Saves, and survives a crash.
//   - An entry counts as committed from its first application, that is, as soon as any server applies it. These entries
//     make up the committed log.
//   - A log's chain hash at an index covers all entries up to that index. The Judge stores these hashes instead of
//     entries, so it can compare log prefixes in constant time.
//   - A set of servers is a uint32 bitmask, with bit 0 for S1, bit 1 for S2, and so on.
//   - The model is the Judge's reference key-value store, which executes the committed log.
//   - A tick is a logical timestamp that counts invocations, first applications and returns. Unlike virtual time, it
//     also orders simultaneous events.
package check
