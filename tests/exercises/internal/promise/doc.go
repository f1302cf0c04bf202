// Package promise gives one server every combination of a few small states and messages, and checks the promises
// that every safe Raft needs. Random runs rarely reach these situations, because each needs one particular late message.
//
// The server under test is S1 of seven. A trial brings a new server into a state, gives it the messages of one
// combination, and then goes on for a few events, because the damage may show only later. There are two tables:
//
//   - requests.go combines states (log, snapshot, role, vote, known leader, restart) with requests.
//   - replies.go lets the server run for election twice, and varies when the replies of the first term arrive.
//
// Two rules protect unusual designs:
//
//   - The server gets only messages that a correct peer could have sent. The type history decides that for
//     requests, and the type peer makes the replies.
//   - The type judge expects no reaction at all. A server may ignore a message, reply late, or acknowledge more than it
//     was asked for. It fails only if it says something untrue, or takes back what it has said.
//
// A new promise needs a row in harm_test.go, which shows how a cluster fails without it.
//
// Read rounds and snapshot chunks differ too much between designs for scripted peers. So three more tables run a small
// cluster of the code under test (network.go), and fail only when the harm itself happens:
//
//   - reads.go gives a replaced leader reads, and late replies of every kind.
//   - changes.go does the same at each stage of a membership change.
//   - transfers.go loses, repeats and mixes the chunks of large snapshots.
package promise

import "raftarium/raft"

// Level says how much of Raft a server has to know. Each level includes the earlier ones.
type Level int

// The levels, in the order of the course.
const (
	Elections Level = iota // exercise 1
	Logs                   // exercise 2
	Disks                  // exercise 3
	Snapshots              // exercise 5
)

// The parts that the servers play. With seven, an entry can be on its leader, on S1 and on the rival without
// having a majority, so a later leader may replace it.
const (
	self  raft.ID = 1
	rival raft.ID = 4 // runs for election with any log, and never wins
	// S2 and S3 take turns as the leader. S5 to S7 have only committed entries, so they can elect anyone who has those.

	clusterSize = 7
	majority    = clusterSize/2 + 1
)

var voters = []raft.ID{5, 6, 7}

func allServers() []raft.ID { return []raft.ID{1, 2, 3, 4, 5, 6, 7} }
