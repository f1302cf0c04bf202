package history

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// nameUnlabelledRows gives each unlabelled diagram row the first unused name among C1, C2 and so on.
func nameUnlabelledRows(ops []Op) {
	taken := func(name string) bool {
		return slices.ContainsFunc(ops, func(o Op) bool { return strings.EqualFold(o.Client, name) })
	}
	n := 1 // all lower numbers are taken
	for i := range ops {
		o := &ops[i]
		if o.Client == "" && i > 0 && ops[i-1].Line == o.Line {
			o.Client = ops[i-1].Client
		}
		for ; o.Client == ""; n++ {
			if name := fmt.Sprint("C", n); !taken(name) {
				o.Client = name
			}
		}
	}
}

// listClientsAndKeys returns the clients and keys in order of first use. It also quotes unprintable client names in
// ops.
func listClientsAndKeys(ops []Op) (clients, keys []string) {
	for i := range ops {
		o := &ops[i]
		if strings.ContainsFunc(o.Client, func(r rune) bool { return !unicode.IsPrint(r) }) {
			o.Client = quoteExcerpt(o.Client)
		}
		if !slices.Contains(clients, o.Client) {
			clients = append(clients, o.Client)
		}
		if !slices.Contains(keys, o.Key) {
			keys = append(keys, o.Key)
		}
	}
	return clients, keys
}

// beginsWithClient reports whether a line starts with something like a client's name. Such a line is a malformed row
// rather than prose.
func beginsWithClient(clients []string, line string) bool {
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
	return slices.ContainsFunc(append(usualNames, clients...), func(client string) bool {
		sameName := name == client && len(name) > 1                                   // a single letter may be the article "A"
		samePattern := nameStem(client) == nameStem(name) && (isNumbered || isLabel)  // "P4" beside P1
		bothLetters := isLabel && len(name) == 1 && len(client) == 1 && client != "c" // "B:" beside A
		return sameName || samePattern || bothLetters
	})
}

// nameStem returns "client" for "Client 4".
func nameStem(name string) string { return strings.ToLower(strings.TrimRight(name, "0123456789 ")) }
