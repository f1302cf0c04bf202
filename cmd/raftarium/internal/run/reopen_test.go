package run

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/failure"
	"raftarium/internal/format/link"
	"raftarium/internal/format/state"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
)

// decoded runs a command with --json, and returns its output and its status.
func decoded[T any](t *testing.T, stdin string, args ...string) (out T, status int) {
	t.Helper()
	status, stdout, stderr := clitest.Execute(t.Context(), clitest.Program(), stdin, false, append(args, "--json")...)
	if err := json.Unmarshal([]byte(stdout), &out); err != nil {
		t.Fatalf("decoding the output of %q: %v\n%s", args, err, stderr)
	}
	return out, status
}

// opened returns the moment at which a command opens the window.
func opened(t *testing.T, stdin string, args ...string) link.Start {
	t.Helper()
	p, address := clitest.Program(), ""
	p.Window = func(_ context.Context, o cli.Opening) error { address = o.Address; return nil }
	status, _, stderr := clitest.Execute(t.Context(), p, stdin, false, args...)
	if status != cli.StatusOK {
		t.Fatalf("%q: got exit status %v, want 0\n%s", args, clitest.NamedStatus(status), stderr)
	}
	start, err := link.Parse(address)
	if err != nil {
		t.Fatalf("%q: parsing the window's address %q: %v", args, address, err)
	}
	return start
}

// travelTo opens a moment as the interface does.
func travelTo(t *testing.T, start link.Start) *travel.Run {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(start.Scenario), "link")
	if err != nil {
		t.Fatalf("parsing the link's scenario %q: %v", start.Scenario, err)
	}
	r, err := travel.Open(clitest.Program().Code, sc, travel.Options{})
	if err != nil {
		t.Fatalf("opening the link's scenario %q: %v", start.Scenario, err)
	}
	if start.Events > 0 {
		r.SeekMoment(travel.Moment{Events: netsim.EventID(start.Events), At: netsim.Time(start.At)})
	} else {
		r.SeekTime(netsim.Time(start.At))
	}
	r.Extend(netsim.Time(start.Until))
	for !r.Work(cli.ChunkEvents) || !r.Survey(cli.ChunkEvents) {
	}
	return r
}

func TestAFailureOpensOneEventBeforeItsViolation(t *testing.T) {
	slow.Test(t, "plays the lesson of each rule several times")
	for i, rule := range rulelesson.Names() {
		if testing.Short() && i%8 != 0 {
			continue
		}
		t.Run(rule, func(t *testing.T) {
			t.Setenv("TMPDIR", t.TempDir())
			t.Setenv("TMP", t.TempDir()) // for Windows
			text, _ := rulelesson.For(rule)
			rep, status := decoded[report](t, text, "run", "-")
			if len(rep.Verdict.Violations) == 0 {
				t.Fatalf("setup: the rule's lesson ends with status %v and no violation, want a violation", clitest.NamedStatus(status))
			}
			v := rep.Verdict.Violations[0]
			start := opened(t, "", strings.Fields(strings.ReplaceAll(rep.Open, `"`, ""))[1:]...)
			byFlag := opened(t, text, "-", "--at", "violation")
			byFlag.Name = start.Name
			expect.DeepEqual(t, "what --at violation opens, compared with the printed command", byFlag, start)
			expect.Equal(t, "the next event after opening, which must be the violation's", start.Events+1, v.Event)
			expect.Equal(t, "the story's subject", start.About, "violation:1")
			r := travelTo(t, start)
			expect.Equal(t, "the opened run's digest, which must match the link's", failure.Digest(r.Session()), start.Digest)
			expect.Len(t, "violations on opening", r.Session().Judge().Violations(), 0)
			about := story.Subject{Violation: 1}
			teller := story.New(r.Copy(about.Before), about, r.End().Events)
			for !teller.Work(cli.ChunkEvents) {
			}
			l := teller.Lines()
			if len(l) < 2 {
				t.Fatalf("got the story %+v, want at least two lines", l)
			}
			expect.Equal(t, "the story's last detail", l[len(l)-1].Detail, v.Text)
			expect.Equal(t, "the story's last event, which must be the violation's", uint64(l[len(l)-1].Event), v.Event)
			st, stopped := decoded[state.State](t, text, "run", "-", "--until", "violation")
			// The link extends to where the checkers report the violation, and --until stops there too. But if only the
			// final search of the history finds it, --until goes back to the wrong result.
			wantTime := start.Until.Seconds()
			for r.SeekTime(netsim.Time(start.Until)); !r.Work(cli.ChunkEvents); {
			}
			if v.Property == check.Linearizability && len(r.Session().Judge().Violations()) == 0 {
				wantTime = v.Seconds
			}
			if stopped < status {
				t.Fatalf("--until violation: got status %v, want at least the full run's %v", clitest.NamedStatus(stopped), clitest.NamedStatus(status))
			}
			if len(st.Verdict.Violations) == 0 {
				t.Fatalf("--until violation reports no violation, want %q", v.Text)
			}
			expect.Equal(t, "the violation at which --until stops", st.Verdict.Violations[0].Text, v.Text)
			expect.Equal(t, "the time at which --until stops, in seconds", st.Time, wantTime)
		})
	}
}

