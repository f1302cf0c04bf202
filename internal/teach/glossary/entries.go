package glossary

// entries is in alphabetical order.
var entries = []Entry{
	{
		Word:    "Append",
		Forms:   []string{"Appends"},
		Chapter: "lesson-1",
		Definition: "An Append is a request that adds text to the end of a stored value. " +
			"If the value is \"a\", an Append of \"b\" makes it \"ab\".",
	},
	{
		Word:    "AppendEntries",
		Chapter: "lesson-4",
		Definition: "AppendEntries is the message that the leader uses to copy its log to another server. " +
			"The receiver accepts it only if its own log matches up to the point where the new commands begin.",
	},
	{
		Word:    "apply",
		Forms:   []string{"applies", "applied", "applying"},
		Chapter: "lesson-1",
		Definition: "A server applies a command by carrying it out on its own copy of the data. " +
			"It does so only once the command is final.",
	},
	{
		Word:       "candidate",
		Forms:      []string{"candidates"},
		Chapter:    "lesson-2",
		Definition: "A candidate is a server that wants to become the leader and has asked the other servers for their votes.",
	},
	{
		Word:    "client",
		Forms:   []string{"clients"},
		Chapter: "intro",
		Definition: "A client, such as C1, is a program that uses the service. " +
			"It asks a server to read or change a value, and waits for the reply.",
	},
	{
		Word:       "cluster",
		Forms:      []string{"clusters"},
		Chapter:    "intro",
		Definition: "A cluster is a group of servers that keep copies of the same data and work together as one service.",
	},
	{
		Word:    "commit",
		Forms:   []string{"commits", "committed", "committing", "commitment"},
		Chapter: "lesson-1",
		Definition: "A leader commits a command from its own term, and all commands before it, when it learns that more than half of the servers have stored it. " +
			"A committed command is final: no crash or change of leader can undo it.",
	},
	{
		Word:    "commit index",
		Forms:   []string{"commit indexes", "commit indices", "commitIndex"},
		Chapter: "lesson-7",
		Definition: "A server's commit index is the log position of the last command that it knows is final. " +
			"All commands before it are final too.",
	},
	{
		Word:    "election",
		Forms:   []string{"elections", "elect", "elects", "elected", "vote", "votes", "voted", "votedFor"},
		Chapter: "lesson-2",
		Definition: "In an election, a server asks the others to make it the leader. " +
			"It wins if more than half of all servers vote for it.",
	},
	{
		Word:    "election timeout",
		Forms:   []string{"election timeouts", "election timer", "election timers"},
		Chapter: "lesson-2",
		Definition: "The election timeout is how long a server waits to hear from the leader before it tries to take over. " +
			"Each server picks this time at random.",
	},
	{
		Word:    "entry",
		Forms:   []string{"entries", "index", "indexes"},
		Chapter: "intro",
		Definition: "An entry is one item in a server's log, holding a command such as \"set x to 5\". " +
			"Its position in the log is its index.",
	},
	{
		Word:    "follower",
		Forms:   []string{"followers"},
		Chapter: "lesson-2",
		Definition: "A follower is a server that is neither the leader nor trying to become it. " +
			"It stores the commands that the leader sends, and answers other servers' requests for its vote.",
	},
	{
		Word:    "heartbeat",
		Forms:   []string{"heartbeats"},
		Chapter: "lesson-2",
		Definition: "A heartbeat is a message that the leader sends regularly to say that it is still there. " +
			"When the heartbeats stop, another server tries to take over.",
	},
	{
		Word:    "joint consensus",
		Chapter: "lesson-10",
		Definition: "Joint consensus is the middle step when several servers join or leave at once. " +
			"During this step, each decision needs more than half of the old servers and also more than half of the new ones.",
	},
	{
		Word:    "key-value store",
		Forms:   []string{"key", "keys", "value", "values"},
		Chapter: "intro",
		Definition: "A key-value store is a simple database that stores each piece of text (a value) under a name (its key), such as x. " +
			"Here, every server has its own copy of it.",
	},
	{
		Word:    "leader",
		Forms:   []string{"leaders"},
		Chapter: "intro",
		Definition: "The leader is the server that has been elected to handle requests. " +
			"It decides the order of all commands and copies them to the other servers.",
	},
	{
		Word:    "learner",
		Forms:   []string{"learners"},
		Chapter: "lesson-10",
		Definition: "A learner is a server that receives a copy of the log, but doesn't count towards a majority until it has caught up and become a voter. " +
			"It still grants votes, which count only if the candidate already lists it as a voter.",
	},
	{
		Word:    "linearizable",
		Forms:   []string{"linearizability"},
		Chapter: "lesson-9",
		Definition: "A service is linearizable if its users cannot tell it from a single server that handles one request at a time. " +
			"For example, a read that begins after a write was confirmed sees that write or a later one.",
	},
	{
		Word:    "log",
		Forms:   []string{"logs"},
		Chapter: "intro",
		Definition: "A log is a server's numbered list of commands. " +
			"Servers that carry out the same list in the same order end up with the same data.",
	},
	{
		Word:    "majority",
		Forms:   []string{"majorities", "quorum", "quorums"},
		Chapter: "lesson-1",
		Definition: "A majority, also called a quorum, is more than half of all servers, such as three of five. " +
			"The total includes the servers that are down.",
	},
	{
		Word:    "no-op",
		Forms:   []string{"no-ops", "noop"},
		Chapter: "lesson-6",
		Definition: "A no-op is a command that does nothing. " +
			"A new leader adds one to its log, because it can commit commands from earlier terms only together with one from its own term.",
	},
	{
		Word:    "partition",
		Forms:   []string{"partitions", "partitioned"},
		Chapter: "lesson-3",
		Definition: "A partition is a fault that splits the network into groups. " +
			"Messages still arrive within a group, but not between groups.",
	},
	{
		Word:    "pre-vote",
		Forms:   []string{"pre-votes", "PreVote"},
		Chapter: "lesson-13",
		Definition: "In a pre-vote, a server asks the others whether they would vote for it, before it starts a new term. " +
			"That way, a server that can't win doesn't disturb the leader.",
	},
	{
		Word:    "Raft",
		Chapter: "intro",
		Definition: "Raft is an algorithm that lets several servers agree on one log of commands. " +
			"A service built on it keeps working as long as more than half of its servers are up and can reach each other.",
	},
	{
		Word:    "server",
		Forms:   []string{"servers"},
		Chapter: "intro",
		Definition: "A server is one of the computers that run the service together. " +
			"Each has its own copy of the data, and a name such as S1.",
	},
	{
		Word:    "session table",
		Forms:   []string{"session tables"},
		Chapter: "lesson-8",
		Definition: "The session table is each server's record of the last request that it has carried out for each user of the service. " +
			"It ensures that a request that arrives twice takes effect only once.",
	},
	{
		Word:    "snapshot",
		Forms:   []string{"snapshots"},
		Chapter: "lesson-12",
		Definition: "A snapshot is a saved copy of a server's data. " +
			"It lets the server delete the part of its log that produced that data.",
	},
	{
		Word:    "split vote",
		Forms:   []string{"split votes"},
		Chapter: "lesson-2",
		Definition: "A split vote happens when several servers try to become the leader at once, and none gets more than half of the votes. " +
			"Each then waits for a random time and tries again.",
	},
	{
		Word:    "state machine",
		Forms:   []string{"state machines"},
		Chapter: "intro",
		Definition: "A state machine is a program whose data depends only on the commands that it has carried out, and on their order. " +
			"Here, it is a small database of named values.",
	},
	{
		Word:    "term",
		Forms:   []string{"terms", "currentTerm"},
		Chapter: "lesson-3",
		Definition: "A term is a numbered period with at most one leader. " +
			"A server starts the next term when it tries to become the leader, so a lower term marks a message as out of date.",
	},
}
