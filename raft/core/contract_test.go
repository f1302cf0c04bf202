package core_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/raft/core"
)

// The tests of this file check what a driver relies on, apart from the rules of Raft.

// timerOf returns the request for a timer in a server's last step, or the zero value.
func timerOf(n *node, key raft.TimerKey) raft.Timer {
	for _, timer := range n.out.Timers {
		if timer.Key == key {
			return timer
		}
	}
	return raft.Timer{}
}

func TestEachMessageOfALaterTermDeposesALeaderAndRepliesWaitForTheDisk(t *testing.T) {
	for _, m := range []raft.Message{
		&raft.RequestVote{Term: 5},
		&raft.RequestVoteReply{Term: 5},
		&raft.PreVoteReply{Term: 5},
		&raft.AppendEntries{Term: 5},
		&raft.AppendEntries{Term: 5, PrevIndex: 9, PrevTerm: 4},
		&raft.AppendEntriesReply{Term: 5},
		&raft.InstallSnapshot{Term: 5, LastIndex: 9, LastTerm: 4, Size: 2, Data: []byte("a")},
		&raft.InstallSnapshotReply{Term: 5},
		&raft.TimeoutNow{Term: 5},
	} {
		t.Run(m.Kind().String(), func(t *testing.T) {
			b := newPlainBench(t, 3)
			n := makeLeader(b)
			b.flush(n)
			b.give(n, 2, m)
			if n.st.Role == raft.Leader {
				t.Errorf("after %+v, s1 still leads, want it to step down", m)
			}
			if n.st.Term < 5 {
				t.Errorf("after %+v, s1's term is %d, want at least 5", m, n.st.Term)
			}
			for _, s := range n.out.Sends {
				if s.After != n.seq {
					t.Errorf("after %+v, s1's %v waits for Save %d, want the latest Save, %d", m, s.Msg.Kind(), s.After, n.seq)
				}
			}
			keys := map[raft.TimerKey]bool{}
			for _, timer := range n.out.Timers {
				keys[timer.Key] = true
			}
			if len(keys) != len(n.out.Timers) {
				t.Errorf("after %T, the timers are %+v, want each at most once", m, n.out.Timers)
			}
		})
	}
}

func TestStartSharedEqualsStart(t *testing.T) {
	log := entries(1, 1, 1, 1, 2, 2)
	larger := raft.Config{Voters: ids(1, 2, 3, 4)}
	log[1].Kind = raft.EntryConfig
	log[1].Data = larger.AppendTo(nil)
	start := raft.Start{ID: 1, Servers: ids(1, 2, 3), Timing: raft.DefaultTiming, State: raft.HardState{Term: 2}, Log: log}
	commit := &raft.Deliver{From: 2, Msg: &raft.AppendEntries{Term: 2, PrevIndex: 5, PrevTerm: 2, Commit: 5}}

	for split := range len(log) + 1 {
		t.Run(fmt.Sprint(split, " shared entries"), func(t *testing.T) {
			var out raft.Effects
			want := core.New()
			want.Step(&start, &out)
			shared := start
			shared.Log = log[:split]
			got := new(core.Node)
			got.StartShared(&shared, log[split:], log[1:2], &out)

			var gotStatus, wantStatus raft.Status
			got.Inspect(&gotStatus)
			want.Inspect(&wantStatus)
			if !reflect.DeepEqual(gotStatus, wantStatus) {
				t.Errorf("StartShared gives another Status than Start; %s", statusDiff(gotStatus, wantStatus))
			}
			expect.Equal(t, "AppendState is the same after StartShared as after Start", bytes.Equal(got.AppendState(nil), want.AppendState(nil)), true)
			if pieces := got.AppendLog(nil); !reflect.DeepEqual(slices.Concat(pieces...), log) {
				t.Errorf("AppendLog returns the pieces %+v, want them to add up to %+v", pieces, log)
			}

			out.Reset()
			got.Step(commit, &out)
			if len(out.Applies) == 0 {
				t.Fatal("the server applies nothing after index 5 commits, want the whole log")
			}
			if first := out.Applies[0].Entries; &first[0] != &log[0] {
				t.Error("the server applies a copy of the log, want the shared memory")
			}
		})
	}
}

