package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Note is one sentence of the narration. Text and Brief are for people, and their words may
// change: programs read the other fields. The words are made from these fields, and from details that
// the note does not keep, such as a waited time. Notes can be compared with ==.
type Note struct {
	ID      netsim.EventID // the event that it describes
	At      netsim.Time
	Kind    NoteKind
	Says    Statement // its constants describe the meaning of the other fields
	Because Reason
	// Fault marks an action on servers, links or disks.
	Fault bool
	// PreVote marks an ignored request as one for a pre-vote.
	PreVote bool
	Text    string
	// Brief is Text without its reason or its details, or "" if it has no shorter form.
	Brief string

	Server raft.ID // its subject, or None
	Peer   raft.ID // the other server, or None
	Term   raft.Term
	Index  raft.Index
	// Named has further servers and clients, such as the voters of a winner or the targets of an
	// action. For "heal", it has the ends of the links that were cut.
	Named Endpoints

	// Client and Seq name the operation that the note is about; 0 if there is none. Try is the
	// number of the try in the note of a request, and 0 in all others.
	Client kv.ClientID
	Try    uint32
	Seq    uint64
	// Op is the operation, if the note states it. For "fire", it is that of the last client.
	Op kv.Op

	// Action is the verb of the action in a NoteAction: see script.Action.Verb.
	Action string
}

// Involves reports whether a server or a client has a part in the note.
func (n *Note) Involves(e script.Endpoint) bool {
	if e.Server != raft.None {
		return n.Server == e.Server || n.Peer == e.Server || n.Named.Has(e)
	}
	return e.Client != 0 && (n.Client == e.Client || n.Named.Has(e))
}

// Notable reports whether the note tells of a won election, a commit, a fault, a retry or a
// violation.
func (n *Note) Notable() bool {
	return n.Kind == NoteLeader || n.Kind == NoteCommit || n.Kind == NoteViolation || n.Fault || n.Try > 1
}

// NoteKind sorts notes, for marks on the timeline and for jumping to the next
// interesting event.
type NoteKind uint8

// The kinds of notes.
const (
	NoteOther     = NoteKind(narration.NoteOther)
	NoteAction    = NoteKind(narration.NoteAction)    // an action of a user or a scenario
	NoteElection  = NoteKind(narration.NoteElection)  // a server starts an election or a pre-vote
	NoteLeader    = NoteKind(narration.NoteLeader)    // a server wins a term
	NoteStepDown  = NoteKind(narration.NoteStepDown)  // a leader or candidate steps down
	NoteCommit    = NoteKind(narration.NoteCommit)    // an index is committed
	NoteClient    = NoteKind(narration.NoteClient)    // an operation starts, is tried again, or is answered
	NoteDuplicate = NoteKind(narration.NoteDuplicate) // the session table skipped an entry or answered a retry
	NoteViolation = NoteKind(narration.NoteViolation) // a checker fired
	NoteConflict  = NoteKind(narration.NoteConflict)  // a follower refused an append or cut its log
)

// Statement is the content of a note. It is finer than its NoteKind.
type Statement uint8

