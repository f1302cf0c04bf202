// Package tape defines the events observed in a Raft that runs outside the simulation, and their binary encoding. A
// tape is one run's sequence of [Event] values. [Encoder] writes it, and [Decode] or [Scan] reads it back. The package
// is also compiled into the observed program, so it imports only the standard library.
//
// Servers are numbered from 0, as in the course labs.
package tape

import "time"

// MaxServers is the maximum cluster size.
const MaxServers = 25

// Special values of numeric fields.
const (
	None    = -1 // no server
	Unknown = -2 // the value could not be read
)

// Copy is the Site of a Send in which the network duplicates an earlier message.
const Copy = "duplicate"

// Kind is the type of an event.
type Kind uint8

// Event kinds, with the fields that each uses besides At and Server. Their values are stored in files, so add new ones
// at the end, just before kinds. N and Text are encoded by default; other fields need a case in codec.event.
const (
	Boot     Kind = iota // N is the cluster size
	Crash                // N is the reason, for a real process
	Pause                // N is 1 to pause, 0 to resume
	Links                // N is a bitmask of the servers that Server can't reach
	Send                 // Message, Site. Messages are numbered from 0
	Deliver              // N is the message number
	Change               // State
	Apply                // N is the index and Text the command; Site
	Restore              // the service restores a snapshot up to index N; Site
	Print                // Text is a line of output
	Found                // Finding; Text is the violated property to display, or ""
	Finished             // the test has ended; N is 1 if it failed
	Judged               // Text is a property that was checked
	Remark               // Text describes the recording
	Unread               // Text names a Figure 2 field that couldn't be read
	Seed                 // Text is the run's seed
	Evidence             // Text is a failure report line about the previous event
	Stall                // a goroutine waits before the operation Text at Site; N is 0, then the delay in µs. Not in recordings

	// Client events set Op, including its Client and Seq. The kinds between Call and Return also set Op.Try, and Server
	// is that attempt's recipient. A message with no arrival event was lost.

	Call           // a client begins an operation: Method, Key, Value, Old, Version
	Request        // the client sends an attempt; Text holds the arguments; Site
	RequestArrives // the server's handler starts
	Propose        // the leader appends an entry for the attempt: Index, Term; Text is its command, as in Apply; Site
	Reply          // the handler returns; Text holds the reply's fields. Status, Value, Version and Index, if known
	ReplyArrives   // the client gets the reply
	Return         // the operation ends: Status, Value, Version; Text is the service's name for the status, or ""

	Contradicts // Op is part of the contradiction reported by the next Found
	Unordered   // Text explains why the tape's operations may not be linearizable

	// A run of real processes starts with Founders, and each process starts with a Boot. An entry's Command is a kind
	// byte followed by the data, and Apply covers all entries up to N.

	Founders // N is a bitmask of the initial members; Server is the run's highest server number
	Sessions // N is the session table's capacity
	Gap      // Text explains that part of the run is missing here
	Transmit // like Send. Text is the encoded message without entries, or "" if its fate is unknown
	Timeout  // timer N fires
	Synced   // the first N Changes since Boot are durable
	Details  // Detail; precedes the same step's Change
	Execute  // the service's result for entry Op.Index; precedes the Apply
	Holds    // a value (as a Put) or session (as a Register) in the last restored snapshot
	kinds
)

// needsServer reports whether events of kind k must name a Server. Client events are validated in codec.operation
// instead.
func (k Kind) needsServer() bool {
	switch k {
	case Boot, Crash, Pause, Links, Send, Deliver, Change, Apply, Restore,
		Founders, Transmit, Timeout, Synced, Details, Execute, Holds:
		return true
	}
	return false
}

// Reasons for a real process's Crash, stored in N.
const (
	Killed = iota
	Stopped
	Unrecorded // its record simply ends
)

// Detail holds the extra state recorded for a real process. Sets of servers are bitmasks.
type Detail struct {
	Leader                     int
	Votes, PreVotes            int
	Voters, Outgoing, Learners int
	ConfigIndex                int
	Base, BaseTerm             int // the snapshot's last index and term
}