func TestAnInvalidStartStopsARunningServer(t *testing.T) {
	stopped := core.New().AppendState(nil)
	invalid := &raft.Start{ID: 1, Log: entries(1, 1)}
	for name, start := range map[string]func(*core.Node){
		"plain":  func(n *core.Node) { n.Step(invalid, new(raft.Effects)) },
		"shared": func(n *core.Node) { n.StartShared(invalid, nil, nil, new(raft.Effects)) },
	} {
		t.Run(name, func(t *testing.T) {
			n := newBench(t, 3).elect(1).m.(*core.Node)
			start(n)
			if got := n.AppendState(nil); !bytes.Equal(got, stopped) {
				t.Errorf("after a start without servers, the state isn't an unstarted server's; %s", statusDiff(inspected(n), inspected(core.New())))
			}
		})
	}
}

func TestCorruptProgressChangesOnlyALeadersViewOfAFollower(t *testing.T) {
	b := newBench(t, 3)
	leader := b.elect(1)
	b.propose(leader, 2)
	b.settle()
	for _, c := range []struct {
		on       *node
		follower raft.ID
	}{{b.nodes[1], 3}, {leader, 1}, {leader, 9}} {
		expectUnchanged := watchState(t, c.on)
		c.on.m.(*core.Node).CorruptProgress(c.follower, 2, 2)
		expectUnchanged(fmt.Sprintf("CorruptProgress(%v), which isn't a follower of %v", c.follower, c.on.id))
	}

	for _, c := range []struct{ match, next, wantMatch, wantNext raft.Index }{{1, 0, 1, 1}, {99, 99, 3, 4}} {
		leader.m.(*core.Node).CorruptProgress(2, c.match, c.next)
		leader.m.Inspect(&leader.st)
		p := leader.st.Peers[0]
		where := fmt.Sprintf("CorruptProgress(s2, %v, %v): ", c.match, c.next)
		expect.Equal(t, where+"match index", p.Match, c.wantMatch)
		expect.Equal(t, where+"next index", p.Next, c.wantNext)
		expect.Equal(t, where+"state", p.State, raft.PeerProbe)
	}
}

func TestStatusNamesTheVotesOfACandidate(t *testing.T) {
	b := newPlainBench(t, 5)
	n := makeCandidate(b)
	b.give(n, 4, &raft.RequestVoteReply{Term: 1, Granted: true})
	if want := ids(1, 4); !slices.Equal(n.st.Votes, want) {
		t.Errorf("after s4's vote, Status.Votes is %v, want %v", n.st.Votes, want)
	}
}

func TestStatusSaysWhichFollowersHaveCaughtUp(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.intervals(n, 1)
	b.crash(b.nodes[2], 0)
	b.propose(n, 1)
	b.intervals(n, 3)
	b.propose(n, 1) // entries in flight do not count
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	var st raft.Status
	n.m.Inspect(&st)
	up, down := st.Peers[0], st.Peers[1]
	expect.Equal(t, "s2 is caught up", up.CaughtUp, true)
	expect.Equal(t, "s2 is silent", up.Silent, false)
	expect.Equal(t, "crashed s3 is caught up", down.CaughtUp, false)
	expect.Equal(t, "crashed s3 is silent", down.Silent, true)
}

func TestStatusHasTheConfigurationInForce(t *testing.T) {
	b, n := followerWithLog(t, 3, []string{"adopt-at-once"}, 1)
	larger := raft.Config{Voters: ids(1, 2, 3, 4)}
	change := []raft.Entry{{Term: 1, Index: 2, Kind: raft.EntryConfig, Data: larger.AppendTo(nil)}}
	b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1, Entries: change})
	if want := ids(1, 2, 3); !slices.Equal(n.st.Config.Voters, want) {
		t.Errorf("without adopt-at-once, the voters are %v before s4's addition commits, want %v", n.st.Config.Voters, want)
	}
}

