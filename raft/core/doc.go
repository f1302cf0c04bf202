// Package core implements Raft: the algorithm of Figure 2 of the extended Raft paper
// (Ongaro and Ousterhout, 2014) as a deterministic [raft.Machine].
//
// A [Node] does no I/O. Its driver feeds it events and carries out the effects it returns.
//
// Start with election.go, replication.go, follower.go and commit.go, keeping Figure 2 at
// hand. These four files are the core of Raft. To read them, you need to know that:
//
//   - n.on(rule) is true, unless someone has switched that rule off.
//   - observeTerm (node.go) adopts a higher term before a message is handled.
//   - n.save requests a write. afterState and afterEntries name the write that a message waits for.
//   - "from" and "to" of type int are slots (positions in n.servers), not IDs.
//   - n.log.base is the last index of the snapshot, and n.log.compactedUpTo is the index before the
//     first entry in memory. Both are 0 without snapshots.
//   - An "append" is an AppendEntries request.
//   - Round counts a term's heartbeats. Only reads and snapshots need it.
//   - Other calls lead to optimisations and extensions, such as waitsForBatch in batch.go, or
//     isYielding and replyEarly in stall.go. You can skip them at first.
//
// Each topic has its own file:
//
//	node.go         server state, and the rules for all servers
//	step.go         event and message dispatch
//	election.go     leader election, §5.2 and §5.4.1
//	prevote.go      pre-votes before an election, dissertation 9.6
//	contact.go      stickiness and check-quorum, dissertation 4.2.3 and 6.2
//	stall.go        slow and stalled disks
//	transfer.go     leadership transfer, dissertation 3.10
//	replication.go  log replication by the leader, §5.3
//	batch.go        batching and pipelining, dissertation 10.2.2
//	follower.go     the receiver of AppendEntries, §5.3
//	read.go         reads without a log entry, §8 and dissertation 6.4
//	snapshot.go     log compaction, and snapshots for followers that lag far behind, §7
//	commit.go       committing and applying entries, §5.3 and §5.4.2
//	persist.go      persistent state, and the messages that wait for it, Figure 2
//	quorum.go       majorities
//	membership.go   the configuration in force, §6 and dissertation 4.1
//	change.go       membership changes, by one entry or by joint consensus
//	log.go          the in-memory log
//	progress.go     a leader's view of a follower
//	shared.go       memory shared between servers in one process
//	queue.go        a first-in, first-out queue
//	corrupt.go      fault injection for experiments
//	rules.go        the rules that can be switched off
//	inspect.go      cloning, encoding and inspecting a server
//
// Raft's rules can be switched off individually ([Rules]). Each is checked in exactly one
// place, which you can find by searching for its name. The server keeps running without
// the rule so that external checkers can show what breaks. That's why this package never
// asserts Raft's guarantees itself.
//
// Beyond Figure 2, a server uses pre-votes, stickiness and check-quorum. A leader starts
// its term with a no-op entry, pipelines appends, and sends entries while its own disk
// writes them. Servers exchange messages instead of RPCs, and the next heartbeat or
// election replaces a lost one. docs/reference/divergences.md lists all differences from
// the paper.
package core
