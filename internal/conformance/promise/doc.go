// Package promise checks the promises that every safe Raft must keep, by giving one server every combination of a few
// small states and messages. Random runs rarely reach these situations, because each depends on one particular late
// message.
//
// The server under test is S1 in a cluster of seven. A [trial] drives a fresh server into some state, delivers one
// combination's messages, and continues for a few events in case the harm shows up later. Start with the two tables of
// combinations:
//
//   - requests.go combines states (log, snapshot, role, vote, known leader, restart) with requests.
//   - replies.go makes the server run for election twice, and varies when the first term's replies arrive.
//
// Two rules keep the tests fair to unusual designs:
//
//   - The server only receives messages that a correct peer could have sent. A [history] vets the requests, and a
//     [peer] generates the replies.
//   - The [checker] never demands a response. A server may ignore a message, reply late, or acknowledge more than it
//     was asked to. It fails only if it says something untrue or goes back on its word.
//
// The peers follow the messages' comments in package raft, so a design that gives a message another meaning can fail.
//
// A [Table] runs either up to its first failure, for grading, or to its end, to find the failure with the fewest events.
//
// The promises are listed in promises.go. A new promise needs a row in harm_test.go showing how a cluster fails without
// it.
//
// Read rounds and snapshot chunks vary too much between designs to use scripted peers, so three more tables run a small
// cluster of the code under test (network.go), and fail only on actual harm:
//
//   - reads.go sends a deposed leader reads and every kind of late reply.
//   - changes.go does the same at each stage of a membership change.
//   - transfers.go drops, duplicates and mixes up the chunks of large snapshots.
//
// terms.go uses such a cluster for three rules of Figure 2 that deserve only a warning, and format.go uses one to learn
// the bytes of a design's snapshots.
package promise

import "raftarium/raft"

// Level says how much of Raft a server must implement. Each level includes the earlier ones.
type Level int

// The levels, in course order.
const (
	Elections Level = iota // exercise 1
	Logs                   // exercise 2
	Disks                  // exercise 3
	Snapshots              // exercise 5
)

// The servers' roles. With seven servers, an entry can be on its leader, S1 and the rival and still lack a majority, so
// a later leader may overwrite it.
const (
	self  raft.ID = 1
	rival raft.ID = 4 // runs for election with any log, and never wins
	// S2 and S3 take turns as leader. S5 to S7, the voters, hold only committed entries, so they can elect any server
	// that has them.

	clusterSize = 7
	majority    = clusterSize/2 + 1
)

var voters = []raft.ID{5, 6, 7}

func allServers() []raft.ID { return []raft.ID{1, 2, 3, 4, 5, 6, 7} }
