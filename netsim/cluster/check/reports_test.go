package check

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/raft"
)

// reportCase continues a run after led. want has a pattern for each line of reportOf.
type reportCase struct {
	name string
	run  func(p *play)
	want []string
}

// reportOf describes each violation, such as "log matching @3: TEXT <- TEXT OF THE EARLIER EVENT".
func reportOf(j *Judge) (lines []string) {
	for _, v := range j.Final().Violations {
		line := string(v.Property)
		if v.Index != 0 {
			line += fmt.Sprintf(" @%d", v.Index)
		}
		line += ": " + v.Text
		if v.Against.Text != "" {
			line += " <- " + v.Against.Text
		}
		lines = append(lines, line)
	}
	return lines
}

func wantReport(t *testing.T, j *Judge, want ...string) {
	t.Helper()
	if got := reportOf(j); !slices.EqualFunc(got, want, matches) {
		t.Errorf("got %d violations (property @log index: text <- earlier event):\n%s\nwant %d (* matches anything):\n%s", len(got), strings.Join(got, "\n"), len(want), strings.Join(want, "\n"))
	}
}

func checkReports(t *testing.T, start func() *play, cases []reportCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			p := start()
			c.run(p)
			wantReport(t, p.j, c.want...)
		})
	}
}

func lines(patterns ...string) []string { return patterns }

// commitCommand lets s1 commit a command on all three servers, which do not report its effect.
func (p *play) commitCommand(command []byte) {
	p.propose(1, 1, raft.EntryCommand, command)
	p.replicate(1, 1, 2, 3)
	p.apply(len(p.logs[1]), 1, 2, 3)
}

func (p *play) reportMatch(leader raft.ID, term raft.Term, follower raft.ID, match raft.Index) {
	p.j.Status(leader, &raft.Status{ID: leader, Term: term, Role: raft.Leader, Peers: []raft.PeerStatus{{ID: follower, Match: match}}})
}

func TestJudgeReportsInvalidVotesAndLeaders(t *testing.T) {
	grant := func(p *play, voter, to raft.ID, term raft.Term) {
		p.send(voter, to, &raft.RequestVoteReply{Term: term, Granted: true})
	}
	checkReports(t, led, []reportCase{
		{"a leader in term 0", func(p *play) { p.send(1, 3, &raft.AppendEntries{}) },
			lines("election safety: S1 sent AppendEntries in term 0, but term 0 has no leader")},
		{"a leader that was no candidate", func(p *play) { p.send(2, 3, &raft.AppendEntries{Term: 2}) },
			lines("election safety: S2 sent * had votes from 0 of 3 servers, fewer than a majority")},
		{"a second vote does not count", func(p *play) {
			p.vote(3, 1, 2)
			p.elect(2, 2, 3)
		}, lines(
			"election safety: S3 voted for S2 in term 2 after already voting for S1 <- S3 voted for S1 in term 2",
			"election safety: S2 * 1 of 3 servers, fewer than a majority; S3's vote does not count, because it had already voted for S1")},
		{"a further vote is one violation", func(p *play) {
			p.vote(3, 1, 2)
			p.vote(3, 2, 2)
			grant(p, 3, 2, 2)
			p.vote(3, 3, 3)
			grant(p, 3, 1, 2)
		}, lines("election safety: S3 voted for S2 *")},
		{"votes without a term", func(p *play) {
			grant(p, 3, 2, 0)
			grant(p, 3, 1, 0)
			p.send(2, 3, &raft.AppendEntries{Term: 2})
		}, lines(
			"election safety: S3 sent votes for S2 and for S1 with Term 0, *",
			"election safety: S2 sent *; S3 sent its vote with Term 0")},
		{"a leader leads its term again without its entries", func(p *play) {
			p.crash(1)
			p.logs[1] = nil
			p.j.LostData(1, p.states[1], 0, "S1 lost its log")
			p.start(1)
			p.send(1, 2, &raft.AppendEntries{Term: 1})
		}, lines("leader completeness @1: S1 leads term 1 without the committed entry at index 1 *")},
		{"a restarted leader needs no entries of later terms", func(p *play) {
			p.elect(2, 2, 3)
			p.replicate(2, 2, 3)
			p.apply(2, 2)
			p.crash(1)
			p.start(1)
			p.send(1, 2, &raft.AppendEntries{Term: 1})
		}, nil},
		{"a leader that only reports its role does not hide the real one", func(p *play) {
			p.elect(2, 2, 3)
			p.reportLeader(3, 3, raft.None)
			p.propose(1, 1, raft.EntryNoOp, nil)
			p.apply(2, 1)
		}, lines("leader completeness @2: * but S2, which leads term 2, does not have it <- S2 began to lead term 2", "acknowledged means durable @2: *")},
	})
}

