package scenarios

import "slices"

// Question is a question about Raft that learners often ask.
type Question struct {
	// Subject is the heading above the question in the manual.
	Subject string
	Text    string
	Answer  string
	// Scenario names the scenario that demonstrates the answer, or is "" if there is none.
	Scenario string

	keywords string // search terms specific to this question; general ones go in glossary.Synonyms
}

// Keywords returns the question's comma-separated search keywords.
func (q Question) Keywords() string { return q.keywords }

// Values for Question.Subject.
const (
	aboutBasics      = "Basics"
	aboutElections   = "Elections and terms"
	aboutMajorities  = "Majorities and cluster size"
	aboutReplication = "Logs and commitment"
	aboutCrashes     = "Crashes, disks and snapshots"
	aboutSafety      = "The five safety properties"
	aboutPartitions  = "Partitions"
	aboutClients     = "Clients and reads"
	aboutMembership  = "Membership changes"
)

// Questions returns all the questions, basic ones first. The caller owns the slice.
func Questions() []Question { return slices.Clone(questions) }

var questions = slices.Concat(basicQuestions, advancedQuestions)

// advancedQuestions assume that the reader knows the basic terms. Those without a scenario come last.
var advancedQuestions = []Question{
	{
		Subject: aboutMajorities,
		Text:    "What happens while a majority is down?",
		Answer: "The cluster cannot elect a leader or commit new entries until a majority is back, " +
			"but it loses no committed entry if the disks survive.",
		Scenario: "lesson-1",
		keywords: "quorum loss, lose the quorum, unavailable, most servers crash, two of three fail, three of five, only one left, minority, progress",
	},
	{
		Subject: aboutElections,
		Text:    "What happens when the leader crashes?",
		Answer: "Its heartbeats stop, so a follower times out and starts an election, " +
			"and a connected majority elects a new leader whose log has every committed entry.",
		Scenario: "election",
		keywords: "leader dies, fails, goes down, failover, who takes over, detect the failure",
	},
	{
		Subject:  aboutMajorities,
		Text:     "Why do clusters have an odd number of servers?",
		Answer:   "An even number is safe too, but the extra server doesn't help: four servers need three for a majority, so they tolerate one failure, just as three do.",
		Scenario: "four-servers",
		keywords: "even, cluster size, how many servers, 2f+1, three or five, two, four, six, seven, recommended, fault tolerance",
	},
	{
		Subject: aboutElections,
		Text:    "Why are timeouts random, and what if they are too short?",
		Answer: "Random timeouts make repeated split votes unlikely. A timeout that isn't much longer than a round trip " +
			"causes elections that are unnecessary or that fail.",
		Scenario: "lesson-2",
		keywords: "election timeout, same fixed timeout, candidates at the same time, tie, choose the value, range, 150 300 ms, heartbeat interval, latency",
	},
	{
		Subject: aboutElections,
		Text:    "Which server can win an election?",
		Answer: "A candidate can win if its log is at least as up to date as the logs of a majority: " +
			"the term of the last entry counts first, and then the length.",
		Scenario: "lesson-5",
		keywords: "become leader, eligible, longest log, stale log, missing committed entries, grant or refuse a vote, compare, lastLogIndex",
	},
	{
		Subject: aboutElections,
		Text:    "When do the term and votedFor change?",
		Answer: "A candidate raises its term and votes for itself, and a server that sees a later term adopts it and clears votedFor. " +
			"Granting a vote sets votedFor, which then stays fixed for that term.",
		Scenario: "term-and-vote",
		keywords: "currentTerm, term number, increment, update, reset the vote, null, higher term, vote again",
	},
	{
		Subject:  aboutPartitions,
		Text:     "Can a partition lead to two leaders?",
		Answer:   "Yes, but only in different terms. The old leader cannot commit new entries, because a majority has moved to a later term.",
		Scenario: "lesson-3",
		keywords: "split brain, both sides, at the same time, minority, believes that it leads, heals",
	},
	{
		Subject:  aboutPartitions,
		Text:     "The term of an isolated server grows. What happens when it returns?",
		Answer:   "Its later term makes the leader step down and causes a needless election, unless pre-vote has kept the term from growing.",
		Scenario: "lesson-13",
		keywords: "partitioned follower rejoins, higher term, keeps timing out, increments forever, disrupts, candidate",
	},
	{
		Subject: aboutPartitions,
		Text:    "What if only the link between the leader and one follower fails?",
		Answer: "The leader can still commit with the others, but the follower times out, and its later term makes the leader step down, " +
			"unless pre-vote and leader stickiness prevent this.",
		Scenario: "broken-link",
		keywords: "partial partition, cannot reach the leader, reaches the others, single connection, leadership flaps",
	},
	{
		Subject: aboutReplication,
		Text:    "What are prevLogIndex, nextIndex and matchIndex?",
		Answer: "prevLogIndex is the index just before the entries in an AppendEntries. For each follower, nextIndex is " +
			"the next entry that the leader will send, and matchIndex is the last entry known to match.",
		Scenario: "lesson-11",
		keywords: "prevLogTerm, previous index, consistency check, leader tracks the progress of each follower, fields, arrays, decrement",
	},
	{
		Subject: aboutReplication,
		Text:    "What is the difference between committed and applied?",
		Answer: "A committed entry is final in the cluster's log. Each server applies it to its own state machine later, " +
			"in log order.",
		Scenario: "lesson-11",
		keywords: "commitIndex, lastApplied, execute",
	},
	{
		Subject: aboutReplication,
		Text:    "When does a follower delete entries, and what do late messages do?",
		Answer: "Apart from snapshots, a follower deletes an entry (and all after it) only if the leader sends one with the same index but a different term. " +
			"A late message with matching entries deletes nothing.",
		Scenario: "lesson-4",
		keywords: "truncate the log, conflict, overwrite uncommitted entries, extra entries, old AppendEntries, delayed, out of order, duplicate RPC",
	},
	{
		Subject: aboutReplication,
		Text:    "Why can a leader not commit an old entry by counting its copies, and what is the no-op for?",
		Answer: "A server whose log ends in a later term can still win and overwrite that entry, so a leader commits it only together with " +
			"an entry from its own term, such as the no-op.",
		Scenario: "lesson-6",
		keywords: "Figure 8, previous term, current term, replicated on a majority, new leader appends an empty entry, section 5.4.2",
	},
	{
		Subject: aboutCrashes,
		Text:    "Which state is saved, and when?",
		Answer: "A server saves currentTerm, votedFor and its log on stable storage before it sends any message that depends on them, " +
			"such as a RequestVote, a vote or an acknowledgement of entries.",
		Scenario: "lesson-7",
		keywords: "persistent, volatile, write to disk, fsync, survive a crash, variables",
	},
	{
		Subject: aboutCrashes,
		Text:    "Why is commitIndex not saved, and does a restart apply entries twice?",
		Answer: "A leader recovers the commit index when it next commits an entry, and tells the others. A restarted server applies its log to a state machine that starts empty " +
			"or from a snapshot, so each entry counts once.",
		Scenario: "lesson-7",
		keywords: "volatile, lastApplied, replay the log, reapply, reset to zero, rebuild, after a crash",
	},
	{
		Subject: aboutCrashes,
		Text:    "What does a snapshot contain?",
		Answer: "It contains the state machine with its session table, the index and term of the last entry that it covers, " +
			"and the membership at that index.",
		Scenario: "lesson-12",
		keywords: "log compaction, metadata, lastIncludedIndex, lastIncludedTerm",
	},
	{
		Subject: aboutClients,
		Text:    "What happens if a client asks a follower, and how does it find the leader?",
		Answer: "The follower refuses and names the leader that it last heard from. " +
			"A client that gets no hint or no reply tries another server.",
		Scenario: "find-leader",
		keywords: "redirect, forward, send a request or write to the wrong server, not the leader, know which server is the leader, address",
	},
	{
		Subject: aboutClients,
		Text:    "Is a retried request applied twice?",
		Answer: "Raft can commit it twice, so the service records each client's sequence number and result, " +
			"and answers the duplicate without executing it again.",
		Scenario: "lesson-8",
		keywords: "exactly once, idempotent, duplicates, deduplication, client resends a command, lost reply, serial number, request ID",
	},
	{
		Subject:  aboutClients,
		Text:     "My write timed out. Can it still take effect?",
		Answer:   "Yes. Its entry may already be committed, may commit later, or may be overwritten, and a timeout doesn't tell you which.",
		Scenario: "late-write",
		keywords: "client gave up, no reply from the leader, error, failed request succeeds anyway, unknown outcome, command lost, put returned a timeout, value is there",
	},
	{
		Subject: aboutClients,
		Text:    "May the leader answer a read from its own state?",
		Answer: "Only if it has committed an entry from its own term and applied all committed entries. " +
			"It must also hold a lease, or have a majority confirm its leadership by answering heartbeats sent after the read arrived.",
		Scenario: "lesson-9",
		keywords: "local read, read-only query, without the log, bypass, directly, ReadIndex, stale, linearizable, heartbeat round",
	},
	{
		Subject: aboutClients,
		Text:    "May a client read from a follower?",
		Answer: "The value may be stale, unless the follower first gets a read index from the leader " +
			"and applies its log up to that index.",
		Scenario: "follower-read",
		keywords: "followers serve reads, read replica, scale reads, spread the load, any server, consistent",
	},
	{
		Subject: aboutClients,
		Text:    "Why do leases depend on clocks?",
		Answer: "A leader with a lease answers reads without asking the others, during the time in which no other leader can be elected. " +
			"If its clock is slow, it trusts the lease for too long, so its reads can be stale.",
		Scenario: "lease-broken",
		keywords: "lease read, clock drift, pause, expire",
	},
	{
		Subject: aboutMembership,
		Text:    "Why is joint consensus necessary?",
		Answer: "Servers adopt a new configuration at different times, so a direct change of several members " +
			"could let an old and a new majority decide independently.",
		Scenario: "lesson-10",
		keywords: "membership change, add or remove several servers at once, switch directly, two phases, Cold Cnew, disjoint majorities",
	},
	{
		Subject: aboutMembership,
		Text:    "What happens to a leader that is not in the new configuration?",
		Answer: "It leads until that configuration is committed, without counting itself towards the new majority, " +
			"and then steps down.",
		Scenario: "remove-leader",
		keywords: "leader removes itself, removed leader, membership change",
	},
	{
		Subject: aboutPartitions,
		Text:    "Does Raft stay available during a partition?",
		Answer: "Only a side with a majority does: Raft prefers consistency to availability, " +
			"so the clients on any other side wait.",
		Scenario: "partition",
		keywords: "CAP theorem, CP, AP, availability, minority side",
	},
	{
		Subject: aboutMajorities,
		Text:    "Does the majority shrink when servers fail?",
		Answer: "No, a cluster of five always needs three, because a server cannot tell a crash from a partition. " +
			"Only a membership change alters that number, and it needs a majority itself.",
		Scenario: "lesson-1",
		keywords: "remaining, alive",
	},
	{
		Subject: aboutElections,
		Text:    "Can I choose the leader?",
		Answer: "Yes, with an extension called leadership transfer: the leader brings your server up to date and tells it to start an election at once. " +
			"It still needs a majority, and a later election can replace it.",
		Scenario: "rolling-restart",
		keywords: "preferred, priority, force",
	},
	{
		Subject: aboutMajorities,
		Text:    "How many servers make sense?",
		Answer: "Usually three, which tolerate one failure, or five, which tolerate two. " +
			"More servers do not make writes faster, because the leader sends every entry to each of them.",
		Scenario: "four-servers",
		keywords: "production",
	},
	{
		Subject: aboutCrashes,
		Text:    "What if applying an entry fails on one server?",
		Answer: "Raft assumes a deterministic state machine, so an error caused by the command and the state is simply the command's result on every server. " +
			"After a local failure, such as a full disk, the server must retry or stop, because skipping a committed entry would make its state differ.",
		keywords: "state machine returns an error, apply throws, cannot execute a committed command, invalid command, roll back, nondeterministic, diverge",
	},
	{
		Subject: aboutBasics,
		Text:    "Does Raft tolerate Byzantine faults?",
		Answer: "No, Raft assumes that servers follow the protocol and fail only by stopping, so one server that lies can break its safety. " +
			"Protocols such as PBFT tolerate f such servers, and need 3f+1 servers to do so.",
		keywords: "malicious, trust, security, fake messages, arbitrary behaviour, blockchain",
	},
	{
		Subject: aboutBasics,
		Text:    "How does Raft differ from Paxos?",
		Answer: "Raft and Multi-Paxos both let a leader replicate a log to a majority, and they tolerate the same failures. " +
			"Raft elects only a server that has all committed entries and allows no holes in a log, " +
			"while Paxos lets any server lead, and then has it learn the missing entries from a majority.",
		keywords: "other consensus algorithms, easier to understand",
	},
}
