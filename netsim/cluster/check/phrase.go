package check

import (
	"fmt"

	"raftarium/raft"
)

// phrase is a violation's text, or a part of it, with the set of servers that it names.
type phrase struct {
	text  string
	named uint32
}

// newPhrase is like fmt.Sprintf, but uses display names for servers and clients. It finds the servers among the
// arguments, including those in other phrases. It modifies args.
func newPhrase(format string, args ...any) phrase {
	var p phrase
	for i, arg := range args {
		args[i] = displayName(arg)
		switch arg := arg.(type) {
		case raft.ID:
			p.named |= bit(arg)
		case phrase:
			p.named |= arg.named
		}
	}
	p.text = fmt.Sprintf(format, args...)
	return p
}

func (p phrase) String() string { return p.text }