func TestOnlyTheConfigurationEntriesOfTheCurrentLogCount(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1)
	for i, c := range []struct {
		kind         raft.EntryKind
		voters, want []raft.ID
	}{
		{raft.EntryCommand, ids(1, 2), ids(1, 2, 3)},
		{raft.EntryConfig, ids(1, 2, 3, 4), ids(1, 2, 3, 4)},
		{raft.EntryConfig, ids(1, 2, 3, 4, 5), ids(1, 2, 3, 4, 5)},
	} {
		term := raft.Term(i + 2) // each leader overwrites index 2
		config := raft.Config{Voters: c.voters}
		entry := raft.Entry{Term: term, Index: 2, Kind: c.kind, Data: config.AppendTo(nil)}
		b.give(n, 2, &raft.AppendEntries{Term: term, PrevIndex: 1, PrevTerm: 1, Entries: []raft.Entry{entry}})
		where := fmt.Sprintf("after index 2 became a %v entry that lists %v: ", c.kind, c.voters)
		expect.DeepEqual(t, where+"voters", n.st.Config.Voters, c.want)
		expect.Equal(t, where+"quorum", n.st.Quorum, raft.Quorum(len(c.want)))
	}
}

func TestAFollowerSavesOnlyTheEntriesThatItLacks(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1)
	b.give(n, 2, &raft.AppendEntries{Term: 1, Entries: entries(1, 1, 1, 1)})
	expect.Len(t, "Saves for entries 1 to 3, with two already stored", n.out.Saves, 1)
	expect.Equal(t, "first index saved of entries 1 to 3, with two already stored", b.firstSave(n).From, 3)
}

func TestAFollowerWithAFullDiskRepliesOnlyAfterItsSaves(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1)
	b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1, Entries: entries(2, 1)})
	heartbeat := &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1}
	for full, want := range map[bool]raft.SaveSeq{false: 0, true: n.seq} {
		b.step(n, &raft.Deliver{From: 2, Msg: heartbeat, DiskFull: full})
		if got := b.firstSend(n).After; got != want {
			t.Errorf("DiskFull=%v: the reply waits for Save %d, want %d", full, got, want)
		}
	}
}

func TestReportsOfOldOrFutureSavesDoNotCount(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	for _, seq := range []raft.SaveSeq{n.seq + 5, 1} {
		b.step(n, &raft.Saved{Seq: seq})
		if n.st.DurableSave != n.seq {
			t.Errorf("after a report of Save %d, the last durable one is %d, want %d", seq, n.st.DurableSave, n.seq)
		}
	}
}

func TestLeaseLastsForTheConfiguredDuration(t *testing.T) {
	b := newPlainBench(t, 1)
	n := b.nodes[0]
	timing := raft.DefaultTiming
	timing.Lease = 33 * time.Millisecond
	b.step(n, &raft.Start{ID: 1, Servers: ids(1), Timing: timing})
	makeCandidate(b)
	b.read(n, true)
	if got := timerOf(n, raft.TimerLeaseA); got.Min != timing.Lease {
		t.Errorf("the lease timer is %+v, want a duration of %v", got, timing.Lease)
	}
}

func TestALeaderAcceptsAChangeAtTheIndexOfItsEntry(t *testing.T) {
	b := newBenchWith(t, 3, 2, "one-change-at-a-time")
	n := b.elect(1)
	first := b.change(n, ids(1, 2, 3), ids(4))
	b.change(n, ids(1, 2, 3), ids(4, 5))
	want := []raft.Answer{
		{Handle: first, Outcome: raft.Accepted, Index: 2, Term: 1},
		{Handle: first, Outcome: raft.Lost, Leader: 1}, // the second change has replaced it
	}
	if got := b.answers[first]; !reflect.DeepEqual(got, want) {
		t.Errorf("the first change's answers are %+v, want %+v", got, want)
	}
}

// chunk returns the byte at an offset of a snapshot with twelve bytes.
func chunk(term raft.Term, index raft.Index, offset int) *raft.InstallSnapshot {
	return &raft.InstallSnapshot{Term: term, LastIndex: index, LastTerm: 1, Size: 12, Offset: uint64(offset), Data: []byte{byte(offset)}}
}

func TestAFollowerKeepsTheNearestEarlyChunksInAnyOrder(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 20 {
		b := newBench(t, 3)
		n := b.nodes[0]
		order := random.Perm(11)
		for _, offset := range order {
			b.give(n, 2, chunk(1, 9, offset+1))
		}
		b.give(n, 2, chunk(1, 9, 0))
		if want := 1 + n.st.Window; n.st.Have != want {
			t.Fatalf("after early one-byte chunks in the order %v (0 is offset 1), the follower has %d bytes, want %d: the first chunk and one window", order, n.st.Have, want)
		}
	}
}

