package liveness

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

const bandwidthSample = "../../../../netsim/cluster/testdata/format5-bandwidth.txt"

// metered reports the data that a server receives. It is never cloned.
type metered struct {
	raft.Machine
	id       raft.ID
	received func(to raft.ID, m raft.Message)
}

func (m *metered) Step(ev raft.Event, out *raft.Effects) {
	switch ev := ev.(type) {
	case *raft.Start:
		m.id = ev.ID
	case *raft.Deliver:
		m.received(m.id, ev.Msg)
	}
	m.Machine.Step(ev, out)
}

// catchUp runs a scenario in which S3 returns at 7 s. It returns the bytes of chunks and entries
// that S3 receives until it has the commit index of that time, and the time that this takes.
func catchUp(t *testing.T, sc *script.Scenario) (sent, distinct int, took time.Duration) {
	t.Helper()
	seen := map[[2]uint64]bool{}
	count := func(key [2]uint64, bytes int) {
		if sent += bytes; !seen[key] {
			seen[key], distinct = true, distinct+bytes
		}
	}
	code := builtin.Code()
	correct := code.Raft.New
	code.Raft.New = func() raft.Machine {
		return &metered{Machine: correct(), received: func(to raft.ID, m raft.Message) {
			if chunk, ok := m.(*raft.InstallSnapshot); ok && to == 3 {
				count([2]uint64{0, chunk.Offset}, len(m.AppendTo(nil))) // a second snapshot counts as a copy
			} else if a, ok := m.(*raft.AppendEntries); ok && to == 3 && len(a.Entries) > 0 {
				count([2]uint64{1, uint64(a.PrevIndex)}, len(m.AppendTo(nil)))
			}
		}}
	}
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}
	var v cluster.View
	commit := func(after time.Duration, server int) raft.Index {
		for !s.AdvanceTo(netsim.Time(7*time.Second + after)) {
		}
		s.View(&v)
		return v.Servers[server].Raft.Commit
	}
	for goal := commit(0, 0); took < 10*time.Second && commit(took, 2) < goal; {
		took += 10 * time.Millisecond
	}
	return sent, distinct, took
}

func TestCatchUpUsesASlowLinkWell(t *testing.T) {
	for name, change := range map[string]func(*script.Scenario){
		"snapshot":              func(*script.Scenario) {},
		"snapshot under writes": func(sc *script.Scenario) { sc.Steps[1].Action = script.Clients{N: 1} },
		"log":                   func(sc *script.Scenario) { sc.Config.Snapshot = 0 },
	} {
		t.Run(name, func(t *testing.T) {
			sc := load(t, bandwidthSample)
			change(sc)
			sent, distinct, took := catchUp(t, sc)
			ideal := sc.Config.Bandwidth.Time(distinct)
			t.Logf("S3 received %d bytes and needed %d; it took %v, and the ideal is %v", sent, distinct, took, ideal)
			if distinct < 10_000 {
				t.Errorf("S3 needed %d bytes, want at least 10000 for a meaningful test", distinct)
			}
			if sent > distinct*12/10 {
				t.Errorf("S3 received %d bytes, want at most 1.2 times the %d that it needed", sent, distinct)
			}
			if took > ideal*13/10 {
				t.Errorf("S3 caught up in %v, want at most 1.3 times the %v that the link needs for %d bytes", took, ideal, distinct)
			}
		})
	}
}

func TestRepeatedChunksCollapseATransfer(t *testing.T) {
	sc := load(t, bandwidthSample)
	expect.Equal(t, "the file format version of format5-bandwidth.txt", sc.Format(), 5)
	passes(t, builtin.Code(), sc, check.Yes)
	sc.Config.Without = []string{"repeat-only-lost-chunks"}
	if v := play(t, builtin.Code(), sc).Final(); v.Progress != check.No {
		t.Errorf("without the rule repeat-only-lost-chunks: got %s, want a violation of progress", summary(v))
	}
}

// Each commit needs S3, which first needs the whole snapshot. That takes longer than the bound.
func TestWaitForASlowLinkIsNoViolation(t *testing.T) {
	sc := parse(t, `servers 3
latency 1ms
bandwidth 50kbit
workload append
keys 10000
snapshot 1000
election 250ms..500ms
for 20s
at 0s crash s3
at 0s timeout s1
at 9s restart s3
at 9.1s crash s2`)
	if v := play(t, builtin.Code(), sc).Final(); !v.OK() {
		t.Errorf("while commits wait for S3's snapshot on a 50 kbit/s link: got %s, want no violation", summary(v))
	}
}
