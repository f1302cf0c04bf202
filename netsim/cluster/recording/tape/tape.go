// Package tape defines the observed events of a Raft that runs outside the simulation, and their
// binary encoding. It imports only the standard library, because it is also compiled into the
// observed program. A tape is the sequence of these events for one run.
//
// Servers are numbered from 0, as in the course labs.
package tape

import "time"

// MaxServers is the size limit of a cluster.
const MaxServers = 25

// Special values of numeric fields.
const (
	None    = -1 // no server
	Unknown = -2 // the value could not be read
)

// Copy is the Site of a Send that the network makes: a duplicate of an earlier message.
const Copy = "duplicate"

// Kind is the type of an event.
type Kind uint8

// The kinds of events, with the fields that they use besides At and Server. Files store their numbers,
// so add a new one just before kinds. It may use N and Text; other fields need a case in codec.event.
const (
	Boot     Kind = iota // N is the size of the cluster
	Crash                // N is the reason, for a real process
	Pause                // N is 1 for a pause and 0 for its end
	Links                // N has a bit for each server that Server cannot reach
	Send                 // Message, and its source location as Site. Messages are numbered from 0
	Deliver              // N is the number of the message
	Change               // State
	Apply                // N is the index and Text the command; Site
	Restore              // the service takes over a snapshot up to index N; Site
	Print                // Text is a line of output
	Found                // Finding; Text is the violated property that the stage names, or ""
	Finished             // the test has ended; N is 1 if it failed
	Judged               // Text is a property that was checked
	Remark               // Text describes the recording
	Unread               // Text is the name of a field of Figure 2 that could not be read
	Seed                 // Text is the seed of the run
	Evidence             // Text is a line of the failure about the event before this one
	Stall                // a goroutine waits before the operation Text at Site; N is 0, then the delay in µs. Not in recordings

	// The events of clients have Op, with Client and Seq. Those between Call and Return also have
	// Op.Try, and Server is the receiver of that try. A message without an arrival is lost.

	Call           // a client begins an operation: Method, Key, Value, Old, Version
	Request        // it sends a try; Text has the arguments; Site
	RequestArrives // the server's handler starts
	Propose        // the leader appends an entry for the try: Index, Term; Text is its command, as in Apply; Site
	Reply          // the handler ends; Text has the reply's fields. Status, Value, Version and Index, if known
	ReplyArrives   // the client gets the reply
	Return         // the operation ends: Status, Value, Version; Text is the service's name of the status, or ""

	Contradicts // the operation Op is a part of the contradiction in the next Found
	Unordered   // Text is the reason why the operations on the tape need not have a linearization

	// A run of real processes begins with Founders, and each process with a Boot. The Command of an
	// entry is its kind in one byte, and its data. Apply covers all entries up to N.

	Founders // N is the set of the first members, and Server the highest of the run
	Sessions // N is the size limit of the session table
	Gap      // Text states that a part of the run is missing here
	Transmit // like Send. Text is the encoded message without entries, or "" if its fate is unknown
	Timeout  // the timer N runs out
	Synced   // the disk has the first N Changes since the Boot
	Details  // Detail; it precedes the Change of its step
	Execute  // the service's report on the entry Op.Index; it precedes the Apply
	Holds    // the snapshot of the last Restore has a value, as a Put, or a session, as a Register
	kinds
)

// needsServer reports whether Server must not be None. codec.operation has the rule for the events of clients.
func (k Kind) needsServer() bool {
	switch k {
	case Boot, Crash, Pause, Links, Send, Deliver, Change, Apply, Restore,
		Founders, Transmit, Timeout, Synced, Details, Execute, Holds:
		return true
	}
	return false
}

// The values of N in the Crash of a real process.
const (
	Killed = iota
	Stopped
	Unrecorded // only its record ends
)

// Detail has the state of a real process beyond State. Sets have a bit for each server.
type Detail struct {
	Leader                     int
	Votes, PreVotes            int
	Voters, Outgoing, Learners int
	ConfigIndex                int
	Base, BaseTerm             int // the last entry of the snapshot
}

