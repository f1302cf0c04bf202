// Package names formats servers, links, times and user-supplied text for display.
package names

import (
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Servers formats a list of servers: "S1 S3".
func Servers(ids []raft.ID) string {
	list := make([]string, len(ids))
	for i, id := range ids {
		list[i] = words.Name(id)
	}
	return strings.Join(list, " ")
}

// Endpoint returns the name of a server or a client.
func Endpoint(e script.Endpoint) string {
	if e.Client != 0 {
		return words.Client(e.Client)
	}
	return words.Name(e.Server)
}

// Link returns the name of one direction of a link: "S1 → S2".
func Link(from, to script.Endpoint) string { return Endpoint(from) + " → " + Endpoint(to) }

// Event formats an event or message ID.
func Event(id netsim.EventID) string { return strconv.FormatUint(uint64(id), 10) }

var numberWords = [...]string{"Zero", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine", "Ten", "Eleven", "Twelve"}

// OpeningNumber formats n for the start of a sentence, spelling out numbers up to twelve.
func OpeningNumber(n int) string {
	if n < len(numberWords) {
		return numberWords[n]
	}
	return strconv.Itoa(n)
}