func TestAChunkCountsOnlyIfItsLeaderAndItsSnapshotAreCurrent(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 2)
	b.give(n, 3, chunk(1, 9, 0))
	expect.DeepEqual[raft.Message](t, "reply to an old leader", b.firstSend(n).Msg, &raft.InstallSnapshotReply{Term: 2})
	expect.Equal(t, "bytes accepted from an old leader", n.st.Have, 0)

	b.give(n, 2, chunk(2, 9, 0))
	if electionTimer(n) != "timer restarted" {
		t.Error("after a current chunk, the election timer runs on, want it restarted")
	}
	b.give(n, 2, chunk(2, 5, 0))
	if n.st.Incoming.Index != 9 {
		t.Errorf("after a delayed chunk, the follower receives the snapshot of index %d, want 9", n.st.Incoming.Index)
	}

	rest := entries(2, slices.Repeat([]raft.Term{2}, 8)...)
	b.give(n, 2, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 2, Entries: rest, Commit: 9})
	b.give(n, 2, chunk(2, 9, 1))
	expect.Equal(t, "with index 9 committed: index of the incoming snapshot", n.st.Incoming.Index, 0)
	expect.Equal(t, "with index 9 committed: reply", answer(n), "accepted")
}

func TestQuietSavesDoNotPileUp(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1)
	before := len(n.m.AppendState(nil))
	const appends = 50
	for i := raft.Index(1); i <= appends; i++ { // a driver reports none of these quiet Saves
		b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: i, PrevTerm: 1, Entries: []raft.Entry{{Term: 1, Index: i + 1}}})
		b.flush(n)
	}
	entry := raft.Entry{Term: 1, Index: 1}
	if grown, most := len(n.m.AppendState(nil))-before, (appends+2)*len(entry.AppendTo(nil)); grown > most {
		t.Errorf("after %d appends with unreported Saves, the state has grown by %d bytes, want at most %d, for the entries and one Save", appends, grown, most)
	}
}

func TestChunkRepliesCountForCheckQuorum(t *testing.T) {
	b, leader, _ := sendingASnapshot(t)
	for range 3 {
		b.give(leader, 3, &raft.InstallSnapshotReply{Term: 1, LastIndex: 4})
		b.fire(leader, raft.TimerQuorum)
	}
	expect.Equal(t, "s1's role after three quorum checks with only chunk replies", leader.st.Role, raft.Leader)
}

func TestAnAcknowledgementEndsTheTransferOfASnapshot(t *testing.T) {
	b, leader, _ := sendingASnapshot(t)
	b.give(leader, 3, &raft.InstallSnapshotReply{Term: 1, LastIndex: 4, Have: 1})
	b.give(leader, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 4})
	p := leader.st.Peers[1]
	expect.Equal(t, "after s3 acknowledged snapshot 4: its next index", p.Next, 5)
	expect.Equal(t, "after s3 acknowledged snapshot 4: its transfer's progress in bytes", p.Sent, 0)
	expect.Equal(t, "after s3 acknowledged snapshot 4: index of the snapshot being sent", p.Snapshot.Index, 0)
}

func TestALeaderSendsAnEmptySnapshot(t *testing.T) {
	b := newBench(t, 3)
	b.crash(b.nodes[2], 0)
	leader := b.elect(1)
	b.silence(leader)
	b.step(leader, &raft.Compact{Index: 1})
	b.give(leader, 3, &raft.AppendEntriesReply{Term: 1, Success: true})
	expect.Len(t, "chunks sent", sendTexts(sends[*raft.InstallSnapshot](leader)), 1)
}

func TestFollowerWithEntriesInFlightStaysCaughtUp(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.intervals(n, 1)
	b.beat(n)
	b.propose(n, 1)
	b.fire(n, raft.TimerQuorum) // the new goal is in flight
	expect.Equal(t, "s2 counts as caught up with one entry in flight", n.st.Peers[0].CaughtUp, true)
}