func TestDoubleVoteSaysWhetherTheFirstWasForItself(t *testing.T) {
	for first, want := range map[raft.ID]bool{3: true, 1: false} {
		p := led()
		p.vote(3, first, 2)
		p.vote(3, 2, 2)
		if len(p.j.Violations()) == 0 {
			t.Fatalf("s3 votes for %v and then for s2: got no violation, want one", first)
		}
		if got := p.j.Violations()[0].AfterOwnVote(); got != want {
			t.Errorf("s3 votes for %v and then for s2: AfterOwnVote() is %v, want %v", first, got, want)
		}
	}
}

func TestASoleVoterLeadsWithoutAMessage(t *testing.T) {
	for name, sign := range map[string]func(p *play){
		"it commits":          func(p *play) { p.apply(1, 1) },
		"it reports its role": func(p *play) { p.reportLeader(1, 1, raft.None) },
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlay(1)
			p.elect(1, 1)
			sign(p)
			p.j.Joined(2)
			p.j.HandedOver(2, 1, 1, 0)
			wantReport(t, p.j)
			if got := p.j.Leaders(); got != 1 {
				t.Errorf("%d terms have had a leader, want 1", got)
			}

			p.save(1, p.states[1], 1, raft.Entry{Term: 1, Index: 1, Data: []byte("other")})
			if got := violatedProperties(p.j); !slices.Contains(got, LeaderAppendOnly) {
				t.Errorf("after it rewrote its log, %q are violated, want leader append-only too", got)
			}
		})
	}
}

func TestASoleVoterDoesNotLeadWithoutItsOwnVote(t *testing.T) {
	p := newPlay(1)
	p.save(1, raft.HardState{Term: 1}, 1, noop(1, 1))
	p.apply(1, 1)
	if got := p.j.Leaders(); got != 0 {
		t.Errorf("without its own vote, %d terms have had a leader, want 0", got)
	}
}

