package cli

import (
	"context"
	"encoding/json"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"weak"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
)

// withGrowingMemory returns a context in which each check of the memory finds 100 MB more in use. The limit
// is 1,000 MB.
func withGrowingMemory(t *testing.T) context.Context {
	var looks atomic.Uint64
	return context.WithValue(t.Context(), memoryGuardKey{}, &memoryGuard{
		limit: memoryLimit{1000 << 20, "the test"},
		used:  func() uint64 { return looks.Add(1) * 100 << 20 },
	})
}

// A run that uses nearly all memory ends with its findings, and the message names the limit.
func TestARunStopsBeforeTheMemoryRunsOut(t *testing.T) {
	slow.Test(t, "runs until it reaches a limit")
	status, stdout, stderr := command(withGrowingMemory(t), program(), "", false, "run", "--for", "10h", "--json")
	var got report
	if err := json.Unmarshal([]byte(stdout), &got); err != nil {
		t.Fatalf("decoding the report (stderr: %q): %v", stderr, err)
	}
	// There is a check after each memoryCheckEvents events, and the eighth one exceeds the limit.
	if got.Events < 8*memoryCheckEvents || got.Events > 9*memoryCheckEvents+chunkEvents {
		t.Errorf("the run stopped after %d events, want %d to %d, because the eighth memory check finds 800 of 1000 MB in use", got.Events, 8*memoryCheckEvents, 9*memoryCheckEvents+chunkEvents)
	}
	expect.Equal(t, "exit status", namedStatus(status), StatusFailed)
	expect.Equal(t, "the JSON field interrupted", got.Interrupted, true)
	expect.Contains(t, "stderr", stderr, "of 10h0m0s: the run needs 800 MB of memory, which leaves too little to spare (the test allows 1000 MB)")
}

// Findings before the end of the memory determine the exit status.
func TestAViolationSetsTheStatusEvenIfMemoryRunsOut(t *testing.T) {
	slow.Test(t, "makes long runs")
	r := invokeWith(withGrowingMemory(t), t, program(), "", "run", "--for", "10h", "--without", "majority-to-commit", "--faults", "crash,partition")
	r.wantStatus(StatusUnsafe)
	r.wantInStdout("\nviolation of ")
	r.wantInStderr("the test allows 1000 MB")
}

func TestAnExpectedViolationStaysExpectedIfTheReplayForUntilFails(t *testing.T) {
	const text = "without check-applied-entry\nfaults partition,crash\nloss 3%\nseed 5\nfor 8s\n" +
		"at 7s expect violation acknowledged-means-durable\n"
	args := []string{"run", "-", "--until", "violation:4"} // only the final check finds it
	if status, _, stderr := command(t.Context(), program(), text, false, args...); status != StatusOK {
		t.Fatalf("with enough memory: got status %v, want %v: %s", namedStatus(status), namedStatus(StatusOK), stderr)
	}

	var runs, used atomic.Uint64
	fillDuringReplay := func() {
		if runs.Add(1) == 2 {
			used.Store(900 << 20)
			<-t.Context().Done()
		}
	}
	p := program()
	newClient := p.Code.Client.New
	p.Code.Client.New = func() kv.Client { return starting{newClient(), fillDuringReplay} }
	ctx := context.WithValue(t.Context(), memoryGuardKey{}, &memoryGuard{limit: memoryLimit{1000 << 20, "the test"}, used: used.Load})

	r := invokeWith(ctx, t, p, text, args...)
	r.wantStatus(StatusFailed)
	r.wantInStderr("the test allows")
}

// A hunt does not wait for the runs in progress, because they use the memory.
func TestAHuntStopsBeforeTheMemoryRunsOut(t *testing.T) {
	slow.Test(t, "runs until it reaches a limit")
	status, stdout, stderr := command(withGrowingMemory(t), program(), "", false, "hunt", "--seeds", "1000000", "--jobs", "2", "--for", "4s", "--json")
	var sum huntSummary
	lines := strings.Split(strings.TrimSpace(stdout), "\n")
	if err := json.Unmarshal([]byte(lines[len(lines)-1]), &sum); err != nil {
		t.Fatalf("decoding the last line %q (stderr: %q): %v", lines[len(lines)-1], stderr, err)
	}
	expect.Equal(t, "the last line is a summary", sum.Summary, true)
	expect.Equal(t, "the summary's tried seeds, one for each line before it", sum.Tried, uint64(len(lines)-1))
	expect.Equal(t, "exit status", namedStatus(status), StatusFailed)
	expect.Contains(t, "stderr", stderr, "of 1000000 seeds: the run needs 800 MB")
}

func TestALargeAllocationIsRefusedWithoutFreeAddressSpace(t *testing.T) {
	const mb = 1 << 20
	for _, c := range []struct {
		name        string
		left, bytes uint64
		fits        bool
	}{
		{"the heap can grow", 700 * mb, 300 * mb, true},
		{"garbage has taken the addresses", 200 * mb, 300 * mb, false},
		{"there is no room for temporary copies", 400 * mb, 300 * mb, false},
		{"small blocks fit between the objects", 0, 10 * mb, true},
		{"the blocks exceed the limit", 2000 * mb, 700 * mb, false},
	} {
		guard := memoryGuard{
			limit:         memoryLimit{1000 * mb, "the test"},
			used:          func() uint64 { return 100 * mb },
			addressesLeft: func() uint64 { return c.left },
		}
		if err := guard.checkAlloc(c.bytes); outOfMemory(err) == c.fits {
			t.Errorf("%s: %d MB fit, with 100 of 1000 MB used and %d MB of addresses left: got %t (error %v), want %t",
				c.name, c.bytes/mb, c.left/mb, !c.fits, err, c.fits)
		}
	}
}

func TestFaultsThatCannotFitInMemoryAreRefusedBeforeTheRun(t *testing.T) {
	guard := &memoryGuard{limit: memoryLimit{100 << 20, "the test"}, used: func() uint64 { return 0 }}
	ctx := context.WithValue(t.Context(), memoryGuardKey{}, guard)
	for args, refused := range map[string]bool{
		"run --faults crash,partition --for 100h --at 1s": true,
		"run --faults crash,partition --for 1000h":        true,
		"hunt --seeds 1 --for 1000h":                      true,
		"run --faults crash,partition --for 1h --at 1s":   false,
		"run --loss 1% --for 1000h --at 1s":               false,
	} {
		r := invokeWith(ctx, t, program(), "", strings.Fields(args)...)
		if refused {
			r.wantStatus(StatusFailed)
			r.wantInStderr("random faults are planned in advance")
		} else {
			r.wantStatus(StatusOK)
		}
	}
}

func TestAFailureReportHoldsOneSessionAtATime(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows

	// Each session has one client, which keeps a marker alive.
	var markers []weak.Pointer[[64]byte]
	mostAlive := 0
	p := program()
	newClient := p.Code.Client.New
	p.Code.Client.New = func() kv.Client {
		marker := new([64]byte)
		markers = append(markers, weak.Make(marker))
		return starting{newClient(), func() {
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
	status, _, stderr := command(t.Context(), p, text, false, "run", "-")
	if status != StatusUnsafe || len(markers) < 3 {
		t.Fatalf("setup: got status %v and %d sessions, want a violation and several replays: %s", namedStatus(status), len(markers), stderr)
	}
	expect.Equal(t, "the most sessions alive at once", mostAlive, 1)
}
