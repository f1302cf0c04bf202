package spy

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// HasLog reports whether the log in the node's memory has exactly these terms.
func (p *Probe) HasLog(terms ...raft.Term) bool {
	return slices.EqualFunc(p.Status().Log, terms, func(e raft.Entry, term raft.Term) bool { return e.Term == term })
}

// LogInWords describes the log in the node's memory: "a log with the terms 1 1 2".
func (p *Probe) LogInWords() string {
	var terms []string
	for _, e := range p.Status().Log {
		terms = append(terms, fmt.Sprint(e.Term))
	}
	if len(terms) == 0 {
		return "an empty log"
	}
	return "a log with the terms " + strings.Join(terms, " ")
}

// ReplyInWords describes the first AppendEntriesReply to a leader: "a reply with Success true and Index 2".
func (e *Effects) ReplyInWords(leader raft.ID) string {
	replies := Sent[*raft.AppendEntriesReply](e, leader)
	if len(replies) == 0 {
		return "no reply"
	}
	return fmt.Sprintf("a reply with Success %t and Index %d", replies[0].Success, replies[0].Index)
}
