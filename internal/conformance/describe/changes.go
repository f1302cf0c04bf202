package describe

// This file describes changes to the state that Inspect reports. It sees only the state before and after a step, so it
// mustn't claim an action for an unchanged value.

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"raftarium/raft"
)

// Changes describes how a step changed a node's status. ev may be nil.
func Changes(ev raft.Event, out *raft.Effects, before, after *raft.Status) []string {
	return nodeStep{event: ev, out: out, before: before, after: after}.describeChanges()
}

// CopyStatus returns a copy of st that the node's next step can't modify, to pass to [Changes].
func CopyStatus(st raft.Status) raft.Status {
	st.Log = slices.Clone(st.Log)
	st.Votes = slices.Clone(st.Votes)
	st.Peers = slices.Clone(st.Peers)
	st.Config.Voters = slices.Clone(st.Config.Voters)
	return st
}

// nodeStep is one step of a node, with its state before and after.
type nodeStep struct {
	event         raft.Event
	out           *raft.Effects
	before, after *raft.Status
}

// describeChanges describes the step's state changes. Related changes share a phrase, because space in a report is
// limited.
func (s nodeStep) describeChanges() []string {
	return slices.Concat(
		JoinPhrases(s.roleChange(), s.voteChange(), s.leaderChange(), s.tallyChange()),
		s.logChanges(),
		JoinPhrases(append(s.peerChanges(), s.commitChange(), s.otherChanges())...))
}

// JoinPhrases joins the non-empty parts into a single phrase, or returns nil if there are none.
func JoinPhrases(parts ...string) []string {
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	if len(parts) == 0 {
		return nil
	}
	return []string{strings.Join(parts, ", ")}
}

func (s nodeStep) isStart() bool {
	_, ok := s.event.(*raft.Start)
	return ok
}

func (s nodeStep) hasNewTerm() bool { return s.after.Term != s.before.Term }

func (s nodeStep) roleChange() string {
	hasNewRole := s.after.Role != s.before.Role
	switch {
	case !hasNewRole && !s.hasNewTerm():
		return ""
	case s.isStart():
		return fmt.Sprintf("begin as a %v in term %d", s.after.Role, s.after.Term)
	case hasNewRole:
		return fmt.Sprintf("become a %v in term %d", s.after.Role, s.after.Term)
	}
	return fmt.Sprintf("move to term %d as a %v", s.after.Term, s.after.Role)
}

func (s nodeStep) voteChange() string {
	vote := s.after.Vote
	isSame := vote == s.before.Vote
	switch {
	case isSame && (vote == raft.None || !s.hasNewTerm()):
		return ""
	case vote == raft.None:
		return "forget its vote"
	case s.isStart():
		return "have a vote for " + Server(vote)
	case isSame && !s.votesFor(vote):
		return "keep its vote for " + Server(vote)
	}
	return "record a vote for " + Server(vote)
}

// votesFor reports whether a step into a new term cast a vote for candidate. The state alone can't tell us if the old
// term's vote was the same.
func (s nodeStep) votesFor(candidate raft.ID) bool {
	if _, isTimeout := s.event.(*raft.TimerFired); isTimeout || s.hasWonPreVote() {
		return candidate == s.after.ID
	}
	return slices.ContainsFunc(s.out.Sends, func(send raft.Send) bool {
		reply, ok := send.Msg.(*raft.RequestVoteReply)
		return ok && send.To == candidate && reply.Granted
	})
}

// hasWonPreVote reports whether the event is the reply that starts the real election.
func (s nodeStep) hasWonPreVote() bool {
	delivery, ok := s.event.(*raft.Deliver)
	return ok && delivery.Msg.Kind() == raft.KindPreVoteReply && s.after.Role == raft.Candidate
}

func (s nodeStep) leaderChange() string {
	switch s.after.Leader {
	case s.before.Leader:
		return ""
	case raft.None:
		return "forget the leader"
	}
	return fmt.Sprintf("record %s as the leader", Server(s.after.Leader))
}

// tallyChange describes a change in a candidate's vote count. Clearing it when the candidacy ends isn't worth
// mentioning.
func (s nodeStep) tallyChange() string {
	votes := slices.Sorted(slices.Values(s.after.Votes))
	isSame := slices.Equal(votes, slices.Sorted(slices.Values(s.before.Votes)))
	switch {
	case len(votes) == 0 && !isSame && s.after.Role == raft.Candidate:
		return "count no votes"
	case len(votes) == 0 || (isSame && !s.hasNewTerm()):
		return ""
	case len(votes) == 1:
		return "count a vote from " + Server(votes[0])
	}
	return "count votes from " + Servers(votes)
}

