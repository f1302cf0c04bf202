package rows

import (
	"raftarium/cmd/internal/article"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Options has an author's choices for all frames of a figure.
type Options struct {
	article.View
	article.RowParts
	// Nodes has the rows, from the top. If it is empty, all servers have one.
	Nodes []script.Endpoint
	// Automatic lets the run choose the rows. Each client that sends a request has one, and the servers on one side of
	// a partition are neighbours.
	Automatic bool

	// The figure omits the overwrites up to the event FirstBeat. Of those up to PreviousStop, it keeps only the latest one,
	// and that of the index Subject. Each of the three may be 0.
	FirstBeat, PreviousStop netsim.EventID
	Subject                 raft.Index
}

// besideRing reports whether the figure also has the ring. That shows the roles, the terms, the clients and the
// messages, so the rows leave them out.
func (o *Options) besideRing() bool { return o.Cluster }

// omitsEntries reports whether a stub stands for the entries before From, or for those after a snapshot.
func (o *Options) omitsEntries() bool { return (o.Logs && o.From > 1) || (o.Snapshots && !o.Logs) }

// showsCommits reports whether a cell says that its server knows it to be committed. That knowledge is only in memory, so
// the cells in the box of a disk are plain, and stay the same in a crash.
func (o *Options) showsCommits() bool { return o.Logs && !o.Plain && !o.Disk }

// showsVotes reports whether the rows say how each server has answered a candidate.
func (o *Options) showsVotes() bool { return o.Refusals && !o.Accepted }
