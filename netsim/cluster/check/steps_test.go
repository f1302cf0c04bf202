package check

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// eachSecond calls act with some numbers, one in each second.
func (p *play) eachSecond(act func(n uint64), numbers ...uint64) {
	for _, n := range numbers {
		act(n)
		p.idle(second)
	}
}

// refuses lets s3 refuse at some indices in a term, one in each second.
func (p *play) refuses(term raft.Term, indices ...uint64) {
	p.eachSecond(func(i uint64) { p.send(3, 1, &raft.AppendEntriesReply{Term: term, Index: raft.Index(i)}) }, indices...)
}

// acknowledges lets s3 acknowledge some indices in term 1, one in each second.
func (p *play) acknowledges(indices ...uint64) {
	p.eachSecond(func(i uint64) { p.send(3, 1, &raft.AppendEntriesReply{Term: 1, Success: true, Index: raft.Index(i)}) }, indices...)
}

// receives lets s3 report how many bytes of a snapshot it has, once in each second.
func (p *play) receives(snapshot raft.Index, bytes ...uint64) {
	p.eachSecond(func(n uint64) { p.send(3, 1, &raft.InstallSnapshotReply{Term: 1, LastIndex: snapshot, Have: n}) }, bytes...)
}

// stores lets s3 save some entries of the leader, one in each second.
func (p *play) stores(indices ...uint64) {
	p.eachSecond(func(i uint64) { p.save(3, p.states[3], int(i), p.logs[1][i-1]) }, indices...)
}

// wantStall checks whether the judge has reported a stall so far.
func wantStall(t *testing.T, j *Judge, want bool) {
	t.Helper()
	switch v := j.Quick(); {
	case want && v.Progress != No:
		t.Errorf("the judge reports no stall, want one; its progress verdict is %q", progressText(v))
	case !want && v.Progress == No:
		t.Errorf("the judge reports a stall, want none; its progress verdict is %q", progressText(v))
	}
}

