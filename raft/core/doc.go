// Package core implements Raft: the algorithm of Figure 2 of the extended Raft paper
// (Ongaro and Ousterhout, 2014) as a deterministic [raft.Machine].
//
// For a first reading, take election.go, replication.go, follower.go and commit.go, beside
// Figure 2. These four files are the core of Raft. They use a few helpers from the others:
//
//   - n.on(rule) is true, unless someone has switched that rule off.
//   - observeTerm (node.go) adopts a higher term before a message is handled.
//   - n.save requests a write. afterState and afterEntries name the write that a message waits for.
//   - "from" and "to" of type int are positions in n.servers, not IDs.
//   - n.log.base is the last index of the snapshot, and n.log.compactedUpTo is the index before the
//     first entry in memory. Both are 0 without snapshots.
//   - Round numbers the heartbeats of a term. Only reads and snapshots need it.
//   - Other calls lead to optimisations and extensions, such as waitsForBatch in batch.go, or
//     isYielding and replyEarly in stall.go. You can skip them at first.
//
// Each part has one file:
//
//	node.go         the state of a server, and the rules for all servers
//	step.go         the dispatch of events and messages
//	election.go     leader election, §5.2 and §5.4.1
//	prevote.go      pre-votes before an election, dissertation 9.6
//	contact.go      contact between a leader and its followers, dissertation 4.2.3 and 6.2
//	stall.go        slow and hanging disks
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
//	log.go          the log, whose memory clones and messages share
//	progress.go     a leader's view of a follower
//	shared.go       memory that the servers of one process share
//	queue.go        a first-in, first-out queue
//	corrupt.go      wrong progress of a follower, as a fault for experiments
//	rules.go        the rules that can be switched off
//	inspect.go      cloning, encoding and inspecting a server
//
// Each rule that protects a property of Raft can be switched off ([Rules]). The code
// checks each rule in exactly one place: search for the rule's name to find the code that
// depends on it. Without a rule, the server continues like a Raft that lacks this rule,
// and external checkers detect the violated property. This package therefore asserts no
// properties itself.
//
// Beyond Figure 2, a server uses pre-votes, stickiness and check-quorum. A leader starts
// its term with a no-op entry, pipelines appends, and sends entries while its own disk
// writes them. Servers exchange messages instead of RPCs, and the next heartbeat or
// election replaces a lost one. docs/reference/divergences.md lists all differences from the paper.
package core
