package spy

import (
	"fmt"
	"slices"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// Effects adds query helpers to [raft.Effects].
type Effects struct{ raft.Effects }

// Add appends the effects of a later step.
func (e *Effects) Add(later *Effects) {
	e.Saves = append(e.Saves, later.Saves...)
	e.Timers = append(e.Timers, later.Timers...)
	e.Applies = append(e.Applies, later.Applies...)
	e.Answers = append(e.Answers, later.Answers...)
	e.Sends = append(e.Sends, later.Sends...)
}

// Granted reports whether the effects contain a vote for candidate.
func (e *Effects) Granted(candidate raft.ID) bool {
	return slices.ContainsFunc(Sent[*raft.RequestVoteReply](e, candidate), func(m *raft.RequestVoteReply) bool { return m.Granted })
}

// Acknowledged reports whether a reply to leader acknowledges the entries up to index.
func (e *Effects) Acknowledged(leader raft.ID, index raft.Index) bool {
	return slices.ContainsFunc(Sent[*raft.AppendEntriesReply](e, leader), func(m *raft.AppendEntriesReply) bool {
		return m.Success && m.Index >= index
	})
}

// SetsTimer reports whether the effects start the given timer.
func (e *Effects) SetsTimer(key raft.TimerKey) bool {
	return slices.ContainsFunc(e.Timers, func(t raft.Timer) bool { return t.Key == key && !t.Cancel })
}

// Answer returns the last answer to request h, or nil.
func (e *Effects) Answer(h raft.Handle) *raft.Answer {
	for i := range slices.Backward(e.Answers) {
		if e.Answers[i].Handle == h {
			return &e.Answers[i]
		}
	}
	return nil
}

// Outcome describes the last answer to request h, or returns "no answer".
func (e *Effects) Outcome(h raft.Handle) string {
	if a := e.Answer(h); a != nil {
		return fmt.Sprintf("the answer %q", a.Outcome)
	}
	return "no answer"
}

// Answered reports whether the last answer to request h has one of the given outcomes.
func (e *Effects) Answered(h raft.Handle, outcomes ...raft.Outcome) bool {
	a := e.Answer(h)
	return a != nil && slices.Contains(outcomes, a.Outcome)
}

// ExpectOutcome checks that the last answer to request h has one of the given outcomes. A report names only the first.
func (e *Effects) ExpectOutcome(m Mismatch, h raft.Handle, outcomes ...raft.Outcome) {
	m.Require(e.Answered(h, outcomes...), "the answer "+describe.GoName(outcomes[0]), e.Outcome(h))
}

// ReplyInWords describes the first AppendEntriesReply to leader, as in "a reply with Success true and Index 2".
func (e *Effects) ReplyInWords(leader raft.ID) string {
	replies := Sent[*raft.AppendEntriesReply](e, leader)
	if len(replies) == 0 {
		return "no reply"
	}
	return fmt.Sprintf("a reply with Success %t and Index %d", replies[0].Success, replies[0].Index)
}

// Sent returns the messages of type M sent to the given server.
func Sent[M raft.Message](e *Effects, to raft.ID) (list []M) {
	for _, s := range e.Sends {
		if m, ok := s.Msg.(M); ok && s.To == to {
			list = append(list, m)
		}
	}
	return list
}