// Event is one observation. Its Kind states which fields it uses, and the others are zero. For example:
//
//	Event{Kind: Apply, Server: 0, N: 7, Text: "x"}   server 0 applies the command x at index 7
//	Event{Kind: Links, Server: 0, N: 0b110}          server 0 cannot reach the servers 1 and 2
type Event struct {
	Kind   Kind
	At     time.Duration // virtual time, in whole microseconds
	Server int           // None if the event belongs to no server

	N    int
	Text string
	Site string // a location in the observed source code, or Copy

	Message *Message   // of a Send or a Transmit
	State   *State     // of a Change
	Finding *Finding   // of a Found
	Op      *Operation // of the kinds from Call to Contradicts, of an Execute or a Holds
	Detail  *Detail    // of a Details
}

// RPC is the meaning of a message.
type RPC int

// The RPCs of the paper. Other is an RPC whose fields could not be interpreted.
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
	Request int // for a reply, the number of its request; otherwise None
	Term    int
	// Index and IndexTerm are lastLogIndex, prevLogIndex or lastIncludedIndex, and its term.
	Index, IndexTerm int
	Commit           int
	Terms            []int  // of the entries: pairs of a term and a number of entries
	Last             string // command of the last entry
	OK               bool   // voteGranted or success
	// Latency is the planned time in flight in µs, or 0 if the network drops the message at once.
	// It matters only for a message without a Deliver.
	Latency int
	// Fresh means that the sender's last State is from this instant. A state cannot be read
	// while its lock is held.
	Fresh bool
}

// Count returns the number of entries.
func (m *Message) Count() (n int) {
	for i := 1; i < len(m.Terms); i += 2 {
		n += m.Terms[i]
	}
	return n
}

// The roles of a server.
const (
	Follower = iota
	Candidate
	Leader
)

// Entry is a log entry. Equal commands have equal texts.
type Entry struct {
	Term    int
	Command string
}

// State is the state of a server, with its log as a difference from the previous State.
type State struct {
	Term, Vote, Role, Commit int
	// Base is the index before the first entry, or Unknown if the log cannot be read.
	Base int
	// Keep is the number of entries after Base that are unchanged. Entries follow them.
	Keep        int
	Entries     []Entry
	Next, Match []int
	// The source locations of the last assignments.
	VoteSite, RoleSite, LogSite, CommitSite string
}

// Log is a log that follows the States of a server.
type Log struct {
	Base    int
	Entries []Entry
}

// Last returns the last index.
func (l *Log) Last() int { return l.Base + len(l.Entries) }

// At returns the entry at an index, if the log has one.
func (l *Log) At(i int) (Entry, bool) {
	if i <= l.Base || i > l.Last() {
		return Entry{}, false
	}
	return l.Entries[i-l.Base-1], true
}

// Follow applies a State. Earlier copies of l stay valid.
//
// If l has a, b, c after Base 0, then a State with Base 1, Keep 1 and the entry x leaves b, x.
func (l *Log) Follow(s *State) {
	l.Entries = append(l.entriesAfter(s.Base, s.Keep), s.Entries...)
	l.Base = s.Base
}

// entriesAfter returns the n entries after an index, or nil unless the log has them all.
func (l *Log) entriesAfter(index, n int) []Entry {
	if n <= 0 || index < l.Base || index+n > l.Last() {
		return nil
	}
	entries := l.Entries[index-l.Base:]
	if n < len(entries) {
		return entries[:n:n] // an append must not overwrite the later entries, which copies of l still have
	}
	return entries
}

// Finding is a failure, or a warning that does not fail a test.
type Finding struct {
	Rule    string   `json:"rule"`
	Section string   `json:"section,omitempty"` // of the Raft paper
	Text    string   `json:"text"`
	Lines   []string `json:"lines,omitempty"` // the evidence, with source locations
	Warning bool     `json:"-"`
}