// Event is one observation. Kind determines which fields are used, and the rest are zero. For example:
//
//	Event{Kind: Apply, Server: 0, N: 7, Text: "x"}   server 0 applies command x at index 7
//	Event{Kind: Links, Server: 0, N: 0b110}          server 0 can't reach servers 1 and 2
type Event struct {
	Kind   Kind
	At     time.Duration // virtual time, in whole microseconds
	Server int           // None if no server is involved

	N    int
	Text string
	Site string // a location in the observed source code, or Copy

	Message *Message   // for Send and Transmit
	State   *State     // for Change
	Finding *Finding   // for Found
	Op      *Operation // for Call through Contradicts, Execute and Holds
	Detail  *Detail    // for Details
}

// RPC is a message's type.
type RPC int

// The paper's RPCs. Other is an RPC whose fields could not be interpreted.
const (
	Other RPC = iota
	RequestVote
	AppendEntries
	InstallSnapshot
)

// Message is a request or a reply.
type Message struct {
	RPC     RPC
	To      int
	Request int // a reply's request number, or None in a request
	Term    int
	// Index and IndexTerm are lastLogIndex, prevLogIndex or lastIncludedIndex, and its term.
	Index, IndexTerm int
	Commit           int
	Terms            []int  // the entries' terms, as (term, count) pairs
	Last             string // the last entry's command
	OK               bool   // voteGranted or success
	// Latency is the planned time in flight in µs, or 0 if the message is dropped immediately. It only matters for
	// messages that are never delivered.
	Latency int
	// Fresh means that the sender's latest State was read at the time of sending. State can't be read while its lock is
	// held.
	Fresh bool
}

// Count returns the number of entries.
func (m *Message) Count() (n int) {
	for i := 1; i < len(m.Terms); i += 2 {
		n += m.Terms[i]
	}
	return n
}

// Server roles.
const (
	Follower = iota
	Candidate
	Leader
)

// Entry is a log entry. Equal commands are represented by equal strings.
type Entry struct {
	Term    int
	Command string
}

// State is a server's state. The log is stored as a delta from the previous State.
type State struct {
	Term, Vote, Role, Commit int
	// Base is the index before the first entry, or Unknown if the log cannot be read.
	Base int
	// Keep is the number of entries after Base that are unchanged. Entries follow them.
	Keep        int
	Entries     []Entry
	Next, Match []int
	// Source locations of the most recent assignments.
	VoteSite, RoleSite, LogSite, CommitSite string
}

// Log reconstructs a server's log from its successive States.
type Log struct {
	Base    int
	Entries []Entry
}

// Last returns the last index.
func (l *Log) Last() int { return l.Base + len(l.Entries) }

// At returns the entry at index i, if there is one.
func (l *Log) At(i int) (Entry, bool) {
	if i <= l.Base || i > l.Last() {
		return Entry{}, false
	}
	return l.Entries[i-l.Base-1], true
}

// Follow applies the log delta in s. Earlier copies of l remain valid.
//
// For example, if l holds a, b, c after Base 0, a State with Base 1, Keep 1 and entry x leaves b, x.
func (l *Log) Follow(s *State) {
	l.Entries = append(l.entriesAfter(s.Base, s.Keep), s.Entries...)
	l.Base = s.Base
}

// entriesAfter returns the n entries after index, or nil if any are missing.
func (l *Log) entriesAfter(index, n int) []Entry {
	if n <= 0 || index < l.Base || index+n > l.Last() {
		return nil
	}
	entries := l.Entries[index-l.Base:]
	if n < len(entries) {
		return entries[:n:n] // appending must not overwrite entries that copies of l still use
	}
	return entries
}

// Finding is a failure, or a warning that does not fail a test.
type Finding struct {
	Rule    string   `json:"rule"`
	Section string   `json:"section,omitempty"` // section of the Raft paper
	Text    string   `json:"text"`
	Lines   []string `json:"lines,omitempty"` // the evidence, with source locations
	Warning bool     `json:"-"`
}

// CutShort begins a [Remark] that says that the run went on after the tape's end. Stored tapes have no other sign of
// that, so this text is part of the format.
const CutShort = "The recording ends at "