func TestJudgeReportsInvalidSavesAndDisks(t *testing.T) {
	term1 := raft.HardState{Term: 1}
	restartWith := func(p *play, id raft.ID, log ...raft.Entry) {
		p.crash(id)
		p.logs[id] = log
		p.start(id)
	}
	checkReports(t, led, []reportCase{
		{"a Save with a wrong number", func(p *play) { p.j.Saving(2, &raft.Save{Seq: 9, State: term1}) },
			lines("machine contract: S2 asked for save 9 after save 2, *")},
		{"entries without an index", func(p *play) { p.ask(2, term1, 0, noop(1, 2)) },
			lines("machine contract: S2 asked to save 1 entry from index 0, *")},
		{"an entry at a wrong index", func(p *play) { p.ask(2, term1, 2, noop(1, 7)) },
			lines("machine contract: S2 asked to save an entry with Index 7 at position 2 in its log")},
		{"an entry at a wrong index on a disk", func(p *play) { restartWith(p, 2, noop(1, 1), noop(1, 7)) },
			lines("machine contract: S2's disk holds an entry with Index 7 at position 2 in the log")},
		{"an acknowledgement beyond the disk", func(p *play) { p.send(2, 1, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2}) },
			lines("acknowledged means durable @2: S2 acknowledged index 2 in term 1, but the log on its disk ends at index 1")},
		{"an acknowledgement beyond the disk in an old term", func(p *play) {
			p.vote(2, 3, 2)
			p.send(2, 1, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
		}, nil},
		{"a disk drops a committed entry", func(p *play) { restartWith(p, 2) },
			lines("acknowledged means durable @1: S2 dropped the committed entry at index 1 * <- S1 was the first to apply *")},
		{"a disk replaces a committed entry", func(p *play) { restartWith(p, 2, noop(2, 1)) },
			lines("acknowledged means durable @1: S2 overwrote the committed entry at index 1 *")},
		{"a disk replaces an entry that it never had right", func(p *play) {
			p.save(3, term1, 2, noop(2, 2))
			p.commitWith(2)
			p.replicate(1, 1, 3)
		}, nil},
		{"overlapping Saves become durable one by one", func(p *play) {
			var seqs []raft.SaveSeq
			for index := 2; index <= 5; index++ {
				p.propose(1, 1, raft.EntryNoOp, nil)
				seqs = append(seqs, p.ask(2, term1, index, noop(1, index)))
			}
			p.j.Saved(2, seqs[1])
			p.j.Saved(2, seqs[3])
			p.send(2, 1, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 5})
		}, nil},
		{"a Save that was not reported survives a crash", func(p *play) {
			p.propose(1, 1, raft.EntryNoOp, nil)
			p.ask(2, term1, 2, noop(1, 2))
			restartWith(p, 2, noop(1, 1), noop(1, 2))
			p.send(2, 1, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
		}, nil},
		{"a crash loses an unfinished Save", func(p *play) {
			p.ask(2, term1, 2, noop(1, 2))
			restartWith(p, 2, noop(1, 1))
			p.ask(2, term1, 3, noop(1, 3))
		}, lines("machine contract: S2 asked to save entries from index 3 on, but its log ends at index 1")},
		{"a crash loses a Save that replaced an entry", func(p *play) {
			p.propose(1, 1, raft.EntryNoOp, nil)
			p.replicate(1, 1, 2)
			p.ask(2, raft.HardState{Term: 2}, 2, noop(2, 2))
			p.states[2] = term1
			restartWith(p, 2, noop(1, 1), noop(1, 2))
			p.commitWith(2)
		}, nil},
		{"a start without a crash forgets the memory too", func(p *play) {
			p.knows(1, 1)
			p.j.Answered(1, &raft.Answer{Outcome: raft.Accepted, Term: 1, Index: 5})
			p.start(1)
			p.knows(1, 0)
			p.j.Answered(1, &raft.Answer{Outcome: raft.Accepted, Term: 1, Index: 2})
			p.apply(1, 1)
		}, nil},
		{"two entries of a later term at one index", func(p *play) {
			p.save(1, p.states[1], 2, noop(1, 2))
			p.save(2, term1, 2, noop(2, 2))
			p.save(3, term1, 2, raft.Entry{Term: 2, Index: 2, Data: []byte("other")})
		}, lines("log matching @2: S3 has an entry of term 2 at index 2, * <- S2 was the first to have an entry of term 2 at index 2")},
		{"two entries of an earlier term at one index", func(p *play) {
			p.save(1, p.states[1], 2, noop(1, 2))
			p.save(2, term1, 2, noop(2, 2))
			p.save(3, term1, 2, raft.Entry{Term: 1, Index: 2, Data: []byte("other")})
		}, lines("log matching @2: S3 has an entry of term 1 at index 2, * <- S1 was the first *")},
		{"a commit on top of another log", func(p *play) {
			p.commitWith(2)
			p.crash(1)
			p.save(3, term1, 2, noop(2, 2), noop(2, 3))
			p.apply(3, 3)
		}, lines("state machine safety @2: *", "acknowledged means durable @3: S3 applied index 3 (term 2), but the whole committed log up to that index is durable on 0 of 3 *")},
		{"a wrong match index is one violation", func(p *play) {
			p.reportMatch(1, 1, 2, 5)
			p.reportMatch(1, 1, 2, 5)
		}, lines("match index is true @5: S1, leader of term 1, believes that S2 has entries up to index 5, but that follower has stored entries only up to index 1")},
		{"a wrong match index is reported again in the next term", func(p *play) {
			p.reportMatch(1, 1, 2, 5)
			p.reportMatch(1, 2, 2, 5)
		}, lines("match index is true @5: S1, leader of term 1, *", "match index is true @5: S1, leader of term 2, *")},
		{"the match index of a server that has joined", func(p *play) {
			p.j.Joined(4)
			p.reportMatch(1, 1, 4, 1)
		}, lines("match index is true @1: * S4 has entries up to index 1, *")},
	})
}

