// Package rows draws figures that have one row per server or client. A book chapter or teacher's lesson chooses the
// columns: the log, disk and memory, values, session table or voter lists.
//
// Drawing a film takes four steps:
//
//  1. [Record] plays the run and collects what a single view can't tell, such as which messages have arrived.
//  2. [History.Describe] turns each frame into a [Table], which holds its content but no coordinates.
//  3. [Arrange] finds one [Layout] for all the tables, so that nothing jumps between frames.
//  4. [Layout.Draw] paints a table.
//
// A wall is the dashed line between the sides of a partition, a stub is the "…" box that stands for omitted entries,
// and a note is a mark's label. A beat is a point where the film pauses, a mark is a highlight there, and the ring is
// the visualizer's cluster view.
package rows

import (
	"slices"
	"strconv"

	"raftarium/cmd/internal/article"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Endpoint converts an author's node to a simulation endpoint.
func Endpoint(n article.Node) script.Endpoint {
	if n.IsClient {
		return script.Endpoint{Client: kv.ClientID(n.ID)}
	}
	return script.Endpoint{Server: raft.ID(n.ID)}
}

// label is one or two lines of text. The title is bold.
type label struct{ title, detail string }

// tone selects the colour of text, an arrow or a mark.
type tone int

const (
	toneNeutral tone = iota
	toneDim
	toneMarked
	toneAccepted
	toneRefused
	toneHarm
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

// formatServers formats ids compactly: "S1 S3", "S1–S5" or "S1, 3, 4".
func formatServers(ids []raft.ID) (list string) {
	const mostFullNames = 2
	n := len(ids)
	if n > mostFullNames && ids[n-1] == ids[0]+raft.ID(n-1) && slices.IsSorted(ids) {
		return words.Name(ids[0]) + "–" + words.Name(ids[n-1])
	}
	for i, id := range ids {
		if i == 0 || n <= mostFullNames {
			list = words.JoinNonEmpty(" ", list, words.Name(id))
		} else {
			list += ", " + strconv.Itoa(int(id))
		}
	}
	return list
}

func quoted(value []byte) string { return "“" + string(value) + "”" }

func formatTerm(term raft.Term) string { return "term " + number(term) }

// groupBySides sorts nodes by the first server that each can reach, so that walls can separate the sides of a
// partition.
func groupBySides(nodes []script.Endpoint, last *cluster.View) {
	side := map[script.Endpoint]int{}
	for _, node := range nodes {
		side[node] = slices.IndexFunc(nodes, func(other script.Endpoint) bool { return !last.IsCut(node, other) })
	}
	slices.SortStableFunc(nodes, func(a, b script.Endpoint) int { return side[a] - side[b] })
}

// withClients adds a row for each client that has sent a request. Clients go above the servers, or below if they're cut
// off from the first server.
func withClients(servers []script.Endpoint, traffic *Traffic, last *cluster.View) []script.Endpoint {
	var above, below []script.Endpoint
	for i := range last.Clients {
		client := script.Endpoint{Client: last.Clients[i].ID}
		if !traffic.hasSent(client) {
			continue
		}
		if last.IsCut(client, servers[0]) {
			below = append(below, client)
		} else {
			above = append(above, client)
		}
	}
	return slices.Concat(above, servers, below)
}
