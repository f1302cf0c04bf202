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
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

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

// groupBySides orders the servers by the first server that each can reach, so that walls can show a partition.
func groupBySides(nodes []script.Endpoint, last *cluster.View) {
	side := map[script.Endpoint]int{}
	for _, node := range nodes {
		side[node] = slices.IndexFunc(nodes, func(other script.Endpoint) bool { return !last.IsCut(node, other) })
	}
	slices.SortStableFunc(nodes, func(a, b script.Endpoint) int { return side[a] - side[b] })
}

// withClients gives a row to each client that has sent a request. It stands above the servers, unless a partition
// separates it from the first of them.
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