// The statements about actions, elections, logs and operations.
const (
	SaysOther           = Statement(narration.SaysOther)
	SaysCommentary      = Statement(narration.SaysCommentary)      // the action is a note, a question, an expectation or a trigger
	SaysOperationBegins = Statement(narration.SaysOperationBegins) // an action gives an operation to each client in Named
	SaysOperationWaits  = Statement(narration.SaysOperationWaits)  // likewise, but at least one of them is busy
	SaysRestart         = Statement(narration.SaysRestart)         // an action starts servers; for a single one, Term and Index are those on its disk

	SaysPreVote            = Statement(narration.SaysPreVote)            // Server starts a pre-vote for the term after Term
	SaysCandidacy          = Statement(narration.SaysCandidacy)          // Server asks for votes in Term
	SaysVote               = Statement(narration.SaysVote)               // Server receives the vote or the pre-vote of Peer
	SaysVoteRefused        = Statement(narration.SaysVoteRefused)        // Peer has refused Server its vote or its pre-vote
	SaysVoteIgnored        = Statement(narration.SaysVoteIgnored)        // Server ignores the vote request of Peer
	SaysWin                = Statement(narration.SaysWin)                // Server wins Term; Named has its voters, if they are known
	SaysLeaderStepsDown    = Statement(narration.SaysLeaderStepsDown)    // Server no longer leads; Term is its term afterwards
	SaysCandidateStepsDown = Statement(narration.SaysCandidateStepsDown) // likewise for a candidate
	SaysTransferRefused    = Statement(narration.SaysTransferRefused)    // Server refuses a leadership transfer

	SaysCommit            = Statement(narration.SaysCommit)            // the leader Server commits its log up to Index
	SaysAppendRefused     = Statement(narration.SaysAppendRefused)     // Peer has refused an AppendEntries, and the leader Server goes back to Index
	SaysEntriesRemoved    = Statement(narration.SaysEntriesRemoved)    // Server removes the entries from Index on
	SaysCompaction        = Statement(narration.SaysCompaction)        // Server compacts its log up to Index
	SaysSnapshotBegins    = Statement(narration.SaysSnapshotBegins)    // Server gets the first chunk of Peer's snapshot up to Index
	SaysSnapshotInstalled = Statement(narration.SaysSnapshotInstalled) // Server installs a leader's snapshot up to Index
	SaysTornWrite         = Statement(narration.SaysTornWrite)         // Server's disk drops an incomplete record
	SaysMachineStopped    = Statement(narration.SaysMachineStopped)    // the world stops a faulty server or client
	SaysMembershipChange  = Statement(narration.SaysMembershipChange)  // a change for the servers in Named reaches its next stage

	SaysRequest        = Statement(narration.SaysRequest)        // Client sends Op to Server
	SaysRedirect       = Statement(narration.SaysRedirect)       // Server sends Client to the leader Peer
	SaysRequestRefused = Statement(narration.SaysRequestRefused) // Server refuses Client without naming a leader
	SaysReplyLost      = Statement(narration.SaysReplyLost)      // Server's reply with the result of Op is lost
	SaysRead           = Statement(narration.SaysRead)           // Server answers a Get without the log, as of Index
	SaysDuplicate      = Statement(narration.SaysDuplicate)      // Server's session table stops a retry; Index is the entry of the first try, or 0
	SaysResult         = Statement(narration.SaysResult)         // Client has the result of Op, or learns that its session has expired
	SaysGivenUp        = Statement(narration.SaysGivenUp)        // Client has no result of Op from Server, and does not retry
)

// Reason is the reason that a note gives for its statement.
type Reason uint8

// The reasons.
const (
	BecauseUnstated        = Reason(narration.BecauseUnstated)        // the note has no reason, or none of these
	BecauseNoLeader        = Reason(narration.BecauseNoLeader)        // the server has not heard from a leader
	BecauseElectionFailed  = Reason(narration.BecauseElectionFailed)  // its election of the previous term got no majority in time
	BecausePreVoteFailed   = Reason(narration.BecausePreVoteFailed)   // its previous pre-vote got no majority in time
	BecauseHigherTerm      = Reason(narration.BecauseHigherTerm)      // it has seen a higher term
	BecauseLeaderFound     = Reason(narration.BecauseLeaderFound)     // it has heard from the leader of its term
	BecauseNoQuorum        = Reason(narration.BecauseNoQuorum)        // it has not heard from a majority (check-quorum)
	BecauseLeading         = Reason(narration.BecauseLeading)         // it is the leader
	BecauseMajorityStored  = Reason(narration.BecauseMajorityStored)  // the entry is from the leader's term, and a majority has acknowledged it
	BecauseJointMajorities = Reason(narration.BecauseJointMajorities) // likewise for both majorities of a joint configuration
	BecauseDropped         = Reason(narration.BecauseDropped)         // an action has dropped the message
	BecauseRetry           = Reason(narration.BecauseRetry)           // the answered request is a retry, not a late or duplicated first try
)

// Endpoints is a set of servers and clients. The zero value is empty.
type Endpoints struct{ set narration.Endpoints }

// Has reports whether the set contains a server or a client.
func (s Endpoints) Has(e script.Endpoint) bool { return s.set.Has(e) }

// Servers returns the servers of the set, by increasing ID.
func (s Endpoints) Servers() []raft.ID { return s.set.Servers() }

// Clients returns the clients of the set, by increasing ID.
func (s Endpoints) Clients() []kv.ClientID { return s.set.Clients() }

// publicNote words a note of the narrator. It is the only source of a Text or a Brief.
func publicNote(n *narration.Note) Note {
	return Note{
		ID: n.ID, At: n.At, Kind: NoteKind(n.Kind), Says: Statement(n.Says.Public()), Because: Reason(n.Because.Public()), Fault: n.Fault,
		PreVote: n.PreVote, Text: n.Text(), Brief: n.Brief(),
		Server: n.Server, Peer: n.Peer, Term: n.Term, Index: n.Index, Named: Endpoints{n.Named},
		Client: n.Client, Try: n.Try, Seq: n.Seq, Op: n.Op,
		Action: n.Action,
	}
}
