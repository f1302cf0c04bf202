package narration

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// Note has the facts of a sentence about an event. [Note.Text] and [Note.Brief] make the sentence
// from them. Package cluster describes the kinds, and the fields up to Action.
type Note struct {
	ID      netsim.EventID
	At      netsim.Time
	Kind    NoteKind
	Says    Statement
	Because Reason
	Fault   bool
	PreVote bool

	Server raft.ID
	Peer   raft.ID
	Term   raft.Term
	Index  raft.Index
	Named  Endpoints

	Client kv.ClientID
	Try    uint32
	Seq    uint64
	Op     kv.Op

	Action string

	// Line is a text from another part of the program, which the wording passes on: the sentence of an
	// action, a remark of a recording, the message of a violation or of a panic.
	Line string

	details
}

// details has the facts that only the wording needs. Package cluster does not keep them. No slice
// or pointer refers to memory that the world changes later.
type details struct {
	// servers lists the servers that the sentence names, as a machine reports them: see Note.listServers.
	servers []raft.ID
	// third is a server beside Server and Peer: the leader that Server has heard from, or the voter
	// whose vote of otherTerm a winner counts.
	third raft.ID
	// otherTerm is the term that the sentence compares with Term, such as the one before a step-down.
	otherTerm raft.Term
	// otherIndex is the other end of a range of entries that begins or ends at Index. For a refused
	// AppendEntries it is prevLogIndex, and for a duplicate the skipped entry, or 0.
	otherIndex raft.Index
	compacted  bool           // after a refused AppendEntries, the leader has the entry at Index only in its snapshot
	amount     int            // messages in flight, bytes of a snapshot, records of a write, or tries
	outcome    raft.Outcome   // of a refused request of the operator
	property   check.Property // of a violation; "" in a run with a seeded bug

	preVote bool          // the vote is a pre-vote
	waited  time.Duration // before a timeout or a step-down; 0 if the latter has no timer of its own
	voter   *voterState   // of a refused vote

	outgoing    []raft.ID  // the old voters that have acknowledged a commit in joint consensus
	replacement raft.Index // the last entry that replaces removed ones, or 0
	intact      int        // records of a torn write
	chunk       chunk

	change changeDetails
	config *configDetails

	role      raft.Role // of a server that answers from its session table
	result    opResult  // of an operation, or of the first try of a duplicate
	value     []byte    // the result of a Get
	leaseEnds netsim.Time
	reply     *kv.Reply
	reader    *kv.Reader // nil if the service does not report its reads
	session   sessionDetails
}

// listServers sets the servers that the sentence lists, and adds them to Named.
func (n *Note) listServers(ids []raft.ID) {
	n.servers = ids
	n.Named.addServers(ids)
}

// NoteKind sorts notes.
type NoteKind uint8

// The kinds of notes.
const (
	NoteOther NoteKind = iota
	NoteAction
	NoteElection
	NoteLeader
	NoteStepDown
	NoteCommit
	NoteClient
	NoteDuplicate
	NoteViolation
	NoteConflict
)
