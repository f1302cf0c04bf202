package scenarios

// basicQuestions cover the terms in section 5 of the paper and the five properties in Figure 3.
var basicQuestions = []Question{
	{
		Subject: aboutBasics,
		Text:    "What is Raft?",
		Answer: "Raft is a consensus algorithm: several servers agree on one log of commands, " +
			"so that a service keeps working as long as a majority of them are up and can reach each other.",
		Scenario: "lesson-1",
		keywords: "Raft consensus algorithm, protocol, introduction, overview, basics, beginner, problem that it solves",
	},
	{
		Subject: aboutBasics,
		Text:    "What is a replicated state machine?",
		Answer: "It is a deterministic program, such as a key-value store, that runs on several servers. " +
			"Each server applies the same commands in log order, so they all go through the same states.",
		Scenario: "appends",
		keywords: "state machine replication, RSM, SMR, deterministic, service",
	},
	{
		Subject:  aboutBasics,
		Text:     "What does linearizable mean?",
		Answer:   definition("linearizable"),
		Scenario: "lesson-9",
		keywords: "linearizability, linearisable, strong consistency, consistency model, atomic, real-time order, definition",
	},
	{
		Subject: aboutBasics,
		Text:    "What are the roles of a server?",
		Answer: "The leader takes requests and replicates its log, a follower only responds, and a candidate asks for votes. " +
			"A follower that times out becomes a candidate, a candidate with a majority becomes the leader, and a server that sees a later term becomes a follower.",
		Scenario: "election",
		keywords: "server states, follower candidate leader, transition, Figure 4",
	},
	{
		Subject:  aboutBasics,
		Text:     "What is a term?",
		Answer:   definition("term"),
		Scenario: "term-and-vote",
		keywords: "logical clock, duration, Figure 5",
	},
	{
		Subject: aboutElections,
		Text:    "What does a server do with a message from another term?",
		Answer: "It rejects a request from an earlier term, and ignores a reply to a request that it sent in an earlier term. " +
			"If the message has a later term, the server adopts that term and becomes a follower.",
		Scenario: "broken-link",
		keywords: "stale term, old term, higher term, stale reply, outdated RPC",
	},
	{
		Subject: aboutMajorities,
		Text:    "What is a majority, and why is it enough?",
		Answer: "A majority is more than half of all voting servers, whether they are up or down. " +
			"Any two majorities share a server, so two candidates cannot win the same term, and each committed entry is stored by at least one of a winner's voters.",
		Scenario: "lesson-1",
		keywords: "quorum, overlap, intersect, wait for all servers, unanimous",
	},
	{
		Subject:  aboutMajorities,
		Text:     "Can a cluster have only one server?",
		Answer:   "Yes, a single server is its own majority, so it elects itself and commits alone, but the service stops when it fails.",
		keywords: "single node, minimum cluster size, smallest",
	},
	{
		Subject: aboutElections,
		Text:    "How is a leader elected?",
		Answer: "A follower whose election timer runs out raises its term, votes for itself, and sends RequestVote to the others. " +
			"It wins with votes from a majority, and gives up if it hears from a leader of the same or a later term.",
		Scenario: "lesson-2",
		keywords: "leader election, candidate, start an election, first leader",
	},
	{
		Subject:  aboutElections,
		Text:     "What is a split vote?",
		Answer:   definition("split vote"),
		Scenario: "split-vote",
		keywords: "tie, no winner, two candidates, equal votes",
	},
	{
		Subject: aboutElections,
		Text:    "How does a leader answer a RequestVote?",
		Answer: "It refuses a request from its own term or an earlier one, and steps down and votes like any follower if the term is later. " +
			"With an extension called leader stickiness, it ignores the request instead.",
		Scenario: "disruptive",
		keywords: "current leader receives a vote request",
	},
	{
		Subject: aboutReplication,
		Text:    "What is a heartbeat?",
		Answer: "A heartbeat is an AppendEntries without entries, which the leader sends regularly so that no follower starts an election. " +
			"It still carries the term and the commit index, and the follower still checks prevLogIndex and prevLogTerm.",
		Scenario: "election",
		keywords: "empty AppendEntries, keepalive, ping, idle",
	},
	{
		Subject: aboutElections,
		Text:    "When does a server restart its election timer?",
		Answer: "It does so when it gets an AppendEntries or a snapshot from the leader of its current term, grants a vote, or starts an election. " +
			"A RequestVote that it refuses does not restart the timer, and neither does a message from an earlier term.",
		Scenario: "election",
		keywords: "reset the election timeout, follower's timer",
	},
	{
		Subject: aboutReplication,
		Text:    "What is the log, and what does an entry contain?",
		Answer: "The log is a server's numbered list of commands for the state machine. " +
			"Each entry has a command, its index in this list, and the term in which a leader created it.",
		Scenario: "lesson-1",
		keywords: "log entry, log index, replicated log, Figure 6",
	},
	{
		Subject: aboutReplication,
		Text:    "When is an entry committed, and when does the client get its reply?",
		Answer: "A leader commits an entry from its own term when it learns that a majority has stored it, and this also commits all entries before it. " +
			"The leader then applies it and replies to the client.",
		Scenario: "lesson-1",
		keywords: "commit rule, definition, log replication, steps of a write, acknowledge",
	},
	{
		Subject: aboutReplication,
		Text:    "How does a follower learn that an entry is committed?",
		Answer: "Every AppendEntries, even a heartbeat, carries the leader's commit index. " +
			"The follower raises its own commit index to that value, but not beyond the last entry that this request has shown to match.",
		Scenario: "appends",
		keywords: "leaderCommit, commitIndex, commit message, notify",
	},
	{
		Subject: aboutCrashes,
		Text:    "How does a follower that was down or slow catch up?",
		Answer: "The leader goes back in the log until the follower accepts an AppendEntries, and sends all entries from there. " +
			"If it has already discarded those entries, it sends a snapshot first.",
		Scenario: "figure-7",
		keywords: "follower crashes, missing entries, lagging, repair the log",
	},
	{
		Subject: aboutCrashes,
		Text:    "What happens when a crashed server restarts?",
		Answer: "It reads its term, its vote and its log from its disk, and starts as a follower. " +
			"The leader then sends it the entries it missed.",
		Scenario: "lesson-7",
		keywords: "crash recovery",
	},
	{
		Subject: aboutCrashes,
		Text:    "Does the log grow forever?",
		Answer: "No. Each server saves its state machine as a snapshot from time to time, " +
			"and deletes the entries that the snapshot covers.",
		Scenario: "lesson-12",
		keywords: "log compaction, size of the log, disk space",
	},
	{
		Subject: aboutBasics,
		Text:    "Must the clocks of the servers be synchronized?",
		Answer: "No: terms and indexes order the events, so a wrong clock can only cause or delay elections. " +
			"Only reads under a lease need clocks that run at about the same rate.",
		Scenario: "lease-broken",
		keywords: "timestamps, timing assumption",
	},
	{
		Subject: aboutCrashes,
		Text:    "What if the leader commits an entry and crashes before the others know?",
		Answer: "The entry can't be lost, because a majority stores it and only a server that has it can win an election. " +
			"The new leader commits it again, together with the first entry from its own term.",
		Scenario: "lesson-7",
		keywords: "followers have not learned the commit index",
	},
	{
		Subject: aboutSafety,
		Text:    "What is Election Safety?",
		Answer: "At most one leader is elected in a term. " +
			"This holds because a leader needs votes from a majority, and each server votes only once in a term, even across a crash.",
		Scenario: "lesson-2",
		keywords: "Figure 3, safety property, guarantee, invariant, two leaders in the same term",
	},
	{
		Subject: aboutSafety,
		Text:    "What is Leader Append-Only?",
		Answer: "A leader never overwrites or deletes entries in its own log, apart from replacing applied ones with a snapshot. " +
			"It can lose uncommitted entries only after it has become a follower.",
		Scenario: "two-leaders",
		keywords: "Figure 3, safety property, guarantee, invariant",
	},
	{
		Subject: aboutSafety,
		Text:    "What is Log Matching, and why is it enough to compare one entry?",
		Answer: "If two logs have an entry with the same index and term, they are identical up to that entry. " +
			"This holds because a leader creates only one entry for each index, and a follower appends entries only if the entry before them matches the leader's.",
		Scenario: "lesson-11",
		keywords: "Figure 3, safety property, guarantee, invariant, consistency check, induction, same prefix",
	},
	{
		Subject: aboutSafety,
		Text:    "What is Leader Completeness?",
		Answer: "An entry that is committed in a term is in the log of every leader of a later term. " +
			"This holds because each winner needs a vote from the majority that stored the entry, and a voter refuses a candidate whose log is less up to date than its own.",
		Scenario: "lesson-5",
		keywords: "Figure 3, safety property, guarantee, invariant, new leader has all committed entries",
	},
	{
		Subject: aboutSafety,
		Text:    "What is State Machine Safety?",
		Answer: "If a server has applied an entry at an index, no server ever applies a different entry at that index. " +
			"This holds because servers apply only committed entries, and every later leader has those.",
		Scenario: "partition",
		keywords: "Figure 3, safety property, guarantee, invariant",
	},
}
