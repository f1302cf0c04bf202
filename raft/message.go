package raft

// Message is a message between servers. Figure 2 defines *[RequestVote] and *[AppendEntries], each with its reply. A
// node may ignore the others: *[PreVote], *[InstallSnapshot], their replies, and *[TimeoutNow]. A message must not be
// modified once sent, because the sender, network, receiver and trace all share it. The sender's ID is in [Deliver].
type Message interface {
	// Kind returns the type of the message.
	Kind() MessageKind
	// MessageTerm returns the sender's term, which every message carries (section 5.1).
	MessageTerm() Term
	// AppendTo appends the canonical encoding, which [DecodeMessage] reads.
	AppendTo(b []byte) []byte

	message()
}

// MessageKind identifies a message's type. Its values are part of the wire format.
type MessageKind uint8

// The kinds of messages.
const (
	KindRequestVote MessageKind = iota + 1
	KindRequestVoteReply
	KindAppendEntries
	KindAppendEntriesReply
	KindPreVote
	KindPreVoteReply
	KindTimeoutNow
	KindInstallSnapshot
	KindInstallSnapshotReply
)

// String returns the RPC's name as in the paper, with the suffix "Reply" for a reply.
func (k MessageKind) String() string {
	switch k {
	case KindRequestVote:
		return "RequestVote"
	case KindRequestVoteReply:
		return "RequestVoteReply"
	case KindAppendEntries:
		return "AppendEntries"
	case KindAppendEntriesReply:
		return "AppendEntriesReply"
	case KindPreVote:
		return "PreVote"
	case KindPreVoteReply:
		return "PreVoteReply"
	case KindTimeoutNow:
		return "TimeoutNow"
	case KindInstallSnapshot:
		return "InstallSnapshot"
	case KindInstallSnapshotReply:
		return "InstallSnapshotReply"
	}
	return "unknown message"
}

// RequestVote is a candidate's request for a vote (Figure 2).
type RequestVote struct {
	Term      Term
	LastIndex Index // index of the candidate's last log entry
	LastTerm  Term  // term of that entry
	// Transfer means that the leader requested this election with a [TimeoutNow]. Voters then consider the request even
	// if they recently heard from that leader (dissertation, 4.2.3). The usual voting rules still apply.
	Transfer bool
}

// RequestVoteReply is the reply to a [RequestVote].
type RequestVoteReply struct {
	Term    Term // the voter's term, which is at least the request's
	Granted bool // whether the candidate received the vote in Term
}

// PreVote asks whether the receiver would vote for the sender in Term+1 (dissertation, 9.6). It doesn't change the
// receiver's state, not even its term.
type PreVote struct {
	Term      Term
	LastIndex Index // index of the sender's last log entry
	LastTerm  Term  // term of that entry
}

// PreVoteReply is the reply to a [PreVote].
type PreVoteReply struct {
	Term    Term // the sender's term, which may be lower or higher than Asked
	Asked   Term // echoes the request's Term
	Granted bool
}

// TimeoutNow tells the target of a leadership transfer to start an election immediately (dissertation, 3.10).
type TimeoutNow struct{ Term Term }

// InstallSnapshot carries a chunk of a snapshot to a follower that needs entries which
// the leader has already compacted (section 7). Several chunks may be in flight, and the
// network can reorder them.
type InstallSnapshot struct {
	Term      Term
	LastIndex Index  // last index that the snapshot covers
	LastTerm  Term   // term of the entry at LastIndex
	Config    Config // configuration at LastIndex
	Size      uint64 // total size of the snapshot's data, in bytes
	Offset    uint64 // byte offset of this chunk within the snapshot
	Data      []byte
}

// InstallSnapshotReply is the reply to an [InstallSnapshot] while the snapshot is still incomplete. A follower that has
// the whole snapshot, or doesn't need it, instead sends an [AppendEntriesReply] for the snapshot's LastIndex, once that
// state is durable. Either type can reject a request from a stale term, by setting only Term. A machine that sends
// snapshots whole therefore doesn't need this type.
type InstallSnapshotReply struct {
	Term      Term
	LastIndex Index  // echoes the request
	Offset    uint64 // echoes the request
	Have      uint64 // number of snapshot bytes that the follower holds
}