func TestJudgeReportsWrongRequestsAndStores(t *testing.T) {
	encode := func(c kv.ClientID, seq uint64, op kv.Op) []byte {
		return (&kv.Command{Client: c, Seq: seq, Op: op}).AppendTo(nil)
	}
	compareStore := func(p *play, key, value string) {
		p.j.Store(1, &kv.ServerStatus{Applied: raft.Index(p.applied[1]), Keys: []kv.KeyValue{{Key: key, Value: []byte(value)}}})
	}
	long := strings.Repeat("v", 50)
	checkReports(t, led, []reportCase{
		{"a retry with another operation", func(p *play) {
			p.invoke(1, put("x", "a"))
			p.request(1, 1, put("x", "a"))
			p.request(1, 1, put("x", "b"))
		}, lines("exactly once: C1 sent * with sequence number 1, but it had already used that number for *")},
		{"a request for another operation", func(p *play) {
			p.j.Invoked(1, put("x", "a"))
			p.request(1, 1, put("x", "b"))
		}, lines("exactly once: C1 sent *, but it was asked to send *")},
		{"a server executes a command that nobody sent", func(p *play) {
			p.invoke(1, put("x", "a"))
			p.performed(2, 1, 7, kv.Put, false)
		}, lines("exactly once @1: S2 executed a command at index 1 that C1 never sent (sequence number 7)")},
		{"a server calls a repeated write a Get", func(p *play) {
			p.do(1, 1, put("x", "a"), "")
			p.performed(2, 1, 1, kv.Get, false)
		}, lines(`exactly once @2: S2 executed C1's put "x" "a" again at index 2 <- S1 was the first *`)},
		{"a server repeats an operation after a later one", func(p *play) {
			p.do(1, 1, put("x", "a"), "")
			p.do(1, 1, put("x", "b"), "")
			p.performed(2, 1, 1, kv.Put, false)
		}, lines(`exactly once @3: S2 executed C1's put "x" "a" at index 3, although it had already executed a later operation, C1's put "x" "b" <- *`)},
		{"a repeated entry has no effect on the model", func(p *play) {
			p.do(1, 1, app("x", "a"), "")
			p.commitCommand(encode(1, 1, app("x", "a")))
			compareStore(p, "x", "aa")
		}, lines(`exactly once: S1 holds "aa" for key "x" after applying index 3, but executing each operation in the log once gives "a"`)},
		{"a key that nobody wrote", func(p *play) { compareStore(p, "z", "a") },
			lines(`exactly once: S1 holds "a" for key "z" after applying index 1, but no committed operation wrote to that key`)},
		{"long values with the same end", func(p *play) {
			p.do(1, 1, put("x", "a"+long), "")
			compareStore(p, "x", "b"+long)
		}, lines(`exactly once: S1 holds a value of 51 bytes that ends in * gives a different value with the same length and ending`)},
		{"after an unreadable command, stores and lost writes are not judged", func(p *play) {
			p.commitCommand([]byte("?"))
			compareStore(p, "z", "a")
			p.invoke(1, put("x", "a"))
			p.result(1, "")
		}, nil},
		{"stores are not judged after a command that nobody sent", func(p *play) {
			p.invoke(1, put("x", "a"))
			p.commitCommand(encode(1, 7, put("z", "a")))
			compareStore(p, "z", "a")
		}, lines("exactly once @2: index 2 holds a command that C1 never sent (sequence number 7)")},
		{"stores are not judged after a changed command", func(p *play) {
			p.invoke(1, put("x", "a"))
			p.commitCommand(encode(1, 1, put("z", "a")))
			compareStore(p, "z", "a")
		}, lines("exactly once @2: index 2 holds * with sequence number 1, but C1 used that number for *")},
		{"a write is done on a log that has diverged", func(p *play) {
			p.j.Applied(2, []raft.Entry{noop(1, 9)})
			p.invoke(1, put("x", "a"))
			p.result(1, "")
		}, lines("state machine safety @9: *",
			"acknowledged means durable: C1 was told that * is done, but the write has no effect if each index keeps the entry that was first applied there",
			"exactly once: *, but the write has no effect if each index keeps *")},
		{"a write is done after a conflicting entry was applied", func(p *play) {
			p.j.Joined(4)
			p.j.Applied(4, []raft.Entry{noop(2, 1)})
			p.invoke(1, put("x", "a"))
			p.result(1, "")
		}, lines("state machine safety @1: *", "acknowledged means durable: * but the write has no effect *", "exactly once: *")},
		{"a registration is not an operation", func(p *play) {
			p.j.Invoked(1, put("x", "a"))
			p.request(1, 1, kv.Op{Kind: kv.Register})
			p.request(1, 2, put("x", "a"))
		}, nil},
		{"a server applied a write that the committed log lacks", func(p *play) {
			p.invoke(1, put("x", "a"))
			p.performed(2, 1, 1, kv.Put, false)
			p.result(1, "")
		}, lines("acknowledged means durable: * is done, and S2 applied it, but the write has no effect *", "exactly once: *")},
		{"a stale read names a few overlapping writes", func(p *play) {
			for c := kv.ClientID(2); c <= 7; c++ {
				p.invoke(c, put("x", "a"))
			}
			p.invoke(1, get("x"))
			p.result(1, "b")
		}, lines(`linearizability: * concurrent writes: C2's put "x" "a", C3's put "x" "a", C4's put "x" "a", and others`)},
	})
}

