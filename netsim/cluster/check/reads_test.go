package check

import (
	"strconv"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// readsAside returns a judge of clients whose Gets have no log entry.
func readsAside() (p *play, write func(c kv.ClientID, op kv.Op)) {
	p = led()
	p.j.ReadsWithoutLog()
	return p, func(c kv.ClientID, op kv.Op) {
		data := p.invoke(c, op)
		p.propose(1, 1, raft.EntryCommand, data)
		p.replicate(1, 1, 2)
		p.apply(len(p.logs[1]), 1)
		p.performed(1, c, p.client[c], op.Kind, false)
		p.result(c, "")
	}
}

func TestWitnessAcceptsAnyValueDuringAGet(t *testing.T) {
	for _, value := range []string{"a", "b", "c"} {
		t.Run("Get returns "+value, func(t *testing.T) {
			p, write := readsAside()
			write(1, put("x", "a"))
			p.invoke(2, get("x"))
			write(1, put("x", "b"))
			write(1, put("y", "other"))
			write(1, put("x", "c"))
			p.result(2, value)
			wantOnly(t, p.j)
			expect.Equal(t, "Quick().Linearizable", p.j.Quick().Linearizable, Yes)
			expect.Equal(t, "Final().Linearizable without the witness", withoutWitness(p.j).Final().Linearizable, Yes)
		})
	}
}

func TestAStaleReadIsCaughtWhenItReturns(t *testing.T) {
	p, write := readsAside()
	write(1, put("x", "a"))
	write(1, put("x", "b"))
	p.invoke(2, get("x"))
	p.result(2, "a")
	vs := p.j.Violations()
	if len(vs) != 1 {
		t.Fatalf("after Put a, Put b and a Get of a: got %d violations, want 1: %+v", len(vs), vs)
	}
	expect.Equal(t, "violated property", vs[0].Property, Linearizability)
	expect.Contains(t, "the violation", vs[0].Text, `which returned "a"`)
	v := p.j.Final()
	expect.Equal(t, "Final().Linearizable", v.Linearizable, No)
	expect.Len(t, "violations in the final verdict", v.Violations, 1)
	expect.Equal(t, "Final().Safety, which a stale read doesn't affect", v.Safety, true)
}

// Another order may explain a result that the witness does not accept: here, an
// outstanding write was applied after a write that began later.
func TestReadInAnotherValidOrderIsNotStale(t *testing.T) {
	p, write := readsAside()
	data := p.invoke(1, put("x", "late"))
	write(2, put("x", "b"))
	p.invoke(3, get("x"))
	p.result(3, "late") // from a server whose application the judge does not know yet
	if vs := p.j.Violations(); len(vs) != 0 {
		t.Fatalf("before the late write is applied: got the violations %+v, want none", vs)
	}
	p.propose(1, 1, raft.EntryCommand, data)
	p.replicate(1, 1, 2)
	p.apply(len(p.logs[1]), 1)
	p.result(1, "")
	expect.Equal(t, "Final().Linearizable after the late write is applied", p.j.Final().Linearizable, Yes)
}

func TestWitnessKeepsOldValuesWhileAGetIsOutstanding(t *testing.T) {
	p, write := readsAside()
	write(1, put("x", "first"))
	p.invoke(2, get("x"))
	for range versionsKept + 1 {
		write(1, app("x", "."))
	}
	p.result(2, "first") // the value at the invocation
	expect.Equal(t, "versions kept after the ring overflowed during a Get", len(p.j.service.witness.versions.ring), 2*versionsKept)
	p.invoke(2, get("x"))
	write(1, put("x", "seen"))
	for range 5 * versionsKept {
		write(1, app("x", "."))
	}
	c := p.j.Clone()
	p.result(2, "seen")
	expect.Equal(t, "Quick().Linearizable after reading an old but concurrent value", p.j.Quick().Linearizable, Yes)
	expect.Equal(t, "Final().Linearizable after reading an old but concurrent value", p.j.Final().Linearizable, Yes)
	if len(p.j.Violations()) != 0 {
		t.Errorf("got the violations %+v, want none", p.j.Violations())
	}
	kept := len(p.j.service.witness.versions.ring)
	expect.Equal(t, "versions kept after a long Get", kept, 8*versionsKept)
	expect.Equal(t, "versions kept by the clone", len(c.service.witness.versions.ring), kept)
	for range 9 * versionsKept {
		write(1, app("x", "."))
	}
	expect.Equal(t, "versions kept after more writes without a Get", len(p.j.service.witness.versions.ring), kept)
}

// Each retry of a Get is another log entry, and the reply to any of them may be the first to arrive.
func TestWitnessAcceptsTheValueAtAnyEntryOfAGet(t *testing.T) {
	const entries = 8
	for answered := range entries + 1 {
		p := led()
		commit := func(c kv.ClientID, kind kv.Kind, data []byte) {
			p.propose(1, 1, raft.EntryCommand, data)
			p.replicate(1, 1, 2)
			p.apply(len(p.logs[1]), 1)
			p.performed(1, c, p.client[c], kind, false)
		}
		write := func(value int) {
			commit(1, kv.Put, p.invoke(1, put("x", strconv.Itoa(value))))
			p.result(1, "")
		}
		write(entries) // this value is stale
		write(-1)
		read := p.invoke(2, get("x"))
		for i := range entries {
			write(i)
			commit(2, kv.Get, read)
		}
		write(-1)
		p.result(2, strconv.Itoa(answered))
		switch got := p.j.Quick().Linearizable; {
		case answered < entries && got != Yes:
			t.Errorf("a Get returns the value at its entry %d of %d: Quick().Linearizable is %s, want yes", answered+1, entries, got)
		case answered == entries && got == Yes:
			t.Error("a Get returns a value overwritten before it began: Quick().Linearizable is yes, want no or unknown")
		}
	}
}
