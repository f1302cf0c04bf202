package history

import (
	"fmt"
	"strings"
)

// nameUnlabelledRows gives each unlabelled diagram row the first unused name among C1, C2 and so on.
func nameUnlabelledRows(ops []Op) {
	taken := map[string]bool{}
	for _, o := range ops {
		taken[strings.ToUpper(o.Client)] = true
	}
	n := 1 // all lower numbers are taken
	for i := range ops {
		o := &ops[i]
		if o.Client == "" && i > 0 && ops[i-1].Line == o.Line {
			o.Client = ops[i-1].Client
		}
		for ; o.Client == ""; n++ {
			if name := fmt.Sprint("C", n); !taken[name] {
				o.Client = name
			}
		}
	}
}

// listClientsAndKeys returns the clients and keys in order of first use.
func listClientsAndKeys(ops []Op) (clients, keys []string) {
	hasClient, hasKey := map[string]bool{}, map[string]bool{}
	for _, o := range ops {
		if !hasClient[o.Client] {
			hasClient[o.Client] = true
			clients = append(clients, o.Client)
		}
		if !hasKey[o.Key] {
			hasKey[o.Key] = true
			keys = append(keys, o.Key)
		}
	}
	return clients, keys
}
