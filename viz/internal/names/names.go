// Package names formats servers, clients, times and the user's texts for the interface.
package names

import (
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Server returns the name of a server: "S1".
func Server(id raft.ID) string { return "S" + strconv.Itoa(int(id)) }

// Servers formats a list of servers: "S1 S3".
func Servers(ids []raft.ID) string {
	words := make([]string, len(ids))
	for i, id := range ids {
		words[i] = Server(id)
	}
	return strings.Join(words, " ")
}

// Client returns the name of a client: "C2".
func Client(id kv.ClientID) string { return "C" + strconv.Itoa(int(id)) }

// Endpoint returns the name of a server or a client.
func Endpoint(e script.Endpoint) string {
	if e.Client != 0 {
		return Client(e.Client)
	}
	return Server(e.Server)
}

// Link returns the name of one direction of a link: "S1 → S2".
func Link(from, to script.Endpoint) string { return Endpoint(from) + " → " + Endpoint(to) }

// Event formats the number of an event or a message.
func Event(id netsim.EventID) string { return strconv.FormatUint(uint64(id), 10) }

var numberWords = [...]string{"Zero", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine", "Ten", "Eleven", "Twelve"}

// OpeningNumber returns a count for the start of a sentence, which spells it up to twelve.
func OpeningNumber(n int) string {
	if n < len(numberWords) {
		return numberWords[n]
	}
	return strconv.Itoa(n)
}