func TestACompareAndSwapReturnsItsResultInTheLog(t *testing.T) {
	for _, c := range []struct {
		name    string
		old     string
		swapped bool
		read    string
		want    []string
	}{
		{"a match swaps", "a", true, "b", nil},
		{"a mismatch doesn't swap", "z", false, "a", nil},
		{"a match wrongly reports no swap", "a", false, "b", lines(`linearizability: * C1's cas "x" "a" "b", which *`)},
		{"a mismatch wrongly reports a swap", "z", true, "a", lines(`linearizability: * C1's cas "x" "z" "b", which *`)},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := led()
			p.do(1, 1, put("x", "a"), "")
			p.commitCommand(p.invoke(1, kv.Op{Kind: kv.CompareAndSwap, Key: "x", Old: c.old, Value: "b"}))
			p.j.Returned(1, &kv.Result{Seq: 2, Swapped: c.swapped})
			p.invoke(2, get("x"))
			p.result(2, c.read)

			wantReport(t, p.j, c.want...)
			want := Yes
			if c.want != nil {
				want = No // already at the return
			}
			if got := p.j.Quick().Linearizable; got != want {
				t.Errorf("Quick().Linearizable is %s, want %s", got, want)
			}
			if _, suspect := p.j.Keys(); len(suspect) != len(c.want) {
				t.Errorf("the suspect keys are %q, want %d of them", suspect, len(c.want))
			}
		})
	}
}

func TestAViolationNamesTheAssumptionsThatFaultsHaveBroken(t *testing.T) {
	checkReports(t, led, []reportCase{
		{"a lost disk alone", func(p *play) {
			p.crash(2)
			p.j.LostData(2, raft.HardState{}, 0, "S2 lost its disk")
			p.logs[2], p.states[2] = nil, raft.HardState{}
			p.start(2)
		}, nil},
		{"a leader relies on a lost disk", func(p *play) {
			p.vote(2, 3, 2)
			p.crash(2)
			p.j.LostData(2, raft.HardState{}, 0, "S2 lost its disk")
			p.reportMatch(1, 1, 2, 1)
		}, lines("match index is true @1: *. Raft assumes stable storage, but S2 lost its disk at *")},
		{"a corrupted index alone", func(p *play) {
			p.reportMatch(1, 1, 2, 1)
			p.j.Corrupted(1, 2, 5, "S1 was corrupted")
			p.reportMatch(1, 1, 2, 5)
		}, nil},
		{"a commit relies on a corrupted index", func(p *play) {
			p.j.Corrupted(1, 2, 2, "S1 was corrupted")
			p.propose(1, 1, raft.EntryNoOp, nil)
			p.apply(2, 1)
		}, lines("acknowledged means durable @2: *. Raft assumes that servers fail only by stopping, but S1 was corrupted at *")},
	})
}

