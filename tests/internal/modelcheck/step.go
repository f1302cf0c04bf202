package modelcheck

import (
	"fmt"

	"raftarium/raft"
)

// Kind says what happens to a server in a step.
type Kind uint8

// The kinds of steps. A [Budget] limits those before Deliver, and [Model.Candidates] limits the elections.
const (
	Propose     Kind = iota // a leader gets a command, without the service
	Append                  // the service gets client 1's first request
	NextAppend              // the service gets client 1's second request
	Get                     // the service gets client 2's request
	EarlyGet                // the service gets client 3's request
	Swap                    // the service gets client 4's request
	Transfer                // a leader is asked to hand over to s2
	Reconfigure             // a leader is asked to change the membership
	Heartbeat
	QuorumCheck
	Restart // also a server's first start

	Deliver
	ElectionTimeout
	StickinessTimeout
	TransferTimeout
	FinishWrite

	limitedKinds = Deliver
)

// timers maps the kinds of timeouts to their timers.
var timers = map[Kind]raft.TimerKey{
	Heartbeat:         raft.TimerHeartbeat,
	QuorumCheck:       raft.TimerQuorum,
	ElectionTimeout:   raft.TimerElection,
	StickinessTimeout: raft.TimerStickiness,
	TransferTimeout:   raft.TimerTransfer,
}

// Step is one event at one server.
type Step struct {
	Server raft.ID
	Kind   Kind

	From    raft.ID      // for Deliver
	Message raft.Message // for Deliver; in a script, nil means the last message that From sent to Server
	Config  raft.Config  // for Reconfigure
}

// String describes the step as a sentence.
func (s Step) String() string {
	switch s.Kind {
	case Propose:
		return fmt.Sprintf("%v receives a command", s.Server)
	case Append:
		return fmt.Sprintf("%v receives client 1's Append of %q", s.Server, firstValue)
	case NextAppend:
		return fmt.Sprintf("%v receives client 1's Append of %q", s.Server, nextValue)
	case Get:
		return fmt.Sprintf("%v receives client 2's Get", s.Server)
	case EarlyGet:
		return fmt.Sprintf("%v receives client 3's Get", s.Server)
	case Swap:
		return fmt.Sprintf("%v receives client 4's compare-and-swap", s.Server)
	case Transfer:
		return fmt.Sprintf("%v is asked to hand over to s2", s.Server)
	case Reconfigure:
		return fmt.Sprintf("%v is asked to change the membership to %v", s.Server, &s.Config)
	case Restart:
		return fmt.Sprintf("%v crashes and restarts", s.Server)
	case Deliver:
		return fmt.Sprintf("%v receives %v's %s", s.Server, s.From, describe(s.Message))
	case FinishWrite:
		return fmt.Sprintf("%v finishes a write", s.Server)
	}
	return fmt.Sprintf("%v's %v timer runs out", s.Server, timers[s.Kind])
}

func describe(message raft.Message) string {
	if message == nil {
		return "last message"
	}
	what := message.Kind().String()
	switch m := message.(type) {
	case *raft.RequestVote:
		what = "vote request"
	case *raft.RequestVoteReply:
		what = "refusal to vote"
		if m.Granted {
			what = "vote"
		}
	case *raft.AppendEntries:
		what = fmt.Sprintf("heartbeat after index %d", m.PrevIndex)
		if n := len(m.Entries); n > 0 {
			what = fmt.Sprintf("entries up to index %d", m.Entries[n-1].Index)
		}
	case *raft.AppendEntriesReply:
		what = "rejection"
		if m.Success {
			what = fmt.Sprintf("acknowledgement of index %d", m.Index)
		}
	case *raft.InstallSnapshot:
		what = fmt.Sprintf("snapshot of index %d, starting at byte %d", m.LastIndex, m.Offset)
	}
	return fmt.Sprintf("%s (term %d)", what, message.MessageTerm())
}

// deliveryOf returns the step in which a message arrives.
func deliveryOf(s sent) Step {
	message, err := raft.DecodeMessage([]byte(s.encoded))
	if err != nil {
		panic(fmt.Sprintf("%v sent an invalid message: %v", s.from, err))
	}
	return Step{Server: s.to, Kind: Deliver, From: s.from, Message: message}
}