func TestAfterASlowWriteAFollowerWaitsForItsLeaderOnceMore(t *testing.T) {
	b := newBench(t, 3)
	n := b.nodes[0]
	b.step(n, &raft.Deliver{From: 2, Msg: &raft.AppendEntries{Term: 1}, DiskSlow: true})
	b.fire(n, raft.TimerStickiness)
	b.give(n, 3, &raft.PreVote{Term: 1})
	expect.Len(t, "replies to the pre-vote", sendTexts(n.out.Sends), 0)
	expect.Equal(t, "the follower still sticks to its leader", n.st.Sticky, true)
	expect.Equal(t, "election timer", electionTimer(n), "timer restarted")
}

func TestFollowersShareEqualMessages(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	all := n.out.Sends
	if expect.Len(t, "appends to the two followers", sendTexts(all), 2) && all[0].Msg != all[1].Msg {
		t.Errorf("the leader allocates two messages for %q, want one shared pointer", sendTexts(all))
	}
}

func TestOnlyAppendsToAllFollowersPostponeTheHeartbeat(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	if timerOf(n, raft.TimerHeartbeat).Min == 0 {
		t.Error("after an append to both followers, the heartbeat timer runs on, want it restarted")
	}
	b.propose(n, 1) // waits for the replies
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
	expect.Len(t, "after s2's reply: messages sent", sendTexts(n.out.Sends), 1)
	expect.Equal(t, "heartbeat timeout set by an append to s2 alone (0s if none)", timerOf(n, raft.TimerHeartbeat).Min, 0)
}

func TestTimersOfAnotherRoleAreIgnored(t *testing.T) {
	b := newBench(t, 3)
	leader := b.elect(1)
	b.transfer(leader, 2)
	follower := b.nodes[2]
	b.step(follower, &raft.SetRules{Without: []string{"give-up-transfer"}}) // its timer would restart
	for _, c := range []struct {
		n   *node
		key raft.TimerKey
	}{{leader, raft.TimerElection}, {follower, raft.TimerHeartbeat}, {follower, raft.TimerQuorum}, {follower, raft.TimerTransfer}} {
		expectUnchanged := watchState(t, c.n)
		b.step(c.n, &raft.TimerFired{Key: c.key})
		when := fmt.Sprintf("%v timer on %v, with s1 as leader", c.key, c.n.id)
		expectUnchanged(when)
		expect.Len(t, when+": timers set", c.n.out.Timers, 0)
	}
}

func TestStatusDescribesEachKindOfFollower(t *testing.T) {
	type view struct{ caughtUp, silent bool }
	for _, c := range []struct {
		name  string
		reply *raft.AppendEntriesReply
		want  view
	}{
		{"healthy", &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2}, view{caughtUp: true}},
		{"lagging", &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1}, view{}},
		{"hanging disk", &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2, ConflictIndex: 3}, view{}},
		{"silent in this term", &raft.AppendEntriesReply{Index: 2}, view{silent: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newBench(t, 3)
			n := b.elect(1)
			b.crash(b.nodes[2], 0)
			b.propose(n, 1)
			b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Index: c.reply.Index})
			for range 12 {
				b.intervals(n, 1)
				b.give(n, 3, c.reply)
			}
			p := n.st.Peers[1]
			expect.Equal(t, "the leader's view of s3", view{p.CaughtUp, p.Silent}, c.want)
		})
	}
}

func TestFollowerThatOnlyRejectsDoesNotCountAsStalled(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	for range 12 {
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Index: 9})
		b.fire(n, raft.TimerQuorum)
		expect.Equal(t, "the leader yields while s2 only rejects", n.st.Yielding, false)
	}
}

func TestFinishedSavesDoNotPileUp(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1)
	before := len(n.m.AppendState(nil))
	for term := range raft.Term(50) {
		b.give(n, 2, &raft.AppendEntries{Term: term})
		b.flush(n)
	}
	expect.Equal(t, "bytes of encoded state after 50 finished Saves", len(n.m.AppendState(nil)), before)
}

func TestAppendLogOmitsEntriesKeptForFollowers(t *testing.T) {
	b := newBench(t, 3)
	b.crash(b.nodes[2], 0)
	n := b.elect(1)
	b.propose(n, 40)
	b.settle()
	for index := range n.last() {
		b.compact(n, index)
		got := slices.Concat(n.m.(*core.Node).AppendLog(nil)...)
		expect.DeepEqual(t, fmt.Sprint("log after a snapshot at ", index), got, n.st.Log)
	}
}
