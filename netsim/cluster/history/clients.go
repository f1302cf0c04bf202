package history

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// This file names the clients of a history, once all its operations are read.

// nameUnlabelledRows gives each row of a diagram that has no label the first free name of C1, C2 and so on.
func (h *History) nameUnlabelledRows() {
	taken := func(name string) bool {
		return slices.ContainsFunc(h.Ops, func(o Op) bool { return strings.EqualFold(o.Client, name) })
	}
	n := 1 // all lower numbers are taken
	for i := range h.Ops {
		o := &h.Ops[i]
		if o.Client == "" && i > 0 && h.Ops[i-1].Line == o.Line {
			o.Client = h.Ops[i-1].Client
		}
		for ; o.Client == ""; n++ {
			if name := fmt.Sprint("C", n); !taken(name) {
				o.Client = name
			}
		}
	}
}

// listClientsAndKeys sets Clients and Keys. It quotes the name of a client that is not printable.
func (h *History) listClientsAndKeys() {
	for i := range h.Ops {
		o := &h.Ops[i]
		if strings.ContainsFunc(o.Client, func(r rune) bool { return !unicode.IsPrint(r) }) {
			o.Client = quoteStart(o.Client)
		}
		if !slices.Contains(h.Clients, o.Client) {
			h.Clients = append(h.Clients, o.Client)
		}
		if !slices.Contains(h.Keys, o.Key) {
			h.Keys = append(h.Keys, o.Key)
		}
	}
}

// beginsWithClient reports whether a line begins with the name of a client, or with a similar one. Such a
// line is a row, even if its operations are unreadable.
func (h *History) beginsWithClient(line string) bool {
	words := bareWords(line)
	if len(words) == 0 {
		return false
	}
	name := words[0].text
	if number := wordAt(words, 1).text; isDigits(number) { // "Client 4"
		name += number
	}
	isLabel := strings.HasPrefix(strings.TrimSpace(line), name+":")
	isNumbered := len(nameStem(name)) < len(name)

	usualNames := []string{"c", "client"}
	return slices.ContainsFunc(append(usualNames, h.Clients...), func(client string) bool {
		sameName := name == client && len(name) > 1                                   // a single letter may be the article "A"
		samePattern := nameStem(client) == nameStem(name) && (isNumbered || isLabel)  // "P4" beside P1
		bothLetters := isLabel && len(name) == 1 && len(client) == 1 && client != "c" // "B:" beside A
		return sameName || samePattern || bothLetters
	})
}

// nameStem returns "client" for "Client 4".
func nameStem(name string) string { return strings.ToLower(strings.TrimRight(name, "0123456789 ")) }
