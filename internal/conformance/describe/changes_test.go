package describe

import (
	"reflect"
	"strings"
	"testing"

	"raftarium/raft"
)

func TestStatusChangesAreDescribedAccurately(t *testing.T) {
	type status = raft.Status
	leader := func(peers ...raft.PeerStatus) status { return status{Role: raft.Leader, Peers: peers} }
	candidate := func(term raft.Term, votes ...raft.ID) status {
		return status{ID: 1, Role: raft.Candidate, Term: term, Vote: 1, Votes: votes}
	}
	request := &raft.Deliver{From: 2, Msg: &raft.RequestVote{Term: 2}}
	grant := raft.Effects{Sends: []raft.Send{{To: 2, Msg: &raft.RequestVoteReply{Term: 2, Granted: true}}}}

	for _, c := range []struct {
		name          string
		event         raft.Event
		out           raft.Effects
		before, after status
		want          string
	}{
		{name: "candidate steps down", event: request, before: candidate(1), after: status{ID: 1, Term: 2, Vote: 1}, want: "become a follower in term 2, keep its vote for S1"},
		{name: "old vote in a new term", event: request, before: status{Term: 1, Vote: 2}, after: status{Term: 2, Vote: 2}, want: "move to term 2 as a follower, keep its vote for S2"},
		{name: "same vote granted again", event: request, out: grant, before: status{Term: 1, Vote: 2}, after: status{Term: 2, Vote: 2}, want: "move to term 2 as a follower, record a vote for S2"},
		{name: "second election", event: new(raft.TimerFired), before: candidate(1, 1), after: candidate(2, 1), want: "move to term 2 as a candidate, record a vote for S1, count a vote from S1"},
		{
			name: "second election after a pre-vote", event: &raft.Deliver{From: 2, Msg: new(raft.PreVoteReply)}, before: candidate(1, 1), after: candidate(2, 1),
			want: "move to term 2 as a candidate, record a vote for S1, count a vote from S1",
		},
		{name: "restart", event: new(raft.Start), after: status{ID: 1, Term: 4, Vote: 2, Quorum: 2}, want: "begin as a follower in term 4, have a vote for S2"},
		{name: "leader changes its term", before: leader(), after: status{Role: raft.Leader, Term: 2}, want: "move to term 2 as a leader"},
		{name: "vote and leader cleared", before: status{Vote: 2, Leader: 2}, want: "forget its vote, forget the leader"},
		{name: "snapshot cleared", before: status{Snapshot: raft.SnapshotStatus{Index: 3}}, want: "drop its snapshot"},
		{name: "duplicate vote", before: candidate(1, 1, 2), after: candidate(1, 1, 2, 2), want: "count votes from S1 S2 S2"},
		{name: "votes cleared", before: candidate(1, 1, 2), after: candidate(1), want: "count no votes"},
		{name: "votes only reordered", before: candidate(1, 1, 2), after: candidate(1, 2, 1)},
		{name: "new peers", before: leader(), after: leader(raft.PeerStatus{ID: 2, Next: 1}, raft.PeerStatus{ID: 3, Next: 1}), want: "begin with nextIndex 1, matchIndex 0 for S2 S3"},
		{name: "nextIndex falls", before: leader(raft.PeerStatus{ID: 2, Next: 4, Match: 3}), after: leader(raft.PeerStatus{ID: 2, Next: 2, Match: 3}), want: "set nextIndex to 2 (was 4) for S2"},
		{name: "peer advances", before: leader(raft.PeerStatus{ID: 2}), after: leader(raft.PeerStatus{ID: 2, Next: 3, Match: 2}), want: "set matchIndex to 2, nextIndex to 3 for S2"},
		{name: "peer removed", before: leader(raft.PeerStatus{ID: 2}), after: leader(), want: "drop nextIndex and matchIndex for S2"},
		{name: "Applied rises without an Apply", after: status{Commit: 2, Applied: 2}, want: "set commitIndex to 2, set st.Applied to 2"},
		{name: "Applied rises with an Apply", out: raft.Effects{Applies: []raft.Apply{{}}}, after: status{Commit: 2, Applied: 2}, want: "set commitIndex to 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			step := nodeStep{event: c.event, out: &c.out, before: &c.before, after: &c.after}
			if got := strings.Join(step.describeChanges(), "; "); got != c.want {
				t.Errorf("description of the status change:\n got %q\nwant %q", got, c.want)
			}
		})
	}
}

// alter changes the zero value of a field.
func alter(v reflect.Value) {
	switch {
	case v.CanUint():
		v.SetUint(1)
	case v.CanInt():
		v.SetInt(1)
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		alter(v.Index(0))
	case v.Kind() == reflect.String:
		v.SetString("a")
	default:
		alter(v.Field(0))
	}
}

func TestAChangeOfAnyFieldIsShown(t *testing.T) {
	for field := range reflect.TypeFor[raft.Status]().Fields() {
		t.Run(field.Name, func(t *testing.T) {
			var before, after raft.Status
			alter(reflect.ValueOf(&after).Elem().FieldByIndex(field.Index))
			if did := (nodeStep{out: new(raft.Effects), before: &before, after: &after}).describeChanges(); len(did) != 1 {
				t.Errorf("a change of only Status.%s is described as %q, want one phrase", field.Name, did)
			}
		})
	}
}

func TestOnlyAnEarlyReplyIsExplained(t *testing.T) {
	for reply, want := range map[raft.AppendEntriesReply]string{
		{Success: true, Index: 71, ConflictIndex: 73}: "ConflictIndex 73 (an early reply: S2 is still storing entry 72)",
		{Success: true, Index: 71}:                    "Index 71",
		{Index: 71, ConflictIndex: 1}:                 "ConflictIndex 1",
	} {
		if got := Event(&raft.Deliver{From: 2, Msg: &reply}); !strings.HasSuffix(got, want) {
			t.Errorf("%+v is described as %q, want %q at its end", reply, got, want)
		}
	}
}
