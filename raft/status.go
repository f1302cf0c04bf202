package raft

// Role is the state of a server in its term (section 5.1).
type Role uint8

// The roles.
const (
	Follower Role = iota
	Candidate
	Leader
)

// String returns "follower", "candidate" or "leader".
func (r Role) String() string {
	switch r {
	case Follower:
		return "follower"
	case Candidate:
		return "candidate"
	case Leader:
		return "leader"
	}
	return "unknown role"
}

// Status describes the state of a machine. Checkers judge the effects first and use the
// status for diagnosis. The interface shows all of it.
type Status struct {
	ID      ID
	Role    Role
	Term    Term
	Vote    ID    // candidate that it voted for in Term
	Leader  ID    // leader of Term, if known
	Commit  Index // commit index
	Applied Index // last index handed to the service
	// Log is the log in memory. Log[0] has index First, or 1 if First is 0. It is
	// read-only and valid until the machine's next Step, because its memory may belong to
	// the machine. So Inspect assigns it, and never appends to the old value (Log[:0]).
	Log   []Entry
	First Index
	// NoLog is set by callers that do not need Log. A machine that would have to build
	// Log may then leave it nil, and Last and Entry find no entries.
	NoLog bool
	// Snapshot covers the log before First; its Index is 0 if there is none. Incoming is
	// a snapshot in transfer to this server, and Have the number of bytes received.
	Snapshot, Incoming SnapshotStatus
	Have               int
	// Votes lists the servers that granted a candidate their vote, including itself.
	Votes []ID
	// PreVotes lists the servers that granted a pre-vote, including this server. It is
	// set during a pre-vote (dissertation, 9.6), by a follower or by a candidate whose
	// election timed out.
	PreVotes []ID
	// Sticky means that the server ignores vote requests, because it leads, heard from a
	// leader within the minimum election timeout, or has just restarted (dissertation,
	// 4.2.3).
	Sticky bool
	// Peers is a leader's view of the other servers, by increasing ID. It is empty for
	// other roles.
	Peers []PeerStatus
	// Uncommitted is the size of a leader's uncommitted commands, in bytes. The leader
	// accepts no more at UncommittedLimit.
	Uncommitted, UncommittedLimit int
	// Window is the maximum number of appends with entries that are in flight to a
	// follower, or 0 for no limit.
	Window int
	// Reads is the number of reads that wait until the leader confirms its leadership.
	// Lease means that it holds a lease and answers lease reads immediately. The lease
	// ends when the timer LeaseEnds fires, unless the leader extends it before.
	Reads     int
	Lease     bool
	LeaseEnds TimerKey
	// Transferee is the target of a leadership transfer, or None.
	Transferee ID
	// Yielding is true while a leader sends nothing because disks hang, so that another
	// server can take over.
	Yielding bool
	// Config is the configuration in force, and ConfigIndex the index of its entry, or 0
	// for the initial one. It is committed if ConfigIndex is at most Commit. Config has
	// no voters if a machine does not support membership changes.
	Config      Config
	ConfigIndex Index
	// Quorum is the size of a majority; in joint consensus, of a majority of
	// Config.Voters.
	Quorum int
	// LastSave is the last Save that the machine requested, and DurableSave the last one
	// that it knows to be durable.
	LastSave, DurableSave SaveSeq
	// Without lists the rules that are switched off, in the order of the table of rules.
	Without []string
}

// FirstIndex returns the index of the first entry in memory. If there is none, it returns
// the index of the next entry to come.
func (st *Status) FirstIndex() Index { return max(st.First, 1) }

// Last returns the index of the last entry, or of the snapshot if that covers the whole
// log. With NoLog it may return FirstIndex less one.
func (st *Status) Last() Index { return st.FirstIndex() + Index(len(st.Log)) - 1 }

// Entry returns the entry at an index, or nil if it is not in memory: before FirstIndex
// or after Last. With NoLog it may return nil for all.
func (st *Status) Entry(i Index) *Entry {
	if i < st.FirstIndex() || i > st.Last() {
		return nil
	}
	return &st.Log[i-st.FirstIndex()]
}

// Reset clears all fields except NoLog, and keeps the memory of the slices for Inspect.
func (st *Status) Reset() {
	*st = Status{NoLog: st.NoLog, Votes: st.Votes[:0], PreVotes: st.PreVotes[:0], Peers: st.Peers[:0], Without: st.Without[:0]}
}

// SnapshotStatus describes a snapshot without its data. Its Index is 0 if there is none.
type SnapshotStatus struct {
	Index Index
	Term  Term
	Size  int // bytes of data
}

// PeerState is a leader's mode of replication to one follower.
type PeerState uint8

// The states of a follower as its leader sees it.
const (
	PeerProbe     PeerState = iota // the last matching index is unknown; one message at a time
	PeerReplicate                  // entries are sent before earlier ones are acknowledged
	PeerSnapshot                   // the follower needs entries that only a snapshot contains
)

// String returns "probe", "replicate" or "snapshot".
func (s PeerState) String() string {
	switch s {
	case PeerProbe:
		return "probe"
	case PeerReplicate:
		return "replicate"
	case PeerSnapshot:
		return "snapshot"
	}
	return "unknown state"
}

// PeerStatus is a leader's view of one follower (Figure 2, volatile state on
// leaders).
type PeerStatus struct {
	ID       ID
	Match    Index // highest index known to be replicated
	Next     Index // next index to send
	InFlight int   // appends with entries that are sent and not acknowledged
	// Active means that the follower replied since the leader's last check of its quorum.
	Active bool
	// Silent means that the follower has not replied for an election timeout or longer.
	// CaughtUp means that it may become a voter. A machine may leave both out.
	Silent, CaughtUp bool
	State            PeerState
	// With PeerSnapshot: the snapshot in transfer, and the number of bytes acknowledged.
	Snapshot SnapshotStatus
	Sent     int
}
