package raft

// Role says whether a server is a follower, candidate or leader (section 5.1).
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

// Status describes a machine's state, all of which the visualizer shows. The checkers rely mainly on effects, and use
// the status for diagnosis.
type Status struct {
	ID      ID
	Role    Role
	Term    Term
	Vote    ID    // candidate that it voted for in Term
	Leader  ID    // leader of Term, if known
	Commit  Index // commit index
	Applied Index // last index handed to the service
	// Log is the in-memory log. Log[0] has index First, or 1 if First is 0. It may alias the machine's memory, so it's
	// read-only and valid only until the next Step. For the same reason, Inspect must assign it rather than append to
	// Log[:0].
	Log   []Entry
	First Index
	// NoLog is set by callers that don't need Log. A machine that would have to build Log may leave it nil instead, in
	// which case Last and Entry see no entries.
	NoLog bool
	// Snapshot covers the log before First; its Index is 0 if there is none. Incoming is the snapshot being received,
	// and Have counts the bytes received so far.
	Snapshot, Incoming SnapshotStatus
	Have               int
	// Votes lists the servers that voted for this candidate, including itself.
	Votes []ID
	// PreVotes lists the servers that granted a pre-vote, including this server. It is
	// set during a pre-vote (dissertation, 9.6), by a follower or by a candidate whose
	// election timed out.
	PreVotes []ID
	// Sticky means that the server is ignoring vote requests, because it's the leader, has heard from one within the
	// minimum election timeout, or has just restarted (dissertation, 4.2.3).
	Sticky bool
	// Peers is a leader's view of the other servers, sorted by ID. It is empty for other roles.
	Peers []PeerStatus
	// Uncommitted is the total size of a leader's uncommitted commands, in bytes. The leader rejects proposals once it
	// reaches UncommittedLimit.
	Uncommitted, UncommittedLimit int
	// Window is the maximum number of non-empty AppendEntries in flight per follower, or 0 for no limit.
	Window int
	// Reads counts the reads waiting for the leader to confirm its leadership. Lease means that it holds a lease and
	// can answer lease reads immediately. Unless extended, the lease expires when the timer LeaseEnds fires.
	Reads     int
	Lease     bool
	LeaseEnds TimerKey
	// Transferee is the target of a leadership transfer, or None.
	Transferee ID
	// Yielding is true while a leader stays silent because disk writes are hanging, so that another server can take
	// over.
	Yielding bool
	// Config is the configuration in effect. ConfigIndex is its log index, or 0 for the initial configuration; it's
	// committed if ConfigIndex <= Commit. Config has no voters if the machine doesn't support membership changes.
	Config      Config
	ConfigIndex Index
	// Quorum is the size of a majority. During joint consensus, it refers to Config.Voters only.
	Quorum int
	// LastSave is the last Save that the machine requested, and DurableSave the last one
	// that it knows to be durable.
	LastSave, DurableSave SaveSeq
	// Without lists the rules that are switched off, in [RuleTable] order.
	Without []string
}

// FirstIndex returns the index of the first entry in memory or, if there is none, the index that the next entry will
// get.
func (st *Status) FirstIndex() Index { return max(st.First, 1) }

// Last returns the index of the last entry, or of the snapshot if that covers the whole log. If NoLog is set, it may
// return FirstIndex()-1.
func (st *Status) Last() Index { return st.FirstIndex() + Index(len(st.Log)) - 1 }

// LastTerm returns the term of the last entry or, if Log is empty, of the snapshot. If NoLog is set, it may always
// return the snapshot's term.
func (st *Status) LastTerm() Term {
	if e := st.Entry(st.Last()); e != nil {
		return e.Term
	}
	return st.Snapshot.Term
}

// Entry returns the entry at index i, or nil if i is before FirstIndex or after Last. If NoLog is set, it may always
// return nil.
func (st *Status) Entry(i Index) *Entry {
	if i < st.FirstIndex() || i > st.Last() {
		return nil
	}
	return &st.Log[i-st.FirstIndex()]
}

// Reset clears all fields except NoLog. Votes, PreVotes, Peers and Without keep their capacity for Inspect to reuse.
func (st *Status) Reset() {
	*st = Status{NoLog: st.NoLog, Votes: st.Votes[:0], PreVotes: st.PreVotes[:0], Peers: st.Peers[:0], Without: st.Without[:0]}
}

// SnapshotStatus describes a snapshot without its data. Its Index is 0 if there is none.
type SnapshotStatus struct {
	Index Index
	Term  Term
	Size  int // length of the data, in bytes
}

// PeerState says how a leader is replicating to a follower.
type PeerState uint8

// The replication states.
const (
	PeerProbe     PeerState = iota // the leader doesn't know how far the logs match, so it sends one batch at a time
	PeerReplicate                  // entries are pipelined without waiting for acknowledgements
	PeerSnapshot                   // the follower needs entries that have been compacted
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
	InFlight int   // number of unacknowledged, non-empty AppendEntries
	// Active means that the follower has replied since the leader's last quorum check.
	Active bool
	// Silent means that the follower hasn't replied for at least an election timeout. CaughtUp means that it's ready to
	// become a voter. Both are optional.
	Silent, CaughtUp bool
	State            PeerState
	// In state PeerSnapshot, Snapshot is the snapshot being sent, and Sent counts the bytes acknowledged.
	Snapshot SnapshotStatus
	Sent     int
}
