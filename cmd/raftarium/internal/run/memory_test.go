package run

import (
	"encoding/json"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"weak"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
)

// A run that uses nearly all memory ends with its findings, and the message names the limit.
func TestARunStopsBeforeTheMemoryRunsOut(t *testing.T) {
	slow.Test(t, "runs until it reaches a limit")
	status, stdout, stderr := clitest.Execute(clitest.WithGrowingMemory(t), clitest.Program(), "", false, "run", "--for", "10h", "--json")
	var got report
	if err := json.Unmarshal([]byte(stdout), &got); err != nil {
		t.Fatalf("decoding the report (stderr: %q): %v", stderr, err)
	}
	// There is a check after each memoryCheckEvents events, and the eighth one exceeds the limit.
	if got.Events < 8*memoryCheckEvents || got.Events > 9*memoryCheckEvents+cli.ChunkEvents {
		t.Errorf("the run stopped after %d events, want %d to %d, because the eighth memory check finds 800 of 1000 MB in use", got.Events, 8*memoryCheckEvents, 9*memoryCheckEvents+cli.ChunkEvents)
	}
	expect.Equal(t, "exit status", clitest.NamedStatus(status), cli.StatusFailed)
	expect.Equal(t, "the JSON field interrupted", got.Interrupted, true)
	expect.Contains(t, "stderr", stderr, "of 10h0m0s: the run needs 800 MB of memory, which leaves too little to spare (the test allows 1000 MB)")
}

// Findings before the end of the memory determine the exit status.
func TestAViolationSetsTheStatusEvenIfMemoryRunsOut(t *testing.T) {
	slow.Test(t, "makes long runs")
	r := clitest.InvokeWith(clitest.WithGrowingMemory(t), t, clitest.Program(), "", "run", "--for", "10h", "--without", "majority-to-commit", "--faults", "crash,partition")
	r.WantStatus(cli.StatusUnsafe)
	r.WantInStdout("\nviolation of ")
	r.WantInStderr("the test allows 1000 MB")
}

func TestAnExpectedViolationStaysExpectedIfTheReplayForUntilFails(t *testing.T) {
	const text = "without check-applied-entry\nfaults partition,crash\nloss 3%\nseed 5\nfor 8s\n" +
		"at 7s expect violation acknowledged-means-durable\n"
	args := []string{"run", "-", "--until", "violation:4"} // only the final check finds it
	if status, _, stderr := clitest.Execute(t.Context(), clitest.Program(), text, false, args...); status != cli.StatusOK {
		t.Fatalf("with enough memory: got status %v, want %v: %s", clitest.NamedStatus(status), clitest.NamedStatus(cli.StatusOK), stderr)
	}

	var runs, used atomic.Uint64
	fillDuringReplay := func() {
		if runs.Add(1) == 2 {
			used.Store(900 << 20)
			<-t.Context().Done()
		}
	}
	p := clitest.Program()
	newClient := p.Code.Client.New
	p.Code.Client.New = func() kv.Client { return clitest.StartingClient{Client: newClient(), Report: fillDuringReplay} }
	ctx := cli.WithMemoryLimit(t.Context(), 1000<<20, used.Load)

	r := clitest.InvokeWith(ctx, t, p, text, args...)
	r.WantStatus(cli.StatusFailed)
	r.WantInStderr("the test allows")
}

func TestFaultsThatCannotFitInMemoryAreRefusedBeforeTheRun(t *testing.T) {
	ctx := cli.WithMemoryLimit(t.Context(), 100<<20, func() uint64 { return 0 })
	for args, refused := range map[string]bool{
		"run --faults crash,partition --for 100h --at 1s": true,
		"run --faults crash,partition --for 1000h":        true,
		"hunt --seeds 1 --for 1000h":                      true,
		"run --faults crash,partition --for 1h --at 1s":   false,
		"run --loss 1% --for 1000h --at 1s":               false,
	} {
		r := clitest.InvokeWith(ctx, t, clitest.Program(), "", strings.Fields(args)...)
		if refused {
			r.WantStatus(cli.StatusFailed)
			r.WantInStderr("random faults are planned in advance")
		} else {
			r.WantStatus(cli.StatusOK)
		}
	}
}

func TestAFailureReportHoldsOneSessionAtATime(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows

	// Each session has one client, which keeps a marker alive.
	var markers []weak.Pointer[[64]byte]
	mostAlive := 0
	p := clitest.Program()
	newClient := p.Code.Client.New
	p.Code.Client.New = func() kv.Client {
		marker := new([64]byte)
		markers = append(markers, weak.Make(marker))
		return clitest.StartingClient{Client: newClient(), Report: func() {
			runtime.GC()
			alive := 0
			for _, m := range markers {
				if m.Value() != nil {
					alive++
				}
			}
			mostAlive = max(mostAlive, alive)
			runtime.KeepAlive(marker)
		}}
	}

	const text = "clients 1\nwithout majority-to-win pre-vote\nfor 100ms\nat 0s timeout s1 s2\n"
	status, _, stderr := clitest.Execute(t.Context(), p, text, false, "run", "-")
	if status != cli.StatusUnsafe || len(markers) < 3 {
		t.Fatalf("setup: got status %v and %d sessions, want a violation and several replays: %s", clitest.NamedStatus(status), len(markers), stderr)
	}
	expect.Equal(t, "the most sessions alive at once", mostAlive, 1)
}
