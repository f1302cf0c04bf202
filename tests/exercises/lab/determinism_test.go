package lab_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/conformance/repeat"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// spoilt is a correct node with an additional fault.
type spoilt struct {
	raft.Machine
	steps int
	step  func(s *spoilt, ev raft.Event, out *raft.Effects) // called after the correct step
	clone func(s, c *spoilt)                                // changes the clone; s.Machine is shared
	state func(s *spoilt, b []byte) []byte
	list  []raft.Entry
	seen  map[int]bool
}

func (s *spoilt) Step(ev raft.Event, out *raft.Effects) {
	s.steps++
	s.Machine.Step(ev, out)
	if s.step != nil {
		s.step(s, ev, out)
	}
}

func (s *spoilt) Clone() raft.Machine {
	c := *s
	c.Machine = s.Machine.Clone()
	if s.clone != nil {
		s.clone(s, &c)
	}
	return &c
}

func (s *spoilt) AppendState(b []byte) []byte {
	b = s.Machine.AppendState(b)
	if s.state != nil {
		b = s.state(s, b)
	}
	return b
}

func runSoundnessTest(t *testing.T, sp spoilt) lab.Result {
	t.Helper()
	code := cluster.Code{
		Raft: raft.Implementation{Name: "spoilt", New: func() raft.Machine {
			s := sp
			s.Machine, s.seen = node.Node().New(), map[int]bool{}
			return &s
		}},
		Server: service.Server(), Client: service.Client(),
	}
	e := lab.Exercise{Name: "x", Judged: lab.Raft, Tests: []lab.Test{
		lab.Sound(1, func(c *script.Config) { c.Clients = 2 }, "fire 2 x", "isolate leader", "heal"),
	}}
	return e.Run(code, lab.Options{Seeds: []uint64{1}}, nil, nil)[0]
}

func TestACorrectMachinePassesTheSoundnessTest(t *testing.T) {
	if res := runSoundnessTest(t, spoilt{}); !res.Passed {
		t.Errorf("got the failure %q, want none", res.Reason)
	}
}

// assertsLogMatching panics if an entry in a request has the index and term of a stored entry, but another command. As a
// leader it sends entries twice, so that its followers have some to compare.
func assertsLogMatching(s *spoilt, ev raft.Event, out *raft.Effects) {
	var st raft.Status
	s.Inspect(&st)
	if delivery, ok := ev.(*raft.Deliver); ok {
		if m, ok := delivery.Msg.(*raft.AppendEntries); ok {
			for _, e := range m.Entries {
				if own := st.Entry(e.Index); own != nil && own.Term == e.Term && !bytes.Equal(own.Data, e.Data) {
					panic("same index and term, but different commands")
				}
			}
		}
	}
	for _, send := range out.Sends {
		if m, ok := send.Msg.(*raft.AppendEntries); ok && len(m.Entries) > 0 {
			out.Sends = append(out.Sends, send)
		}
	}
}

func TestATrueAssertionPassesTheSoundnessTest(t *testing.T) {
	if res := runSoundnessTest(t, spoilt{step: assertsLogMatching}); !res.Passed {
		t.Errorf("got the failure %q, want none", res.Reason)
	}
}