func TestJudgeAnswersQueriesAboutTheLog(t *testing.T) {
	p := led()
	command := p.invoke(1, put("x", "abc"))
	p.commitCommand(command)
	p.commitCommand(p.request(1, 2, put("x", "abc"))) // the same operation with another number
	p.save(3, raft.HardState{Term: 2}, 4, noop(2, 4))

	_, commands, values := p.j.Size()
	for _, c := range []struct{ query, got, want any }{
		{"FirstEntry of a repeated operation", p.j.FirstEntry(1, 2), raft.Index(2)},
		{"FirstEntry of an unused sequence number", p.j.FirstEntry(1, 3), raft.Index(0)},
		{"FirstEntry of an unknown client", p.j.FirstEntry(9, 1), raft.Index(0)},
		{"TermAt index 4 on S3", p.j.TermAt(3, 4), raft.Term(2)},
		{"TermAt beyond S2's log", p.j.TermAt(2, 400), raft.Term(0)},
		{"CommittedTerm of a committed entry", p.j.CommittedTerm(3), raft.Term(1)},
		{"CommittedTerm of an uncommitted entry", p.j.CommittedTerm(4), raft.Term(0)},
		{"Size: bytes of commands", commands, 2 * len(command)},
		{"Size: bytes of values", values, 3},
		{"List of two properties", List([]Property{LogMatching, Progress}), "log matching, progress"},
		{"ChangeEnds.InSentence()", ChangeEnds.InSentence(), `"` + string(ChangeEnds) + `"`},
	} {
		if c.got != c.want {
			t.Errorf("%s: got %v, want %v", c.query, c.got, c.want)
		}
	}
}

func TestEachCallReportsAnUnknownServerOrClient(t *testing.T) {
	for name, call := range map[string]func(j *Judge){
		"Abandoned":     func(j *Judge) { j.Abandoned(0, 1) },
		"SetAccess":     func(j *Judge) { j.SetAccess(0, Access{}) },
		"Performed":     func(j *Judge) { j.Performed(9, &kv.Performed{Client: 1, Seq: 1}) },
		"Compacted":     func(j *Judge) { j.Compacted(9, 1, nil) },
		"Restored":      func(j *Judge) { j.Restored(9, &kv.ServerStatus{}) },
		"StartedShared": func(j *Judge) { j.StartedShared(9, raft.HardState{}, nil, nil) },
		"Reported":      func(j *Judge) { j.Reported(9) },
		"TermAt":        func(j *Judge) { j.TermAt(9, 1) },
	} {
		t.Run(name, func(t *testing.T) {
			p := led()
			p.invoke(1, get("x"))
			call(p.j)
			wantReport(t, p.j, "machine contract: * are numbered from 1 to *")
		})
	}
}

func TestAFloodOfViolationsKeepsTheFirstOnes(t *testing.T) {
	p := led()
	p.do(1, 1, put("x", "a"), "")
	for range 2 * MaxViolations {
		p.performed(2, 1, 1, kv.Put, false)
		p.invoke(2, put("y", "lost"))
		p.result(2, "")
	}
	got := reportOf(p.j)
	if len(got) != MaxViolations {
		t.Fatalf("%d violations are kept, want MaxViolations = %d", len(got), MaxViolations)
	}
	if want := "exactly once @2: S2 executed * again *"; !matches(got[0], want) {
		t.Errorf("the first violation is %q, want %q (* matches anything)", got[0], want)
	}
}
