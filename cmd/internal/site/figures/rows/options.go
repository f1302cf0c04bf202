package rows

import (
	"raftarium/cmd/internal/article"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Options holds the author's settings, which apply to every frame of a figure.
type Options struct {
	article.View
	article.RowParts
	// Nodes lists the rows from top to bottom. The default is one row per server.
	Nodes []script.Endpoint
	// Automatic derives the rows from the run: each client that sends a request gets one, and servers on the same side
	// of a partition are kept together.
	Automatic bool

	// Overwrites up to event FirstBeat are hidden. Those up to event PreviousStop are hidden too, except for the latest
	// and any at index Subject. Any of the three fields may be 0.
	FirstBeat, PreviousStop netsim.EventID
	Subject                 raft.Index
}

// besideRing reports whether the figure also shows the ring. If so, the rows leave the roles, terms, clients and
// messages to it.
func (o *Options) besideRing() bool { return o.Cluster }

// omitsEntries reports whether a stub stands for the entries before From, or for those after a snapshot.
func (o *Options) omitsEntries() bool { return (o.Logs && o.From > 1) || (o.Snapshots && !o.Logs) }

// showsCommits reports whether cells show which entries their server knows are committed. That knowledge is volatile,
// so cells inside a disk box are plain and look the same after a crash.
func (o *Options) showsCommits() bool { return o.Logs && !o.Plain && !o.Disk }

// showsVotes reports whether the rows show each server's reply to a candidate.
func (o *Options) showsVotes() bool { return o.Refusals && !o.Accepted }
