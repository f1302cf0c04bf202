package check

import (
	"strconv"
	"strings"
	"testing"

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
		p, write := readsAside()
		write(1, put("x", "a"))
		p.invoke(2, get("x"))
		write(1, put("x", "b"))
		write(1, put("y", "other"))
		write(1, put("x", "c"))
		p.result(2, value)
		wantOnly(t, p.j)
		if got := p.j.Quick().Linearizable; got != Yes {
			t.Errorf("the witness says %q of %s", got, value)
		}
		if got := bare(p.j).Final().Linearizable; got != Yes {
			t.Errorf("the search says %q of %s", got, value)
		}
	}
}

func TestAStaleReadIsCaughtWhenItReturns(t *testing.T) {
	p, write := readsAside()
	write(1, put("x", "a"))
	write(1, put("x", "b"))
	p.invoke(2, get("x"))
	p.result(2, "a")
	vs := p.j.Violations()
	if len(vs) != 1 || vs[0].Property != Linearizability || !strings.Contains(vs[0].Text, `which returned "a"`) {
		t.Fatalf("violations %+v", vs)
	}
	if v := p.j.Final(); v.Linearizable != No || len(v.Violations) != 1 || !v.Safety {
		t.Errorf("in the end %+v", v)
	}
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
		t.Fatalf("violations %+v", vs)
	}
	p.propose(1, 1, raft.EntryCommand, data)
	p.replicate(1, 1, 2)
	p.apply(len(p.logs[1]), 1)
	p.result(1, "")
	if got := p.j.Final().Linearizable; got != Yes {
		t.Errorf("the search says %q", got)
	}
}

func TestTheWitnessRemembersAsLongAsAGetIsOutstanding(t *testing.T) {
	p, write := readsAside()
	write(1, put("x", "first"))
	p.invoke(2, get("x"))
	for range versionsKept + 1 {
		write(1, app("x", "."))
	}
	p.result(2, "first") // the value at the invocation
	if n := len(p.j.service.witness.versions.ring); n != 2*versionsKept {
		t.Errorf("%d versions are kept, with %d writes while a Get was outstanding", n, versionsKept+1)
	}
	p.invoke(2, get("x"))
	write(1, put("x", "seen"))
	for range 5 * versionsKept {
		write(1, app("x", "."))
	}
	c := p.j.Clone()
	p.result(2, "seen")
	if got := p.j.Quick().Linearizable; got != Yes {
		t.Errorf("the witness says %q of a value that the Get may have read", got)
	}
	if got := p.j.Final().Linearizable; got != Yes || len(p.j.Violations()) != 0 {
		t.Errorf("the search says %q, %+v", got, p.j.Violations())
	}
	kept := len(p.j.service.witness.versions.ring)
	if kept != 8*versionsKept || len(c.service.witness.versions.ring) != kept {
		t.Errorf("%d versions are kept, %d by a clone", kept, len(c.service.witness.versions.ring))
	}
	for range 9 * versionsKept {
		write(1, app("x", "."))
	}
	if n := len(p.j.service.witness.versions.ring); n != kept {
		t.Errorf("without a Get they grow from %d to %d", kept, n)
	}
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
		if accepted := p.j.Quick().Linearizable == Yes; accepted != (answered < entries) {
			t.Errorf("the witness accepts the value %d: %v", answered, accepted)
		}
	}
}
