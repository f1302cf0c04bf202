package narration

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// Note has the facts of a sentence about an event. [Note.Text] and [Note.Brief] make the sentence from them.
// A note sets only the fields that its sentence needs. The win of S2 in term 3 is:
//
//	Note{Kind: NoteLeader, Says: SaysWin, Because: becauseVotesReceived, Server: 2, Term: 3}
//
// Users get the fields from ID to Action as a cluster.Note. A fact that only the wording needs belongs in details.
type Note struct {
	ID netsim.EventID // of the event; the Narrator fills in ID and At
	At netsim.Time

	Kind    NoteKind
	Says    Statement // selects the sentence
	Because Reason    // selects its reason
	Fault   bool      // the event is an action on servers, links or disks
	PreVote bool      // the ignored request asks for a pre-vote

	Server raft.ID // the subject, or None
	Peer   raft.ID // the other server, or None
	Term   raft.Term
	Index  raft.Index
	Named  Endpoints // further servers and clients, such as the voters of a winner

	// The operation that the note is about, if there is one.
	Client kv.ClientID
	Try    uint32 // only in the note of a request
	Seq    uint64
	Op     kv.Op

	Action string // the verb of the action, in a NoteAction

	// Line is a text from another part of the program, which the wording passes on: the sentence of an
	// action, a remark of a recording, the message of a violation or of a panic.
	Line string

	details
}

// details has the facts that only the wording needs. Package cluster does not keep them. No slice
// or pointer refers to memory that the world changes later.
type details struct {
	servers []raft.ID // those that the sentence lists; set it with Note.listServers

	// The second term of a sentence, beside Term.
	previousTerm raft.Term // of Server, before it stepped down or its election failed
	messageTerm  raft.Term // of a stale vote, or of the leader's message on which Server steps down
	receiverTerm raft.Term // of Server, when it gets a late AppendEntries
	entryTerm    raft.Term // of a committed entry, or of a follower's conflicting one

	// Elections.
	nonBinding  bool          // the reply is to a pre-vote, so the sentence says "would" or "would not"
	heardLeader raft.ID       // the leader because of which Server ignores a candidate
	staleVoter  raft.ID       // a winner counts the vote that this server gave in messageTerm
	waited      time.Duration // before a timeout or a step-down; 0 if the latter has no timer of its own
	voter       *voterState   // of a refused vote

	// Commits and snapshots.
	firstIndex   raft.Index // the entries from here to Index are committed or compacted
	outgoing     []raft.ID  // the old voters that have acknowledged a commit in joint consensus
	snapshotSize int        // in bytes
	chunk        chunk

	// Conflicts between logs.
	prevLogIndex raft.Index // of a refused AppendEntries
	lastRemoved  raft.Index // a follower removes the entries from Index to here
	replacement  raft.Index // the last entry that replaces them, or 0
	compacted    bool       // after a refusal, the leader has the entry at Index only in its snapshot

	// Operations of clients.
	role         raft.Role  // of a server that answers from its session table
	result       opResult   // of an operation, or of the first try of a duplicate
	tries        int        // that a completed operation has needed
	value        []byte     // the result of a Get
	skippedIndex raft.Index // the entry of a duplicate, or 0 if it got none
	leaseEnds    netsim.Time
	reply        *kv.Reply  // a reply that the sentence only quotes
	reader       *kv.Reader // nil if the service does not report its reads
	session      sessionDetails

	// Requests of the operator.
	outcome raft.Outcome // of a refused one
	change  changeDetails
	config  *configDetails

	// Faults and violations.
	records  int            // in a torn write
	intact   int            // those of them that reached the disk
	capacity int            // of a full network, in messages
	property check.Property // of a violation; "" in a run with a seeded bug
}

// listServers sets the servers that the sentence lists, and adds them to Named.
func (n *Note) listServers(ids []raft.ID) {
	n.servers = ids
	n.Named.addServers(ids)
}

// NoteKind is the category of a note, by which a timeline chooses its mark.
type NoteKind uint8

// The kinds of notes.
const (
	NoteOther    NoteKind = iota
	NoteAction            // of a user or a scenario
	NoteElection          // a server starts an election or a pre-vote
	NoteLeader            // a server wins a term
	NoteStepDown
	NoteCommit
	NoteClient    // an operation starts, is tried again, or is answered
	NoteDuplicate // the session table skips an entry, or answers a retry
	NoteViolation
	NoteConflict // a follower refuses entries, or cuts its log
)
