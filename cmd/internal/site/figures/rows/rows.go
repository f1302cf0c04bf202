// Package rows draws the figures in which each server and each client is a row. A chapter of the book or a teacher's lesson
// chooses the columns: the log, the disk and the memory, the values, the session table, or the lists of voters.
//
// A film takes four steps:
//
//  1. [Record] plays the run, and keeps the facts that a single view lacks, such as the messages that have arrived.
//  2. [History.Describe] turns each instant into a [Table], which has the texts of the picture but no coordinates.
//  3. [Arrange] finds one [Layout] for all tables of the film, so that nothing jumps.
//  4. [Layout.Draw] paints a table.
package rows

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/internal/words"
	"raftarium/kv"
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

// Endpoint returns the server or the client that an author names.
func Endpoint(n article.Node) script.Endpoint {
	if n.IsClient {
		return script.Endpoint{Client: kv.ClientID(n.ID)}
	}
	return script.Endpoint{Server: raft.ID(n.ID)}
}

// label is a text of one or two lines. The title is bold.
type label struct{ title, detail string }

// tone selects the colour of a text, an arrow or a mark.
type tone int

const (
	neutral tone = iota
	quiet
	marked
	agreeing
	refusing
	harmful
)

func number[T ~int | ~uint8 | ~uint16 | ~uint32 | ~uint64](n T) string {
	return strconv.FormatUint(uint64(n), 10)
}

func nameOf(e script.Endpoint) string {
	if e.Server == raft.None {
		return "C" + strconv.Itoa(int(e.Client))
	}
	return words.Name(e.Server)
}

// listOf returns the names of some servers in little room: "S1 S3", "S1–S5" or "S1, 3, 4".
func listOf(ids []raft.ID) (list string) {
	const mostFullNames = 2
	n := len(ids)
	if n > mostFullNames && ids[n-1] == ids[0]+raft.ID(n-1) && slices.IsSorted(ids) {
		return words.Name(ids[0]) + "–" + words.Name(ids[n-1])
	}
	for i, id := range ids {
		if i == 0 || n <= mostFullNames {
			list = joined(" ", list, words.Name(id))
		} else {
			list += ", " + strconv.Itoa(int(id))
		}
	}
	return list
}

func quoted(value []byte) string { return "“" + string(value) + "”" }

func termWord(term raft.Term) string { return "term " + number(term) }

// joined returns the texts that are not empty, with a separator between them. It may change texts.
func joined(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), separator)
}