func TestARunThatIsTooLongForALinkIsSavedWithItsFlags(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	text := "servers 3\nclients 1\nworkload none\nduplicate 50%\nloss 20%\nfor 5s\n"
	for i := range uint64(250) {
		text += fmt.Sprintf("at %dms append c1 x %x\n", 500+10*i, netsim.Mix(1, i))
	}
	rep, _ := decoded[report](t, text, "run", "-", "--without", "session-table")
	file := strings.Trim(strings.TrimSuffix(strings.TrimPrefix(rep.Open, "raftarium "), " --at violation"), `'"`)
	expect.Equal(t, "the link to a run that is too long for one", rep.Link, "")
	if !strings.HasSuffix(file, ".raft") {
		t.Fatalf("got the command %q, want it to open a .raft file", rep.Open)
	}
	expect.Equal(t, "the command", rep.Open, "raftarium "+cli.Quote(file)+" --at violation")
	expect.Equal(t, "the next event after opening, which must be the violation's", opened(t, "", file, "--at", "violation").Events+1, rep.Verdict.Violations[0].Event)
}

func TestALinkOpensAndRunsLikeItsScenario(t *testing.T) {
	want := link.Start{Scenario: "servers 3\nfor 1s\n", At: time.Second, Events: 7, Digest: "0123abcd", View: "logs"}
	direct, _ := decoded[report](t, want.Scenario, "run", "-")
	for _, prefix := range []string{"", "#", link.DefaultPage + "#", " 127.0.0.1:8777/a/?b=c#"} {
		arg := prefix + want.Encode()
		expect.DeepEqual(t, "the window's start for "+arg, opened(t, "", arg), want)
		expect.DeepEqual(t, "the window's start for "+arg+" --at 0s", opened(t, "", arg, "--at", "0s"), link.Start{Scenario: want.Scenario, AtZero: true, View: "logs"})
		if got, _ := decoded[report](t, "", "run", arg); got.Digest != direct.Digest {
			t.Errorf("%s has digest %s, want %s as for the same scenario on stdin", arg, got.Digest, direct.Digest)
		}
	}
}

func TestRunAtShowsTheSameStateAsTheInterface(t *testing.T) {
	for _, length := range []string{"for 0s\n", "for 1s\n", "for 8s\nfaults crash\n"} {
		text := "servers 3\nclients 1\nloss 5%\n" + length + "at 900ms isolate s2\n"
		for _, at := range []time.Duration{0, 900 * time.Millisecond, 2100 * time.Millisecond} {
			got, status := decoded[state.State](t, text, "run", "-", "--at", at.String())
			s := travelTo(t, link.Start{Scenario: text, At: at}).Session()
			what := fmt.Sprintf("%q at %v: ", length, at)
			expect.Equal(t, what+"exit status", clitest.NamedStatus(status), cli.StatusOK)
			expect.Equal(t, what+"time in seconds", got.Time, at.Seconds())
			expect.Equal(t, what+"the digest of run --at, which must match the visualizer's", got.Digest, fmt.Sprintf("%016x", s.Digest()))
		}
	}
}

func TestUntilGoesBackToAViolationThatOnlyTheFinalCheckFinds(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	const text = "without check-applied-entry\nfaults partition,crash\nloss 3%\nseed 5\nfor 8s\n"
	rep, status := decoded[report](t, text, "run", "-")
	found := 0
	for i, v := range rep.Verdict.Violations {
		if !strings.Contains(v.Text, "no order of the operations") {
			continue
		}
		found++
		st, stopped := decoded[state.State](t, text, "run", "-", "--until", failure.At(i+1))
		what := "--until " + failure.At(i+1)
		expect.Equal(t, what+": exit status", clitest.NamedStatus(stopped), clitest.NamedStatus(status))
		expect.Equal(t, what+": the last event, which must be the violation's", st.Events, v.Event)
		if len(st.Verdict.Violations) <= i {
			t.Fatalf("%s reports the violations %+v, want at least %d", what, st.Verdict.Violations, i+1)
		}
		expect.Equal(t, what+": violation", st.Verdict.Violations[i].Text, v.Text)
	}
	if found == 0 {
		t.Fatal("setup: the history is linearizable, want a violation; choose another seed")
	}
}
