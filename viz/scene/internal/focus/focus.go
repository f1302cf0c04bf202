// Package focus describes how a lesson narrows the picture to the things that its notes speak of.
package focus

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// Focus has the differences between the picture of a lesson and that of free play. The zero Focus has none.
type Focus struct {
	// Places, if not empty, has the place of each server on the ring. A partition then moves no server.
	Places map[raft.ID]int
	// Unmentioned has the details that the picture leaves out.
	Unmentioned Details
	// Cells, if not empty, has the log cells that get a frame. They replace the frame around the entry that the
	// caption is about.
	Cells []Cells
	// Since is the event of the previous stop, at which the lesson last paused, or 0. Entries that were
	// overwritten before it leave the picture, unless they are the latest or the caption is about them.
	Since netsim.EventID
	// Heartbeats makes heartbeats as visible as other messages.
	Heartbeats bool
}

// Cells is a range of the entries in a server's log. It includes both ends.
type Cells struct {
	Server   raft.ID
	From, To raft.Index
	// Overwritten means the entries that the server has lost at these indexes, and not those that it has now.
	Overwritten bool
}

// Details is a set of details of the picture.
type Details uint8

// The details that a lesson may leave out.
const (
	Logs       Details = 1 << iota // the whole table, whose room the cluster gets
	Values                         // the column with the value of the key
	Conflicts                      // the remark that an entry differs from the committed one; its outline stays
	CommitRule                     // the remark that a leader needs an entry of its own term (section 5.4.2)
	Votes                          // the tag "voted for S1" after S1 has won

	AllDetails = Logs | Values | Conflicts | CommitRule | Votes
)

// Shows reports whether the picture has a detail.
func (f *Focus) Shows(d Details) bool { return f.Unmentioned&d == 0 }
