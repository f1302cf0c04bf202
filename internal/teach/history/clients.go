package history

import (
	"fmt"
	"regexp"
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

// plainName matches a client's label that has no room for a remark: "Bob", "(a)", "Client 1" or "Process A".
var plainName = regexp.MustCompile(`^\(?[^\s\pZ():（）]+([\s\pZ]+(\pN+|\pL))?\)?$`)

// unreadLabels returns the labels that are more than a name, one for each row.
func unreadLabels(ops []Op) (unread []UnreadLine) {
	for i, o := range ops {
		beginsRow := i == 0 || ops[i-1].Line != o.Line
		if beginsRow && !plainName.MatchString(o.Client) {
			hint := "a label is one name, like `Bob` or `Client 1`. In a diagram, leave spaces in place of the rest, so that the bars don't move"
			unread = append(unread, UnreadLine{o.Line, o.Client, hint})
		}
	}
	return unread
}
