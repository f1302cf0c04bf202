package core

import (
	"bytes"
	"testing"

	"raftarium/internal/testutil/statetest"
)

// filledNode returns a server without an empty field, whose log has the entries 2 to 7 in three pieces.
func filledNode() *Node {
	n := statetest.Filled[Node]()
	n.log.older[1].prevIndex = 3
	n.log.tail.prevIndex = 5
	n.disk.pending.head = 0
	n.proposals.head = 0
	n.reads.waiting.head = 0
	return n
}

func TestCloneCopiesEachField(t *testing.T) {
	const snapshots = "a snapshot never changes"
	const configurations = "a configuration never changes"
	n := filledNode()
	statetest.CheckClone(t, n, n.Clone().(*Node), statetest.Sharing{
		Immutable: statetest.Reasons{
			"Node.snapshot": snapshots, "progress.snapshot": snapshots,
			"Config.Voters": configurations, "Config.Outgoing": configurations, "Config.Learners": configurations,
			"Node.servers":       "a change of membership replaces the list",
			"Node.namesOff":      "a change of the rules replaces the list",
			"earlyChunk.data":    "is the memory of a message",
			"sharing.lastAppend": "is a message",
			"segment.entries":    "each entry is written once, and only the owner of the tail writes after its end",
		},
		AppendOnly: statetest.Reasons{
			"Node.configs":          "a truncation clips the list",
			"entryLog.older":        "a truncation clips the list",
			"incomingSnapshot.data": "chunks are only added at the end",
		},
		Rebuilt: statetest.Reasons{
			"entryLog.ownsTail": "stays with the original",
			"entryLog.joined":   "is a cache",
		},
	})
	if n.Clone().(*Node).log.ownsTail {
		t.Error("the clone's log.ownsTail is true, want false: only the original may append to the shared log")
	}
}

func TestStateEncodingCoversEachField(t *testing.T) {
	const derived = "follows from the configurations"
	const memory = "the place of entries in memory affects no later step"
	n := filledNode()
	statetest.CheckEncoding(t, n, n.AppendState, statetest.Reasons{
		"Node.self": derived, "Node.servers": derived, "Node.configIndex": derived, "Node.voters": derived, "Node.outgoing": derived,
		"len(Node.peers)": derived,
		"Node.namesOff":   "follows from rulesOff",

		"Node.shared": memory, "entryLog.ownsTail": memory, "entryLog.joined": memory,
		"segment.prevIndex": memory, "len(entryLog.older)": memory, "len(segment.entries)": memory,
	})
}

func TestStateEncodingTellsAdjacentFlagsApart(t *testing.T) {
	a := Node{heardLeader: true}
	b := Node{repliedEarly: true}
	if got := a.AppendState(nil); bytes.Equal(got, b.AppendState(nil)) {
		t.Errorf("a node with only heardLeader and one with only repliedEarly are both encoded as %x, want different bytes", got)
	}
}