// AppendEntries replicates entries. Without entries it is a heartbeat (Figure 2).
type AppendEntries struct {
	Term      Term
	PrevIndex Index // index of the entry just before Entries
	PrevTerm  Term  // term of that entry
	Commit    Index // the leader's commit index
	// Round numbers the heartbeat rounds that the leader uses to confirm its leadership in this term. The reply echoes
	// it, proving that the follower still recognised the leader after that round began. A leader that sends all reads
	// through the log may leave it 0.
	Round uint64
	// Entries may have spare capacity, which belongs to the sender: copy the slice before
	// you append to it.
	Entries []Entry
}

// AppendEntriesReply is the reply to an [AppendEntries].
//
// When rejecting a request from a stale term, set only Term. The receiver may have become leader of the newer term by
// now, and would mistake an old Index or Round for a current one.
type AppendEntriesReply struct {
	Term    Term
	Success bool
	// On success, Index is the last index at which the follower's durable log is known to match the leader's: PrevIndex
	// plus the number of entries. After a failed consistency check it echoes PrevIndex, so that the leader can tell
	// which probe failed.
	Index Index
	// On failure, ConflictTerm is the term of the follower's entry at PrevIndex, and ConflictIndex is the follower's
	// first index with that term. If its log is too short, they are 0 and its last index plus 1. They let the leader
	// skip a whole term at a time (end of section 5.3).
	//
	// On success both are 0, unless the follower is replying early during a slow write. In that case ConflictIndex is
	// its last index plus 1, and Index may not cover the whole request.
	ConflictTerm  Term
	ConflictIndex Index
	Round         uint64 // echoes the request's Round
}

// RefusesTerm reports whether the request was rejected for its stale term. No other rejection has an Index of 0,
// because all logs match there.
func (m *AppendEntriesReply) RefusesTerm() bool { return !m.Success && m.Index == 0 }

// RefusesTerm reports whether the request was rejected for its stale term.
func (m *InstallSnapshotReply) RefusesTerm() bool { return m.LastIndex == 0 }

// Kind returns KindRequestVote.
func (*RequestVote) Kind() MessageKind { return KindRequestVote }

// Kind returns KindRequestVoteReply.
func (*RequestVoteReply) Kind() MessageKind { return KindRequestVoteReply }

// Kind returns KindAppendEntries.
func (*AppendEntries) Kind() MessageKind { return KindAppendEntries }

// Kind returns KindAppendEntriesReply.
func (*AppendEntriesReply) Kind() MessageKind { return KindAppendEntriesReply }

// Kind returns KindPreVote.
func (*PreVote) Kind() MessageKind { return KindPreVote }

// Kind returns KindPreVoteReply.
func (*PreVoteReply) Kind() MessageKind { return KindPreVoteReply }

// Kind returns KindTimeoutNow.
func (*TimeoutNow) Kind() MessageKind { return KindTimeoutNow }

// Kind returns KindInstallSnapshot.
func (*InstallSnapshot) Kind() MessageKind { return KindInstallSnapshot }

// Kind returns KindInstallSnapshotReply.
func (*InstallSnapshotReply) Kind() MessageKind { return KindInstallSnapshotReply }

// MessageTerm returns the sender's term.
func (m *RequestVote) MessageTerm() Term { return m.Term }

// MessageTerm returns the sender's term.
func (m *RequestVoteReply) MessageTerm() Term { return m.Term }

// MessageTerm returns the sender's term.
func (m *AppendEntries) MessageTerm() Term { return m.Term }

// MessageTerm returns the sender's term.
func (m *AppendEntriesReply) MessageTerm() Term { return m.Term }

// MessageTerm returns the sender's term.
func (m *PreVote) MessageTerm() Term { return m.Term }

// MessageTerm returns the sender's term.
func (m *PreVoteReply) MessageTerm() Term { return m.Term }

// MessageTerm returns the sender's term.
func (m *TimeoutNow) MessageTerm() Term { return m.Term }

// MessageTerm returns the sender's term.
func (m *InstallSnapshot) MessageTerm() Term { return m.Term }

// MessageTerm returns the sender's term.
func (m *InstallSnapshotReply) MessageTerm() Term { return m.Term }

func (*RequestVote) message()          {}
func (*RequestVoteReply) message()     {}
func (*AppendEntries) message()        {}
func (*AppendEntriesReply) message()   {}
func (*PreVote) message()              {}
func (*PreVoteReply) message()         {}
func (*TimeoutNow) message()           {}
func (*InstallSnapshot) message()      {}
func (*InstallSnapshotReply) message() {}