func TestOnlyNewRepairStepsCountAsProgress(t *testing.T) {
	fault := func(p *play) { p.require(Duties{Judged: true, From: p.now}) }
	for name, c := range map[string]struct {
		steps  func(p *play)
		stalls bool
	}{
		"refusals in a loop": {func(p *play) { p.refuses(1, 9, 8, 7, 9, 8, 7, 9) }, true},
		"a loop of refusals with the same acknowledgement": {func(p *play) {
			for range 4 {
				p.send(3, 1, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
				p.refuses(1, 9, 8)
			}
		}, true},
		"a loop of refusals with Saves that change nothing": {func(p *play) {
			for range 6 {
				p.save(3, p.states[3], 0)
				p.refuses(1, 9)
			}
		}, true},
		"two snapshots in turn": {func(p *play) {
			for range 4 {
				p.receives(5, 10)
				p.receives(4, 20)
			}
		}, true},
		"the same entries in a loop": {func(p *play) { p.stores(3, 4, 5, 3, 4, 5, 3) }, true},
		"the same acknowledgements in a loop": {func(p *play) {
			p.stores(3, 4)
			p.acknowledges(4, 1, 2, 3, 1, 2, 3, 1)
		}, true},

		"acknowledgements of entries that it has": {func(p *play) {
			for index := 3; index <= 8; index++ {
				p.save(3, p.states[3], index, p.logs[1][index-1])
			}
			p.acknowledges(3, 4, 5, 6, 7, 8)
		}, false},
		"a second repair after new entries": {func(p *play) {
			p.refuses(1, 5, 4, 3)
			p.stores(3)
			p.refuses(1, 9, 8, 7, 6, 5)
		}, false},
		"a second repair after an acknowledgement": {func(p *play) {
			p.stores(3)
			p.refuses(1, 6, 5, 4)
			p.acknowledges(3)
			p.refuses(1, 9, 8, 7, 6, 5)
		}, false},
		"a second repair after a fault": {func(p *play) {
			p.refuses(1, 5, 4, 3)
			fault(p)
			p.refuses(1, 9, 8, 7, 6, 5)
		}, false},
		"a second repair in a new term": {func(p *play) {
			p.refuses(1, 5, 4, 3)
			p.refuses(2, 9, 8, 7, 6, 5)
		}, false},
		"a snapshot begins again after a fault": {func(p *play) {
			p.receives(5, 50, 60)
			fault(p)
			p.receives(5, 10, 20, 30, 40, 50)
		}, false},
		"a later snapshot": {func(p *play) {
			p.receives(4, 50, 60)
			p.receives(5, 10, 20, 30, 40, 50)
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := ledWith(Config{})
			p.commitWith(2, 3)
			for range 8 {
				p.commitWith(2)
			}
			p.require(Duties{Judged: true})
			c.steps(p)
			wantStall(t, p.j, c.stalls)
		})
	}
}

func TestRefusalsDoNotExcuseAStallOnceTheFollowerHasTheOldEntries(t *testing.T) {
	p := ledWith(Config{})
	p.j.Patient(true)
	p.require(Duties{Judged: true, Slow: true})
	for range 6 { // each new entry is refused once, as after reordering
		p.propose(1, 1, raft.EntryNoOp, nil)
		p.replicate(1, 1, 3)
		p.refuses(1, uint64(len(p.logs[1])+1))
	}
	wantStall(t, p.j, true)
}

func TestLogRepairsExcuseAStallForAtMostFourLeadersInARow(t *testing.T) {
	for leaders, want := range map[raft.Term]bool{4: false, 5: true} {
		t.Run(fmt.Sprintf("%d leaders", leaders), func(t *testing.T) {
			p := ledWith(Config{})
			p.j.Patient(true)
			p.j.stabilize(p.now, all)
			p.invoke(1, get("y"))
			for term := raft.Term(2); term < 2+leaders; term++ {
				p.elect(1, term, 2)
				probe := func(i uint64) { p.send(1, 3, &raft.AppendEntries{Term: term, PrevIndex: raft.Index(i)}) }
				probe(9)
				p.eachSecond(probe, 8, 7, 6)
			}
			wantStall(t, p.j, want)
		})
	}
}

func TestAFollowersStallCountsFromItsLastStep(t *testing.T) {
	p := ledWith(Config{})
	p.commitWith(2)
	p.require(Duties{Judged: true})
	p.refuses(1, 9)
	p.send(3, 1, &raft.AppendEntriesReply{Term: 1, Index: 8})
	want := p.now
	p.refuses(1, 9, 8, 9)

	violations := p.j.Violations()
	got := p.j.AdvancedAt(3)
	expect.Equal(t, "AdvancedAt(S3), the time of its first refusal at the lowest index", got, want)
	if len(violations) != 1 {
		t.Fatalf("got %d violations, want 1: %+v", len(violations), violations)
	}
	if violations[0].At.Sub(got) < DefaultBound {
		t.Errorf("time from the last step to the stall: got %v, want at least %v", violations[0].At.Sub(got), DefaultBound)
	}
	if got := p.j.AdvancedAt(9); got != 0 {
		t.Errorf("AdvancedAt = %v for an unknown server, want 0", got)
	}
}

func TestALongRepairIsNotBlamedOnAFault(t *testing.T) {
	checkLiveness(t, Config{}, []livenessCase{
		{"a follower refuses at lower indices", func(p *play) {
			p.idle(second)
			p.commitWith(2)
			p.refuses(1, 9, 8, 7, 6, 5)
			p.keepCommitting(second)
		}, "unknown: S3 did not catch up from *: this usually takes at most 2s"},
	})
}

// applies lets a server apply its log up to some indices, one in each second.
func (p *play) applies(id raft.ID, indices ...uint64) {
	p.eachSecond(func(i uint64) { p.apply(int(i), id) }, indices...)
}

func TestServerThatAppliesInBatchesStallsOnlyIfItStops(t *testing.T) {
	// restarted lets a server restart with nine committed entries.
	restarted := func(id raft.ID) *play {
		p := ledWith(Config{})
		p.j.Patient(true)
		for range 8 {
			p.commitWith(2, 3)
		}
		p.crash(id)
		p.start(id)
		p.knows(id, 9)
		p.require(Duties{Judged: true})
		return p
	}
	follower := func() *play { return restarted(3) }
	leader := func() *play {
		p := restarted(1)
		p.elect(1, 2, 2, 3)
		p.commits(1, 2, 9)
		return p
	}

	for name, c := range map[string]struct {
		play    func() *play
		id      raft.ID
		indices []uint64
		stalls  bool
	}{
		"a follower moves": {follower, 3, []uint64{1, 2, 3, 4, 5, 6}, false},
		"a follower stops": {follower, 3, []uint64{1, 2, 2, 2, 2, 2}, true},
		"a leader moves":   {leader, 1, []uint64{1, 2, 3, 4, 5, 6}, false},
		"a leader stops":   {leader, 1, []uint64{1, 2, 2, 2, 2, 2}, true},
	} {
		t.Run(name, func(t *testing.T) {
			p := c.play()
			p.applies(c.id, c.indices...)
			wantStall(t, p.j, c.stalls)
		})
	}
}

func TestRepairEndsAtTheLeadersLastEntryBeforeItsElection(t *testing.T) {
	p := ledWith(Config{})
	p.j.Patient(true)
	for range 8 {
		p.commitWith(2)
	}
	p.elect(1, 2, 2) // its first message has the PrevIndex 0

	for index := 2; index <= len(p.logs[1]); index++ {
		p.save(3, raft.HardState{Term: 2}, index, p.logs[1][index-1])
		p.send(3, 1, &raft.AppendEntriesReply{Term: 2, Success: true, Index: raft.Index(index)})
		want := index > 2 && index <= 9 // the first acknowledgement repairs nothing
		if got := p.j.progress.RepairStepAt() == p.now; got != want {
			t.Errorf("acknowledging index %d counts as log repair: got %t, want %t (only 3 to 9 count)", index, got, want)
		}
	}
}

func TestFallingProbesCountAsRepairAfterAHeartbeatAtIndexZero(t *testing.T) {
	p := ledWith(Config{})
	p.j.Patient(true)
	for range 8 {
		p.commitWith(2)
	}
	p.elect(1, 2, 3) // its first message has the PrevIndex 0

	for i, c := range []struct {
		index  raft.Index
		isStep bool
	}{{9, false}, {8, true}, {7, true}, {9, false}, {8, false}, {6, true}} {
		p.send(1, 3, &raft.AppendEntries{Term: 2, PrevIndex: c.index})
		p.send(3, 1, &raft.AppendEntriesReply{Term: 2, Index: c.index})
		if got := p.j.progress.RepairStepAt() == p.now; got != c.isStep {
			t.Errorf("refusal %d, at index %d, counts as log repair: got %t, want %t (only a fall to a new lowest index counts)", i+1, c.index, got, c.isStep)
		}
	}
}

func TestSnapshotChunksCountAsRepairOnlyBeforeTheLeadersFirstCommit(t *testing.T) {
	p := ledWith(Config{})
	p.j.Patient(true)
	p.commitWith(2)
	p.elect(1, 2, 2)
	check := func(what string, have uint64, want bool) {
		t.Helper()
		p.chunk(2, have)
		expect.Equal(t, what+" counts as log repair", p.j.progress.RepairStepAt() == p.now, want)
	}

	check("the first chunk", 10, true)
	check("a repeated chunk", 10, false)
	check("the second chunk", 20, true)
	p.replicate(1, 2, 2)
	p.apply(3, 1)
	check("a chunk after the leader's first commit", 30, false)
}