// Each common mistake with determinism and clones is detected and explained.
func TestUnsoundMachinesAreReported(t *testing.T) {
	shared := 0
	clock := 0 // advances at each reading, which the clocks of Windows and macOS do not
	for name, c := range map[string]struct {
		sp   spoilt
		want string
	}{
		"depends on map order": {spoilt{step: func(s *spoilt, ev raft.Event, out *raft.Effects) {
			for i := range 40 {
				s.seen[i] = true
			}
			for i := range s.seen {
				if _, ok := ev.(*raft.TimerFired); ok {
					out.Timers = append(out.Timers, raft.Timer{Key: 50, Min: time.Duration(i+1) * time.Millisecond, Max: time.Duration(i+1) * time.Millisecond})
				}
				break
			}
		}}, "two copies of a node got the same event"},
		"reads a clock": {spoilt{state: func(_ *spoilt, b []byte) []byte {
			clock++
			return fmt.Append(b, clock)
		}}, "a node's AppendState returned different bytes from call to call"},
		"changes a package variable": {spoilt{state: func(s *spoilt, b []byte) []byte {
			return fmt.Append(b, shared)
		}, step: func(*spoilt, raft.Event, *raft.Effects) { shared++ }}, "Package variables must never change"},
		"modifies a sent message": {spoilt{step: func(s *spoilt, ev raft.Event, out *raft.Effects) {
			for _, e := range s.list {
				if len(e.Data) > 0 {
					e.Data[0]++
				}
			}
			for i := range out.Sends {
				if m, ok := out.Sends[i].Msg.(*raft.AppendEntries); ok && len(m.Entries) > 0 {
					m.Entries = slices.Clone(m.Entries)
					for k := range m.Entries {
						m.Entries[k].Data = slices.Clone(m.Entries[k].Data)
					}
					s.list = m.Entries
				}
			}
		}}, "was modified after it was sent"},
		"Clone omits a field": {spoilt{clone: func(_, c *spoilt) { c.steps = 0 }, state: func(s *spoilt, b []byte) []byte {
			return fmt.Append(b, s.steps)
		}}, "AppendState returned different bytes for them"},
		"Clone shares state": {spoilt{clone: func(s, c *spoilt) { c.Machine = s.Machine }}, "clone"},
		"Clone and AppendState omit a field": {spoilt{clone: func(_, c *spoilt) { c.steps = 0 }, step: func(s *spoilt, ev raft.Event, out *raft.Effects) {
			if s.steps%5 == 0 {
				out.Timers = append(out.Timers, raft.Timer{Key: 50, Min: time.Millisecond, Max: time.Millisecond})
			}
		}}, "a clone and its original got the same event"},
	} {
		t.Run(name, func(t *testing.T) {
			res := runSoundnessTest(t, c.sp)
			if res.Passed {
				t.Fatalf("the faulty machine passed the soundness test, want a failure with %q", c.want)
			}
			expect.Contains(t, "the failure message", res.Reason, c.want)
		})
	}
}

func TestSourcesOfNondeterminismAreNamedWithTheirLines(t *testing.T) {
	file := filepath.Join(t.TempDir(), "node.go")
	text := `package main

import (
	"math/rand"
	"time"
)

var counter int

type node struct{ votes map[int]bool }

func (n *node) f() {
	for range n.votes {
	}
	go n.f()
	_ = time.Now()
	_ = rand.Int()
	list := []int{1}
	for range list {
	}
}
`
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatalf("writing the student's file: %v", err)
	}
	got := lab.Suspects([]string{file}, repeat.RunsPart)
	expect.Contains(t, "the suspected sources of nondeterminism", got,
		"node.go:4 imports math/rand", "node.go:8 declares a package variable", "node.go:13 ranges over a map",
		"node.go:15 starts a goroutine", "node.go:16 uses time.Now")
	if strings.Contains(got, "node.go:19") {
		t.Errorf("the suspects are %q, want no node.go:19, which ranges over a slice", got)
	}
	if got := lab.Suspects([]string{filepath.Join(t.TempDir(), "none.go")}, repeat.RunsPart); got != "" {
		t.Errorf("the suspects in a missing file are %q, want none", got)
	}
}

// A failure includes a small run that repeats it.
func TestAFailingRunIsReduced(t *testing.T) {
	code := cluster.Code{
		Raft: raft.Implementation{Name: "votes for all", New: func() raft.Machine {
			return &spoilt{Machine: node.Node().New(), step: func(_ *spoilt, ev raft.Event, out *raft.Effects) {
				for i := range out.Sends {
					if m, ok := out.Sends[i].Msg.(*raft.RequestVoteReply); ok {
						m.Granted = true
					}
				}
			}}
		}},
		Server: service.Server(), Client: service.Client(),
	}
	e := lab.Exercise{Name: "x", Judged: lab.Elections, Tests: []lab.Test{{
		Name: "many", What: "w", Points: 1, Config: func(c *script.Config) { c.Servers = 5 },
		Play: func(r *lab.Run) error {
			for range 20 {
				if err := r.Do("timeout all"); err != nil {
					return err
				}
				if err := r.Wait(100 * time.Millisecond); err != nil {
					return err
				}
			}
			return nil
		},
	}}}
	res := e.Run(code, lab.Options{}, nil, nil)[0]
	if res.Passed {
		t.Fatal("a node that grants every vote passed, want a failure")
	}
	expect.Contains(t, "the failure of a node that grants every vote", res.Reason, "election safety is violated")
	if res.At == "" {
		t.Errorf("Result.At is empty, want the time of the failure %q", res.Reason)
	}
	sc, err := script.Parse(strings.NewReader(res.Scenario), "failure")
	if err != nil {
		t.Fatalf("parsing the reduced scenario: %v\n%s", err, res.Scenario)
	}
	if len(sc.Steps) > 3 {
		t.Errorf("the reduced scenario has %d steps, want at most 3:\n%s", len(sc.Steps), res.Scenario)
	}
}
