package hunt

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/raft"
)

// cancelling is an output that interrupts the command after a given text.
type cancelling struct {
	bytes.Buffer
	at     string
	cancel context.CancelFunc
}

func (c *cancelling) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte(c.at)) {
		c.cancel()
	}
	return c.Buffer.Write(b)
}

// leadingProgress matches the progress lines that a hunt prints first on a slow machine.
var leadingProgress = regexp.MustCompile(`^(\d+ of \d+ seeds, \w+ failed.*\n)+`)

// An interrupted hunt keeps its findings.
func TestInterruptedHuntKeepsItsFindings(t *testing.T) {
	hunt := func(at string, args ...string) clitest.Invocation {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		out, diag := cancelling{at: at, cancel: cancel}, strings.Builder{}
		args = append([]string{"hunt", "--seeds", "100000", "--jobs", "1", "--for", "4s", "--keep-going"}, args...)
		status := clitest.Main(ctx, clitest.Program(), args, cli.Streams{In: strings.NewReader(""), Out: &out, Err: &diag})
		stderr := leadingProgress.ReplaceAllString(diag.String(), "")
		if want := "raftarium: interrupted after "; !strings.HasPrefix(stderr, want) {
			t.Errorf("%q: got stderr %q, want it to begin with %q after any progress lines", args, &diag, want)
		}
		return clitest.Invocation{T: t, Args: args, Status: status, Stdout: out.String(), Stderr: diag.String()}
	}
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	r := hunt(`"violations"`, "--json", "--without", "majority-to-commit")
	r.WantStatus(cli.StatusUnsafe)
	lines := slices.Collect(strings.Lines(r.Stdout))
	if len(lines) == 0 {
		t.Fatalf("stdout is empty, want a line for each seed and a summary\n%v", r)
	}
	var sum huntSummary
	if err := json.Unmarshal([]byte(lines[len(lines)-1]), &sum); err != nil {
		t.Fatalf("decoding the last line of %q: %v", r.Stdout, err)
	}
	expect.Equal(t, "the last line is a summary", sum.Summary, true)
	expect.Equal(t, "the summary's status", clitest.NamedStatus(sum.Status), cli.StatusUnsafe)
	expect.Equal(t, "the summary's tried seeds, one for each line before it", sum.Tried, uint64(len(lines)-1))
	if len(sum.Failed) == 0 {
		t.Fatalf("want a seed in the summary's field failed, got %s", lines[len(lines)-1])
	}
	if sum.Failure == nil {
		t.Fatalf("want details in the summary's field failure, got %s", lines[len(lines)-1])
	}
	expect.Equal(t, "the reported failure's seed, which must be the first failed one", sum.Failure.Seed, sum.Failed[0])
	expect.Equal(t, "runs tried while minimising, which the interrupt must stop", sum.Failure.Tried, 1)

	r = clitest.Invoke(t, r.Stdout, "hunt", "--merge", "-")
	r.WantStatus(cli.StatusUnsafe)
	r.WantInStdout("of 100000 seeds tried")
	r = hunt(" violates ", "--without", "majority-to-commit")
	r.WantStatus(cli.StatusUnsafe)
	r.WantInStdout("the whole scenario, not minimised:")
	// Without findings, an interrupted hunt has no verdict.
	r = hunt(`"seed":2,`, "--json")
	r.WantStatus(cli.StatusFailed)
	r.WantInStdout(`"summary":true`)
}

// If the output fails, the results of further runs are useless.
func TestAHuntThatCannotBeWrittenStopsEarly(t *testing.T) {
	slow.Test(t, "runs two hunts")
	setConformanceLimit(t, 0) // the counter makes our Raft look like a user's, whose tests would create many nodes
	p := clitest.Program()
	var made atomic.Int64
	fresh := p.Code.Raft.New
	p.Code.Raft.New = func() raft.Machine { made.Add(1); return fresh() }
	count := func(out io.Writer, seeds string) int64 {
		made.Store(0)
		clitest.Main(t.Context(), p, []string{"hunt", "--json", "--seeds", seeds, "--jobs", "1", "--for", "4s"},
			cli.Streams{In: strings.NewReader(""), Out: out, Err: io.Discard})
		return made.Load()
	}
	one := count(io.Discard, "1")
	if one == 0 {
		t.Fatal("setup: a hunt of one seed created no Raft nodes, want some to compare with")
	}
	if got := count(clitest.FullDisk{}, "60"); got > 10*one {
		t.Errorf("with a failing stdout, a hunt of 60 seeds created %d Raft nodes, want at most %d, which is ten seeds' worth", got, 10*one)
	}
}

// Each phase that repeats the run creates machines. The test interrupts the command in one phase
// after another, and blocks that phase.
func TestAnInterruptEndsEveryPhase(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	t.Chdir(t.TempDir())
	const broken = " --servers 3 --clients 1 --without majority-to-commit"
	for _, c := range []struct {
		line   string
		phases int // after the run
	}{
		{"run --for 400ms --explain --about entry:1 --picture p.svg", 5},
		{"hunt --for 4s --seeds 1 --minimise=false", 3},
		{"hunt --for 4s --seeds 1", 3},
	} {
		for phase := 1; phase <= c.phases; phase++ {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				var runs atomic.Int64
				begin := func() {
					if runs.Add(1) == int64(1+phase) {
						cancel()
						select {
						case <-t.Context().Done():
						case <-time.After(time.Minute):
							t.Errorf("%s: phase %d after the run (a replay or a picture) ignores the interrupt, want the command to end without waiting for it", c.line, phase)
						}
					}
				}
				p := clitest.Program()
				fresh := p.Code.Client.New
				p.Code.Client.New = func() kv.Client { return clitest.StartingClient{Client: fresh(), Report: begin} }
				p.Pictures = cli.Pictures{Views: []string{"cluster"}, Picture: func(context.Context, io.Writer, cli.Drawing) (string, error) {
					begin()
					return "", nil
				}}
				status, stdout, stderr := clitest.Execute(ctx, p, "", false, strings.Fields(c.line+broken)...)
				what := fmt.Sprintf("%s, interrupted in phase %d after the run: ", c.line, phase)
				expect.Equal(t, what+"exit status", clitest.NamedStatus(status), cli.StatusUnsafe)
				expect.Contains(t, what+"stdout", stdout, "violation of")
				expect.Contains(t, what+"stderr", stderr, "interrupted")
			})
		}
	}
}
