package raft

// Message is a message between servers. Figure 2 defines *[RequestVote] and
// *[AppendEntries], each with its reply. A node may ignore the others: *[PreVote],
// *[InstallSnapshot], their replies, and *[TimeoutNow]. A sent message is immutable,
// because sender, network, receiver and trace share it. [Deliver] names its sender.
type Message interface {
	// Kind returns the type of the message.
	Kind() MessageKind
	// MessageTerm returns the sender's term, which every message carries (section 5.1).
	MessageTerm() Term
	// AppendTo appends the canonical encoding, which [DecodeMessage] reads.
	AppendTo(b []byte) []byte

	message()
}

// MessageKind is a type of message. Its values are part of the encoding.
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

// String returns the paper's name of the RPC, with "Reply" for its results.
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
	// Transfer means that the leader requested this election with a [TimeoutNow]. Voters
	// then grant their votes even if they recently heard from that leader (dissertation,
	// 4.2.3).
	Transfer bool
}

// RequestVoteReply answers a RequestVote.
type RequestVoteReply struct {
	Term    Term // the voter's term, at least that of the request
	Granted bool // whether the sender votes for the candidate in Term
}

// PreVote asks whether the receiver would vote for the sender in the term after Term
// (dissertation, 9.6). It changes no state of the receiver, not even its term.
type PreVote struct {
	Term      Term
	LastIndex Index // index of the sender's last log entry
	LastTerm  Term  // term of that entry
}

// PreVoteReply answers a PreVote.
type PreVoteReply struct {
	Term    Term // the sender's term, which may be lower or higher than Asked
	Asked   Term // Term of the PreVote that this reply belongs to
	Granted bool
}

// TimeoutNow is a leader's request that the receiver start an election immediately and
// take over (dissertation, 3.10).
type TimeoutNow struct{ Term Term }

// InstallSnapshot carries a chunk of a snapshot to a follower that needs entries which
// the leader has already compacted (section 7). Several chunks may be in flight, and the
// network can reorder them.
type InstallSnapshot struct {
	Term      Term
	LastIndex Index  // last index that the snapshot covers
	LastTerm  Term   // term of the entry at LastIndex
	Config    Config // configuration at LastIndex
	Size      uint64 // size of the snapshot's data, in bytes
	Offset    uint64 // position of Data in the snapshot's data
	Data      []byte
}

// InstallSnapshotReply answers an InstallSnapshot while the snapshot is incomplete. A follower
// that has the complete snapshot, or does not need it, sends an [AppendEntriesReply] with the
// snapshot's LastIndex, once that state is durable. Either reply can refuse a request of an old
// term, and then has only Term. So a machine that sends no chunks does not need this type.
type InstallSnapshotReply struct {
	Term      Term
	LastIndex Index  // as in the request
	Offset    uint64 // as in the request
	Have      uint64 // bytes of the snapshot that the sender holds
}

// AppendEntries replicates entries. Without entries it is a heartbeat (Figure 2).
type AppendEntries struct {
	Term      Term
	PrevIndex Index // index of the entry just before Entries
	PrevTerm  Term  // term of that entry
	Commit    Index // the leader's commit index
	// Round counts the rounds of heartbeats in which the leader of this term asks for
	// confirmation. The reply echoes it. So the leader knows for each reply the earliest
	// time at which the follower still followed it. A leader without log-free reads may
	// leave it 0.
	Round uint64
	// Entries may have spare capacity, which belongs to the sender: copy the slice before
	// you append to it.
	Entries []Entry
}

// AppendEntriesReply answers an AppendEntries.
//
// The refusal of a request of an old term has only Term. Its receiver may lead that term by
// now, and would apply the Index or Round of the old request to its new ones.
type AppendEntriesReply struct {
	Term    Term
	Success bool
	// Index is, on success, the last index at which the follower's durable log is known
	// to match the leader's: PrevIndex plus the number of entries. After a failed consistency
	// check it echoes PrevIndex, so that the leader can tell which probe failed.
	Index Index
	// ConflictTerm is, on failure, the term of the follower's entry at PrevIndex, or 0 if
	// its log is shorter. ConflictIndex is the first index of that term in the follower's
	// log, or the follower's last index plus 1. The leader uses them to skip a whole term
	// at a time (end of section 5.3).
	//
	// On success both are 0, except in an early reply, which a follower sends during a slow
	// write. It has the follower's last index plus 1 in ConflictIndex, and its Index may be
	// less than the request asked for.
	ConflictTerm  Term
	ConflictIndex Index
	Round         uint64 // Round of the AppendEntries that this reply belongs to
}

// RefusesTerm reports whether the reply refuses a request because of its old term. No other
// refusal has the Index 0, because all logs match there.
func (m *AppendEntriesReply) RefusesTerm() bool { return !m.Success && m.Index == 0 }

// RefusesTerm reports whether the reply refuses a request because of its old term.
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
