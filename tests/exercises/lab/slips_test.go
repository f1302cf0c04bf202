package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/exercises/internal/spy"
)

func TestAValueReceiverIsNamedOnlyIfItLosesAChange(t *testing.T) {
	const machine = `package main
type node struct { term int; state hard; votes map[int]bool; log []int; shared *hard; *outer }
func (n *node) Step() {}
func (n *node) bump() { n.term++ }
func (n *node) again() { n.again() }
func (n *node) read() int { return n.term }
type helper struct{ count int }
`
	for method, loses := range map[string]bool{
		"func (n node) stand() { n.term++ }":                        true,
		"func (n node) stand() bool { n.term = 1; return true }":    true,
		"func (n node) stand() { n.state.Vote = 1 }":                true,
		"func (n node) stand() { n.log = append(n.log, 1) }":        true,
		"func (n node) stand() { n.bump() }":                        true,
		"func (n *node) stand() { n.term++ }":                       false,
		"func (n node) stand() int { n.again(); return n.read() }":  false,
		"func (n node) stand() { n.votes[1] = true; n.log[0] = 1 }": false,
		"func (n node) stand() { n.shared.Vote = 1 }":               false,
		"func (n node) stand() { n.ofOuter = 1 }":                   false,
		"func (n node) stand() *node { n.term = 0; return &n }":     false,
		"func (n node) Clone() any { n.log = nil; c := n; use(c) }": false,
		"func (n node) Inspect() { n.log = n.log[1:] }":             false,
		"func (h helper) stand() { h.count++ }":                     false,
		"func (node) stand() {}":                                    false,
	} {
		file := filepath.Join(t.TempDir(), "node.go")
		if err := os.WriteFile(file, []byte(machine+method), 0o666); err != nil {
			t.Fatalf("writing the student's file: %v", err)
		}
		e := Exercise{Tests: []Test{{Name: "a", Points: 1, Play: Steps(func(r *T) { r.Rule("Set the timer").Fatalf("no leader") })}}}
		reason := e.Run(builtin.Code(), Options{Sources: []string{file}}, nil, nil)[0].Reason
		const prefix, suffix = "the method stand (node.go:8) has a value receiver", "Use a pointer receiver: func (n *node) stand"
		if named := strings.HasPrefix(reason, prefix) && strings.HasSuffix(reason, suffix); named != loses {
			t.Errorf("`%s`: the reason %q blames the receiver (%q ... %q): got %t, want %t", method, reason, prefix, suffix, named, loses)
		}
		if got := strings.Contains(reason, "timer"); got == loses {
			t.Errorf("`%s`: the reason %q keeps the test's own advice about the timer: got %t, want %t", method, reason, got, !loses)
		}
	}
}

// withoutIndex is a node that sends its commands without their index.
type withoutIndex struct{ raft.Machine }

func (n withoutIndex) Step(ev raft.Event, out *raft.Effects) {
	n.Machine.Step(ev, out)
	for i, send := range out.Sends {
		if m, ok := send.Msg.(*raft.AppendEntries); ok && len(m.Entries) > 0 && m.Entries[0].Kind == raft.EntryCommand {
			changed := *m
			changed.Entries = []raft.Entry{{Term: m.Entries[0].Term, Data: m.Entries[0].Data}}
			out.Sends[i].Msg = &changed
		}
	}
}

func TestAnEntryWithoutItsIndexIsNamed(t *testing.T) {
	e := Exercise{Judged: Logs, Tests: []Test{
		{Name: "run", Points: 1, Config: Settings("clients 1"), Play: Steps(func(r *T) {
			r.Appends(time.Second, 0, 1)
			r.Fatalf("a rule of Raft")
		})},
		{Name: "probe", Points: 1, Play: Steps(func(*T) { spy.Fail(spy.Mismatch{Mistake: "a rule of Raft"}) })},
	}}
	slipping := builtin.Code()
	slipping.Raft.New = func() raft.Machine { return withoutIndex{builtin.Code().Raft.New()} }
	for _, res := range e.Run(slipping, Options{Whole: true}, nil, nil) {
		var report strings.Builder
		PrintReport(&report, &res)
		expect.Contains(t, "the report of the test "+res.Name+" for a node that omits Entry.Index", report.String(), "an entry's index is missing")
		for _, unwanted := range []string{"Raft", "nextIndex"} {
			if strings.Contains(report.String(), unwanted) {
				t.Errorf("the report of the test %s: want no %q in it, because only the missing index is at fault; got:%s", res.Name, unwanted, &report)
			}
		}
	}
	for _, res := range e.Run(builtin.Code(), Options{Whole: true}, nil, nil) {
		if !strings.Contains(res.Reason, "a rule of Raft") {
			t.Errorf("test %s with a correct node: got the reason %q, want the test's own, %q", res.Name, res.Reason, "a rule of Raft")
		}
	}
}

func TestCrashPlaceFindsTheStudentsLine(t *testing.T) {
	const unlock = `fatal error: sync: unlock of unlocked mutex

goroutine 1 [running]:
internal/sync.fatal({0x8f0a61?, 0x0?})
	/usr/lib/go/src/runtime/panic.go:1191 +0x18
sync.(*Mutex).Unlock(...)
	/usr/lib/go/src/sync/mutex.go:65
main.(*node).stand(0xc000118000, 0xc00011a000)
	C:/my course/01-election/node.go:52 +0x5c fp=0xc0200e0390 sp=0xc0200e0370 pc=0x7d
main.(*node).Step(...)
	C:/my course/01-election/node.go:30
`
	const ownFault = "panic: oh\n\ngoroutine 1 [running]:\nmain.main()\n\t/main.go:10 +0x1\n\ngoroutine 2:\nmain.f()\n\t/node.go:3\n"
	for output, want := range map[string]string{
		unlock:                 "node.go:52, in (*node).stand",
		"a print\n\n" + unlock: "node.go:52, in (*node).stand",
		ownFault:               "",
		"":                     "",
	} {
		if got := crashPlace(output); got != want {
			t.Errorf("crashPlace = %q, want %q (empty outside the student's code) for the output:\n%s", got, want, output)
		}
	}
}
