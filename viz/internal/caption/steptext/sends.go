package steptext

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file puts the messages that a server sent into predicates.

func endpointOf(id raft.ID) script.Endpoint { return script.Endpoint{Server: id} }

// sendEffects describes the messages to other servers. It leaves out the reply to the request that has just arrived,
// because the bold line gives its answer.
func sendEffects(d *difference) []string {
	// A leader may send each follower other entries, which would take too long to list.
	const maxBatches = 2
	batches := map[string]bool{}
	for _, m := range d.sent {
		if request, ok := m.Payload.(*raft.AppendEntries); ok && len(request.Entries) > 0 {
			batches[batchNoun(d.view, request.Entries)] = true
		}
	}

	return groupByFormat(d.view, d.sent, func(m *cluster.MessageView) string {
		request, isAppend := m.Payload.(*raft.AppendEntries)
		switch {
		case m.To.Server == raft.None || d.isReply(m):
			return ""
		case !isAppend || len(request.Entries) == 0:
			return sendFormat(m.Payload)
		case len(batches) > maxBatches:
			return "sends entries to %s"
		case len(batches) == 1 && !d.spellsOut && sendsNewEntries(d, request):
			return words.Either(len(request.Entries) == 1, "sends it to %s", "sends them to %s")
		case len(request.Entries) > 1: // "entries 2 to 5 to S1" is hard to read
			return "sends %s " + batchNoun(d.view, request.Entries)
		}
		return "sends " + escapePercent(batchNoun(d.view, request.Entries)) + " to %s"
	})
}

// sendsNewEntries reports whether request carries exactly the entries that the server has just appended, and those are
// the last thing that the card has named.
func sendsNewEntries(d *difference, request *raft.AppendEntries) bool {
	last := request.Entries[len(request.Entries)-1].Index
	hasNoEntries := func(m *cluster.MessageView) bool {
		_, isAppend := m.Payload.(*raft.AppendEntries)
		return !isAppend || isHeartbeat(m.Payload)
	}
	keepsRest := d.now.Raft.Commit == d.was.commit && d.now.Raft.ConfigIndex == d.was.configIndex
	onlyAppends := keepsRest && !slices.ContainsFunc(d.sent, hasNoEntries)
	return onlyAppends && request.Entries[0].Index == d.firstNew && last == d.now.Raft.Last()
}

// tellOptimism tells that a leader has raised a follower's nextIndex on sending entries. Figure 2 waits for the reply.
// The sentence would come with every command, so it ends once the followers have confirmed something and have been sent
// an entry of the leader's term. After that, tellEarlierOptimism takes over.
func tellOptimism(l *line, d *difference) {
	var raising []*cluster.MessageView // the requests whose receivers' nextIndex has risen
	var raisedTo []raft.Index
	raisesAll, isEarlyInTerm := true, false
	for _, m := range d.sent {
		now := facts.Peer(d.now, m.To.Server)
		request, isAppend := m.Payload.(*raft.AppendEntries)
		if !isAppend || len(request.Entries) == 0 || now == nil {
			continue
		}
		was := d.was.peer(now.ID)
		hasMoved := was == nil || was.Next != now.Next
		if !hasMoved || now.Next <= request.Entries[len(request.Entries)-1].Index {
			raisesAll = false
			continue
		}
		raising = append(raising, m)
		raisedTo = append(raisedTo, now.Next)
		isEarlyInTerm = isEarlyInTerm || request.PrevTerm != request.Term || now.Match == 0
	}
	if !isEarlyInTerm {
		return
	}

	raises := "raises nextIndex"
	if !raisesAll {
		raises += " for " + receiversNoun(d.view, raising)
	}
	if slices.Min(raisedTo) == slices.Max(raisedTo) {
		raises += fmt.Sprint(" to ", raisedTo[0])
	}
	l.stateAs(Aside, "Unlike Figure 2, %s %s as it sends", l.subject, raises)
}

// tellEarlierOptimism explains a nextIndex that the leader is about to lower, if the reader may never have seen it rise.
// In Figure 2, nextIndex only passes an entry of the leader's term once the follower has confirmed that entry.
func tellEarlierOptimism(s *serverStep, was *raft.PeerStatus) {
	last := was.Next - 1
	isAhead := last > was.Match && s.was.termAt(last) == s.was.term
	mayBeSet := was.Match == 0 || s.view.BrokenAssumptions // for a new member, or by an action
	if isAhead && !mayBeSet {
		s.stateAs(Aside, "Unlike Figure 2, %s raised nextIndex when it sent entry %d", s.name, last)
	}
}

// sendFormat returns the predicate for a Raft message without entries. Its argument is the receivers.
func sendFormat(payload any) string {
	switch m := payload.(type) {
	case *raft.AppendEntries:
		return "sends a heartbeat to %s"
	case *raft.RequestVote:
		return "sends RequestVote to %s"
	case *raft.RequestVoteReply:
		return words.Either(m.Granted, "sends its vote to %s", "sends its refusal to %s")
	case *raft.AppendEntriesReply:
		return words.Either(m.Success, "sends its confirmation to %s", "sends its refusal to %s")
	case *raft.PreVote:
		return fmt.Sprintf("asks %%s for a pre-vote for term %d", m.Term+1)
	case *raft.InstallSnapshot:
		isWhole := uint64(len(m.Data)) == m.Size
		return words.Either(isWhole, "sends its snapshot to %s", "sends part of its snapshot to %s")
	case *raft.TimeoutNow:
		return "tells %s to start an election"
	}
	return "sends its reply to %s"
}

// replyEffects describes the replies to clients.
func replyEffects(v *cluster.View, sent []*cluster.MessageView) []string {
	return groupByFormat(v, sent, func(m *cluster.MessageView) string {
		reply, ok := m.Payload.(*kv.Reply)
		switch {
		case !ok:
			return ""
		case reply.Status == kv.OK:
			return "answers %s"
		case reply.Status == kv.NotLeader && reply.Leader != raft.None:
			return "tells %s to ask " + words.Name(reply.Leader)
		case reply.Status == kv.Expired:
			return "tells %s that the session has expired"
		}
		return "tells %s to try again"
	})
}

// groupByFormat returns one predicate for all messages with the same format, whose argument is their receivers. It
// skips messages whose format is "".
func groupByFormat(v *cluster.View, messages []*cluster.MessageView, formatOf func(*cluster.MessageView) string) []string {
	var formats []string // in the order of sending
	groups := map[string][]*cluster.MessageView{}
	for _, m := range messages {
		format := formatOf(m)
		if format == "" {
			continue
		}
		if groups[format] == nil {
			formats = append(formats, format)
		}
		groups[format] = append(groups[format], m)
	}

	var predicates []string
	for _, format := range formats {
		predicates = append(predicates, fmt.Sprintf(format, receiversNoun(v, groups[format])))
	}
	return predicates
}

// escapePercent makes a user's text safe to use in a format.
func escapePercent(text string) string { return strings.ReplaceAll(text, "%", "%%") }
