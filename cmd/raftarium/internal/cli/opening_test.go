package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/lesson"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/web/link"
	"raftarium/web/state"
)

// decoded runs a command with --json, and returns its output and its status.
func decoded[T any](t *testing.T, stdin string, args ...string) (out T, status int) {
	t.Helper()
	status, stdout, stderr := command(t.Context(), program(), stdin, false, append(args, "--json")...)
	if err := json.Unmarshal([]byte(stdout), &out); err != nil {
		t.Fatalf("%q: %v: %s", args, err, stderr)
	}
	return out, status
}

// opened returns the moment at which a command opens the window.
func opened(t *testing.T, stdin string, args ...string) link.Start {
	t.Helper()
	p, address := program(), ""
	p.Window = func(_ context.Context, o Opening) error { address = o.Address; return nil }
	status, _, stderr := command(t.Context(), p, stdin, false, args...)
	start, err := link.Parse(address)
	if status != StatusOK || err != nil {
		t.Fatalf("%q: status %d, %v: %s", args, status, err, stderr)
	}
	return start
}

// travelTo opens a moment as the interface does.
func travelTo(t *testing.T, start link.Start) *travel.Run {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(start.Scenario), "link")
	if err != nil {
		t.Fatal(err)
	}
	r, err := travel.Open(program().Code, sc, travel.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if start.Events > 0 {
		r.SeekMoment(travel.Moment{Events: netsim.EventID(start.Events), At: netsim.Time(start.At)})
	} else {
		r.SeekTime(netsim.Time(start.At))
	}
	r.Extend(netsim.Time(start.Until))
	for !r.Work(chunkEvents) || !r.Survey(chunkEvents) {
	}
	return r
}

func TestAFailureOpensOneEventBeforeItsViolation(t *testing.T) {
	slow.Test(t, "plays the lesson of each rule several times")
	for i, rule := range lesson.Names() {
		if testing.Short() && i%8 != 0 {
			continue
		}
		t.Run(rule, func(t *testing.T) {
			t.Setenv("TMPDIR", t.TempDir())
			t.Setenv("TMP", t.TempDir()) // for Windows
			text, _ := lesson.For(rule)
			rep, status := decoded[report](t, text, "run", "-")
			v := rep.Verdict.Violations[0]
			start := opened(t, "", strings.Fields(strings.ReplaceAll(rep.Open, `"`, ""))[1:]...)
			byFlag := opened(t, text, "-", "--at", "violation")
			if byFlag.Name = start.Name; byFlag != start || start.Events+1 != v.Event || start.About != "violation:1" {
				t.Fatalf("the violation is in event %d; the command opens %+v, and --at %+v", v.Event, start, byFlag)
			}
			r := travelTo(t, start)
			if s := r.Session(); failure.Digest(s) != start.Digest || len(s.Judge().Violations()) > 0 {
				t.Errorf("digest %s, want %s; violations %v", failure.Digest(s), start.Digest, s.Judge().Violations())
			}
			about := story.Subject{Violation: 1}
			teller := story.New(r.Copy(about.Before), about, r.End().Events)
			for !teller.Work(chunkEvents) {
			}
			if l := teller.Lines(); len(l) < 2 || l[len(l)-1].Detail != v.Text || uint64(l[len(l)-1].Event) != v.Event {
				t.Errorf("the story does not lead to %+v: %+v", v, l)
			}
			st, stopped := decoded[state.State](t, text, "run", "-", "--until", "violation")
			// The link extends to where the checkers report the violation, and --until stops there too. But if only the
			// final search of the history finds it, --until goes back to the wrong result.
			wantTime := start.Until.Seconds()
			for r.SeekTime(netsim.Time(start.Until)); !r.Work(chunkEvents); {
			}
			if v.Property == check.Linearizability && len(r.Session().Judge().Violations()) == 0 {
				wantTime = v.Seconds
			}
			if stopped < status || st.Verdict.Violations[0].Text != v.Text || st.Time != wantTime {
				t.Errorf("--until violation: status %d, %+v", stopped, st)
			}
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
	if rep.Link != "" || !strings.HasSuffix(file, ".raft") || rep.Open != "raftarium "+Quote(file)+" --at violation" {
		t.Fatalf("the command is %q and the link %q", rep.Open, rep.Link)
	}
	if start := opened(t, "", file, "--at", "violation"); start.Events+1 != rep.Verdict.Violations[0].Event {
		t.Errorf("it opens after event %d; the violation is %+v", start.Events, rep.Verdict.Violations[0])
	}
}

func TestAnAddressStandsForAScenario(t *testing.T) {
	want := link.Start{Scenario: "servers 3\nfor 1s\n", At: time.Second, Events: 7, Digest: "0123abcd", View: "logs"}
	direct, _ := decoded[report](t, want.Scenario, "run", "-")
	for _, prefix := range []string{"", "#", link.DefaultPage + "#", " 127.0.0.1:8777/a/?b=c#"} {
		arg := prefix + want.Encode()
		if got := opened(t, "", arg); got != want {
			t.Errorf("%s opens %+v", arg, got)
		}
		if got := opened(t, "", arg, "--at", "0s"); got != (link.Start{Scenario: want.Scenario, View: "logs"}) {
			t.Errorf("with --at, %s opens %+v", arg, got)
		}
		if got, _ := decoded[report](t, "", "run", arg); got.Digest != direct.Digest {
			t.Errorf("%s has digest %s, want %s", arg, got.Digest, direct.Digest)
		}
	}
}

func TestTheStateAtATimeIsThatOfTheInterface(t *testing.T) {
	for _, length := range []string{"for 0s\n", "for 1s\n", "for 8s\nfaults crash\n"} {
		text := "servers 3\nclients 1\nloss 5%\n" + length + "at 900ms isolate s2\n"
		for _, at := range []time.Duration{0, 900 * time.Millisecond, 2100 * time.Millisecond} {
			got, status := decoded[state.State](t, text, "run", "-", "--at", at.String())
			s := travelTo(t, link.Start{Scenario: text, At: at}).Session()
			if status != StatusOK || got.Time != at.Seconds() || got.Digest != fmt.Sprintf("%016x", s.Digest()) {
				t.Errorf("%q at %v: status %d, %+v, want event %d", length, at, status, got, s.Events())
			}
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
		if stopped != status || st.Events != v.Event || st.Verdict.Violations[i].Text != v.Text {
			t.Errorf("status %d after %d events, want %d at %+v", stopped, st.Events, status, v)
		}
	}
	if found == 0 {
		t.Fatal("the history is linearizable: choose another seed")
	}
}
