package check

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

func TestWriteAppliedAfterItsClientsNextWriteIsUndecided(t *testing.T) {
	p := led()
	early := p.invoke(1, put("x", "a"))
	p.result(1, "") // too early: no server has applied the command
	p.do(1, 1, put("x", "b"), "")
	p.propose(1, 1, raft.EntryCommand, early)
	p.replicate(1, 1, 2, 3)
	p.apply(len(p.logs[1]), 1)
	expect.Equal(t, "Quick().Linearizable after C1's first Put was applied behind its second", p.j.Quick().Linearizable, Unknown)
	// Each server decides whether its session table skips the command, so the judge can
	// no longer check their stores.
	p.j.Store(1, &kv.ServerStatus{Applied: raft.Index(len(p.logs[1])), Keys: []kv.KeyValue{{Key: "x", Value: []byte("a")}}})
	wantOnly(t, p.j, AckDurable)
}

func TestRetriedReadMayReturnTheValueAtItsLastEntry(t *testing.T) {
	p := led()
	read := p.invoke(1, get("x"))
	sum := ""
	for k := range 6 {
		p.do(1, 2, app("x", fmt.Sprint(k)), "")
		sum += fmt.Sprint(k)
		p.propose(1, 1, raft.EntryCommand, read)
		p.replicate(1, 1, 2, 3)
		p.apply(len(p.logs[1]), 1, 2, 3)
	}
	p.do(1, 2, app("x", "more"), "")
	p.result(1, sum)
	expect.Equal(t, "Quick().Linearizable after a Get returned the value at the last of its six entries", p.j.Quick().Linearizable, Yes)
}

func TestSequenceNumbersMayComeInAnyOrder(t *testing.T) {
	p := led()
	for k, seq := range []uint64{900, 3, 1 << 60, 0, 40} {
		p.client[1] = seq - 1
		p.do(1, 1, app("x", fmt.Sprint(k)), "")
	}
	c := &p.j.service.clients.list[0]
	for k, seq := range []uint64{900, 3, 1 << 60, 0, 40} {
		if got := c.seqs.numberOf(seq); got != uint32(k+1) {
			t.Errorf("sequence number %d belongs to operation %d, want %d", seq, got, k+1)
		}
	}
	expect.Equal(t, "operation of the unused sequence number 41", c.seqs.numberOf(41), 0)
	wantOnly(t, p.j)
	expect.Equal(t, "Quick().Linearizable after five Appends with unordered sequence numbers", p.j.Quick().Linearizable, Yes)
}

func TestContractViolationDescribesTheInvalidCall(t *testing.T) {
	for _, c := range []struct {
		want string
		do   func(p *play)
	}{
		{"C1 sent a request with C2's client ID", func(p *play) {
			p.invoke(1, get("x"))
			p.j.Requested(1, 1, &kv.Request{Command: kv.Command{Client: 2, Seq: 1, Op: get("x")}})
		}},
		{"before it was given any operation", func(p *play) { p.request(1, 1, get("x")) }},
		{"with no operation outstanding", func(p *play) {
			p.do(1, 1, get("x"), "")
			p.request(1, 2, get("x"))
		}},
		{"reported a result with no operation outstanding", func(p *play) { p.result(1, "") }},
		{"while \"get x\" was still outstanding", func(p *play) {
			p.invoke(1, get("x"))
			p.invoke(1, get("y"))
		}},
		{"there is no client C99999", func(p *play) { p.j.Invoked(99999, get("x")) }},
		{"unknown kind 9", func(p *play) { p.j.Invoked(1, kv.Op{Kind: 9}) }},
		{"there is no server S7", func(p *play) { p.j.Crashed(7) }},
	} {
		t.Run(c.want, func(t *testing.T) {
			p := led()
			c.do(p)
			wantOnly(t, p.j, Contract)
			if vs := p.j.Violations(); expect.Len(t, "violations", vs, 1) {
				expect.Contains(t, "the violation", vs[0].Text, c.want)
			}
		})
	}
}

func TestTooManyOperationsOfAKeyAreNotSearched(t *testing.T) {
	p := led()
	p.do(1, 1, put("x", "a"), "")
	for range maxKeyOperations {
		p.j.Invoked(2, get("x"))
		p.j.Returned(2, &kv.Result{Value: []byte("a")})
	}
	expect.Equal(t, "Final().Linearizable with only correct reads", p.j.Final().Linearizable, Yes)
	p.j.Invoked(2, get("x"))
	p.j.Returned(2, &kv.Result{Value: []byte("b")})
	expect.Equal(t, "Final().Linearizable after a wrong read beyond maxKeyOperations", p.j.Final().Linearizable, Unknown)
}

func TestLinearizabilityViolationShortensLongValues(t *testing.T) {
	p := led()
	long := strings.Repeat("0123456789", 10)
	p.invoke(2, app("x", long))
	p.do(1, 1, get("x"), long[:60])
	vs := p.j.Final().Violations
	if len(vs) != 1 {
		t.Fatalf("violations are %+v, want exactly one", vs)
	}
	expect.Contains(t, "the violation", vs[0].Text,
		`key "x"`, `C1's get "x"`, `returned 60 bytes that end in "678901234567890123456789"`,
		`concurrent writes: C2's append "x" "0123456789012345678901234567890123456789"... (100 bytes)`,
	)
}

// If a machine modifies data that logs share, servers have different entries. The judge
// must hash the bytes each time, and not recognize data by its address.
func TestEntryDataModifiedInPlaceIsAViolation(t *testing.T) {
	for _, c := range []struct {
		name string
		want Property
		act  func(p *play, write func())
	}{
		{"before a follower saves it", LogMatching, func(p *play, write func()) {
			write()
			p.replicate(1, 1, 2)
		}},
		{"between two servers that apply it", StateMachineSafety, func(p *play, write func()) {
			p.replicate(1, 1, 2)
			p.apply(2, 1)
			write()
			p.apply(2, 2)
		}},
		{"between a crash and a start", LogMatching, func(p *play, write func()) {
			p.replicate(1, 1, 2)
			p.crash(2)
			write()
			p.start(2)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			for _, written := range []bool{false, true} {
				p := newPlay(3)
				p.elect(1, 1, 2)
				data := []byte("one command")
				p.propose(1, 1, raft.EntryNoOp, data)
				c.act(p, func() {
					if written {
						copy(data, "two")
					}
				})
				if has := slices.ContainsFunc(p.j.Violations(), func(v Violation) bool { return v.Property == c.want }); has != written {
					t.Errorf("entry modified = %t: got the violations %q, want one of %q if and only if it was modified", written, reportOf(p.j), c.want)
				}
			}
		})
	}
}