func (s nodeStep) logChanges() (did []string) {
	switch snapshot := s.after.Snapshot; {
	case snapshot == s.before.Snapshot:
	case snapshot == raft.SnapshotStatus{}:
		did = append(did, "drop its snapshot")
	default:
		did = append(did, fmt.Sprintf("switch to a snapshot up to entry %d of term %d", snapshot.Index, snapshot.Term))
	}

	if removed := missingFrom(s.after.Log, s.before.Log); len(removed) > 0 {
		did = append(did, fmt.Sprintf("remove %s from its log", Entries(removed)))
	}
	if added := missingFrom(s.before.Log, s.after.Log); len(added) > 0 {
		did = append(did, fmt.Sprintf("add %s to its log", Entries(added)))
	}
	if !s.isStart() && !slices.Equal(s.after.Config.Voters, s.before.Config.Voters) {
		did = append(did, "use the voters "+Servers(s.after.Config.Voters))
	}
	return did
}

// missingFrom returns the entries that aren't in log. It treats both as multisets, because a buggy log may contain
// duplicates.
func missingFrom(log, entries []raft.Entry) (missing []raft.Entry) {
	copies := map[string]int{}
	for _, e := range log {
		copies[string(e.AppendTo(nil))]++
	}
	for _, e := range entries {
		encoded := string(e.AppendTo(nil))
		copies[encoded]--
		if copies[encoded] < 0 {
			missing = append(missing, e)
		}
	}
	return missing
}

// peerChanges describes changes to a leader's follower state, grouping followers with the same change.
func (s nodeStep) peerChanges() (did []string) {
	followers := map[string][]raft.ID{}
	add := func(change string, id raft.ID) {
		if followers[change] == nil {
			did = append(did, change)
		}
		followers[change] = append(followers[change], id)
	}

	for _, peer := range s.after.Peers {
		old, wasListed := findPeer(s.before, peer.ID)
		if !wasListed { // the numbers may be left over from an earlier term
			add(fmt.Sprintf("begin with nextIndex %d, matchIndex %d", peer.Next, peer.Match), peer.ID)
		} else if change := NewFields("", old, peer); change != "" {
			add(change, peer.ID)
		}
	}
	for _, peer := range s.before.Peers {
		if _, isListed := findPeer(s.after, peer.ID); !isListed && s.after.Role == raft.Leader {
			add("drop nextIndex and matchIndex", peer.ID)
		}
	}

	for i, change := range did {
		did[i] = change + " for " + Servers(followers[change])
	}
	return did
}

func findPeer(st *raft.Status, id raft.ID) (raft.PeerStatus, bool) {
	for _, peer := range st.Peers {
		if peer.ID == id {
			return peer, true
		}
	}
	return raft.PeerStatus{}, false
}

func (s nodeStep) commitChange() string {
	if s.after.Commit == s.before.Commit {
		return ""
	}
	return fmt.Sprintf("set commitIndex to %d", s.after.Commit)
}

// otherChanges describes the remaining fields generically. It omits those that merely echo the event or an effect, such
// as the applied index after an Apply.
func (s nodeStep) otherChanges() string {
	if s.isStart() {
		return ""
	}

	omitted := []string{"Role", "Term", "Vote", "Leader", "Votes", "Snapshot", "Log", "Peers", "Commit"}
	if !slices.Equal(s.after.Config.Voters, s.before.Config.Voters) {
		omitted = append(omitted, "Config")
	}
	if s.after.Snapshot != s.before.Snapshot && s.after.First == s.after.Snapshot.Index+1 {
		omitted = append(omitted, "First")
	}
	if len(s.out.Applies) > 0 && s.after.Applied == s.after.Commit {
		omitted = append(omitted, "Applied")
	}
	if len(s.out.Saves) > 0 {
		omitted = append(omitted, "LastSave")
	}
	if _, isSaved := s.event.(*raft.Saved); isSaved {
		omitted = append(omitted, "DurableSave")
	}
	return NewFields("st.", *s.before, *s.after, omitted...)
}

// paperNames maps [raft.PeerStatus] fields to their names in Figure 2.
var paperNames = map[string]string{"Next": "nextIndex", "Match": "matchIndex"}

// NewFields describes how two structs differ, as in "set st.Reads to 1, st.Quorum to 2 (was 3)", or returns ""
// if they don't. The old value is shown when a number decreases. prefix is prepended to each field name.
func NewFields[Struct any](prefix string, before, after Struct, omitted ...string) string {
	var changes []string
	for field, value := range reflect.ValueOf(after).Fields() {
		old := reflect.ValueOf(before).FieldByIndex(field.Index)
		if slices.Contains(omitted, field.Name) || fmt.Sprint(old) == fmt.Sprint(value) {
			continue
		}

		text := fmt.Sprint(value)
		switch {
		case value.Kind() == reflect.Slice || value.Kind() == reflect.Struct:
			text = "a new value"
		case value.CanUint() && value.Uint() < old.Uint(), value.CanInt() && value.Int() < old.Int():
			text += fmt.Sprintf(" (was %v)", old)
		}
		changes = append(changes, prefix+cmp.Or(paperNames[field.Name], field.Name)+" to "+text)
	}

	if len(changes) == 0 {
		return ""
	}
	return "set " + strings.Join(changes, ", ")
}
