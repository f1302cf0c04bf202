package narration

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// Note holds the facts behind one sentence about an event, and [Note.Text] and [Note.Brief] turn them into words. Only
// the fields that the sentence needs are set. For example, S2 winning term 3 is:
//
//	Note{Kind: NoteLeader, Says: SaysWin, Because: becauseVotesReceived, Server: 2, Term: 3}
//
// The fields from ID to Action are exposed to users through cluster.Note. Anything needed only for the wording belongs
// in details.
type Note struct {
	ID netsim.EventID // the event's ID; the Narrator fills in ID and At
	At netsim.Time

	Kind    NoteKind
	Says    Statement // selects the sentence
	Because Reason    // selects its reason
	Fault   bool      // the event is an action on servers, links or disks
	PreVote bool      // the ignored request was a pre-vote

	Server raft.ID // the subject, or None
	Peer   raft.ID // the other server, or None
	Term   raft.Term
	Index  raft.Index
	Named  Endpoints // other servers and clients mentioned, such as a winner's voters

	// The operation that the note is about, if there is one.
	Client  kv.ClientID
	Attempt uint32 // attempt number; set only for a request
	Seq     uint64
	Op      kv.Op

	Action string // the action's verb, for NoteAction

	// Line is text from elsewhere in the program that is passed through verbatim: an action's description, a
	// recording's remark, or a violation or panic message.
	Line string

	details
}

// details holds the facts needed only for the wording, which package cluster discards. Its slices and pointers must not
// alias memory that the world modifies later.
type details struct {
	servers []raft.ID // the servers that the sentence lists; set with Note.listServers

	// Terms that a sentence may mention besides Note.Term.
	previousTerm raft.Term // Server's term before it stepped down or its election failed
	messageTerm  raft.Term // the term in a stale vote, or in the message that made Server step down
	receiverTerm raft.Term // Server's term when it received a late AppendEntries
	entryTerm    raft.Term // the term of a committed entry, or of a follower's conflicting entry

	// Elections.
	nonBinding  bool          // the reply is to a pre-vote, so the sentence says "would" or "would not"
	heardLeader raft.ID       // the leader whose recent contact makes Server ignore a candidate
	staleVoter  raft.ID       // the server whose vote from messageTerm the winner counted
	waited      time.Duration // time before a timeout or step-down; 0 if the step-down has no dedicated timer
	voter       *voterState   // why a vote was refused

	// Commits and snapshots.
	firstIndex   raft.Index // the entries from here to Index are committed or compacted
	outgoing     []raft.ID  // the old voters that have acknowledged a commit in joint consensus
	snapshotSize int        // in bytes
	chunk        chunk
	hasLastEntry bool // Server already has the last entry of the snapshot that it receives

	// Conflicts between logs.
	prevLogIndex raft.Index // the rejected AppendEntries' PrevIndex
	lastRemoved  raft.Index // a follower removes the entries from Index to here
	replacement  raft.Index // the last entry that replaces them, or 0
	compacted    bool       // the leader has already compacted the entry at Index

	// Client operations.
	role         raft.Role  // the role of a server that replies from its session table
	result       opResult   // the operation's result; for a duplicate, the original result
	replyDiffers bool       // the reply to a repeated compare-and-swap states the opposite of result
	attempts     int        // how many attempts a completed operation took
	value        []byte     // the result of a Get
	skippedIndex raft.Index // the duplicate's log index, or 0 if it was never appended
	leaseEnds    netsim.Time
	reply        *kv.Reply  // a reply that the sentence only quotes
	reader       *kv.Reader // nil if the service does not report its reads
	session      sessionDetails

	// Operator requests.
	outcome raft.Outcome // why the request was refused
	change  changeDetails
	config  *configDetails

	// Faults and violations.
	records  int            // number of records in a torn write
	intact   int            // how many of them reached the disk
	capacity int            // the network's capacity, in messages
	property check.Property // the violated property; "" if the run has a seeded bug
}

// listServers sets the servers that the sentence lists, and adds them to Named.
func (n *Note) listServers(ids []raft.ID) {
	n.servers = ids
	n.Named.addServers(ids)
}

// NoteKind is a note's category, which determines its marker on the timeline.
type NoteKind uint8

// The kinds of notes.
const (
	NoteOther    NoteKind = iota
	NoteAction            // a user or scenario performs an action
	NoteElection          // a server starts an election or a pre-vote
	NoteLeader            // a server wins a term
	NoteStepDown
	NoteCommit
	NoteClient    // an operation starts, is retried, or is answered
	NoteDuplicate // the session table skips an entry, or answers a retry
	NoteViolation
	NoteConflict // a follower rejects entries or truncates its log
)
