package travel

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// faulty is our node with defects.
type faulty struct {
	raft.Machine
	clone func(*faulty) // turns a shallow copy into the clone
	deaf  *bool         // state that AppendState omits
	steps int
}

func (m *faulty) Step(ev raft.Event, out *raft.Effects) {
	m.steps++
	if _, message := ev.(*raft.Deliver); !message || !*m.deaf {
		m.Machine.Step(ev, out)
	}
}

func (m *faulty) Clone() raft.Machine {
	c := *m
	m.clone(&c)
	return &c
}

func deep(m *faulty) { m.Machine = m.Machine.Clone() }

func faultyCode(clone func(*faulty), deaf *bool) cluster.Code {
	code := ours()
	code.Raft.New = func() raft.Machine { return &faulty{Machine: ours().Raft.New(), clone: clone, deaf: deaf} }
	return code
}

func TestABadCloneFallsBackToTheJournal(t *testing.T) {
	slow.Test(t, "replays long runs")
	var clock time.Duration
	for _, c := range []struct {
		name, want string
		clone      func(*faulty)
	}{
		{"Clone shares the node", "wrong copy", func(*faulty) {}},
		{"Clone forgets the state", "wrong copy", func(m *faulty) { m.Machine = ours().Raft.New() }},
		{"Clone panics", "wrong copy", func(*faulty) { panic("not written") }},
		{"Clone changes hidden state", "wrong copy", func(m *faulty) { deep(m); m.deaf = new(true) }},
		{"Clone slows down with each step", "seems to replay", func(m *faulty) { deep(m); clock += time.Duration(m.steps) * time.Microsecond }},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := openWith(t, faultyCode(c.clone, new(false)), "for 0", Options{Clock: func() time.Duration { return clock }})
			play(r, 16*second)
			// No event is replayed here, so that none can reveal the defect.
			r.SeekEvent(5 * lastingEvery)
			act(t, r, "crash s1")
			equal(t, "the new future's digest at 16s, compared with an uninterrupted run's", goTo(r, 16*second), straight(t, r.Scenario(), 16*second))
			equal(t, "digest back at 4s, compared with an uninterrupted run's", goTo(r, 4*second), straight(t, r.Scenario(), 4*second))
			expect.Contains(t, "the warning from Trouble()", r.Trouble(), c.want, "journal")
		})
	}
}

func TestANondeterministicMachineIsReported(t *testing.T) {
	var global bool
	code := faultyCode(deep, &global)
	r := play(openWith(t, code, "for 0", Options{}), 6*second)
	global = true
	goTo(r, 5*second)

	a, b := open(t, "for 0"), openWith(t, code, "for 0", Options{})
	for a.Session().Digest() == b.Session().Digest() {
		a.Step()
		b.Step()
	}
	expect.Contains(t, "Trouble() after a replay in which the nodes ignore messages", r.Trouble(), fmt.Sprintf("not deterministic: the replay diverged at event %d.", a.Now().Events))
}

func TestANondeterministicRunStaysUsable(t *testing.T) {
	for seed := range uint64(*seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			var global bool
			w := walk{T: t, Rand: rand.New(rand.NewPCG(seed, 2))}
			w.run = openWith(t, faultyCode(deep, &global), "clients 1", Options{})
			for range 100 {
				global = w.IntN(2) == 0
				w.command()
			}
			open(t, written(t, w.run.Scenario()))
		})
	}
}
