// Package focus describes how a lesson narrows the display to what its notes talk about.
package focus

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// Focus says how a lesson's display differs from free play. The zero value changes nothing.
type Focus struct {
	// Places, if not empty, pins each server to a slot on the ring, even during a partition.
	Places map[raft.ID]int
	// Unmentioned is the set of details to omit.
	Unmentioned Details
	// Cells, if not empty, lists the log cells to outline instead of the entry that the caption is about.
	Cells []Cells
	// Servers lists the servers to circle, besides the one that the caption is about.
	Servers []raft.ID
	// Remark replaces the note beside one server's log.
	Remark Remark
	// Since is the event at which the lesson last paused, or 0. Entries overwritten before then are hidden, unless
	// they're the most recent or the caption is about them. With Evidence, the most recent are hidden too.
	Since netsim.EventID
	// Heartbeats makes heartbeats as visible as other messages.
	Heartbeats bool
	// Evidence is for a user who has to judge the run. It draws the commit indexes even without the tools, and omits the
	// remarks beside the logs.
	Evidence bool
	// Room is the space that the logs reserve from the start.
	Room Room
}

// Remark is a few words beside a server's log. The zero value is none.
type Remark struct {
	Server raft.ID
	Text   string
	Short  string // replaces Text if that doesn't fit
}

// Room is the size to which a table of logs will grow. Reserving it keeps the cells from changing their size.
type Room struct {
	Servers int
	Last    raft.Index // the last index
}

// Cells is an inclusive range of entries in a server's log.
type Cells struct {
	Server   raft.ID
	From, To raft.Index
	// Overwritten selects the entries that the server lost at these indexes, rather than its current ones.
	Overwritten bool
}

// Details is a bitmask of optional display details.
type Details uint8

// The details that a lesson may leave out.
const (
	Logs       Details = 1 << iota // the whole log table; the cluster takes over its space
	Values                         // the column showing the key's value
	Conflicts                      // the remark that an entry differs from the committed one; its outline stays
	CommitRule                     // the remark that a leader needs an entry of its own term (section 5.4.2)
	Votes                          // the "voted for S1" tag after S1 has won
	Voters                         // each server's voters during a membership change, and the line that names them afterwards

	AllDetails = Logs | Values | Conflicts | CommitRule | Votes | Voters
)

// Shows reports whether detail d is displayed.
func (f *Focus) Shows(d Details) bool { return f.Unmentioned&d == 0 }
