package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

// asUTF16 converts a text to the format of a redirection in PowerShell: UTF-16 with a byte-order mark
// and CR LF.
func asUTF16(text string) string {
	var b strings.Builder
	for _, u := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"))) {
		b.Write([]byte{byte(u), byte(u >> 8)})
	}
	return b.String()
}

func TestMergeExpandsGlobsAndReadsShardsInUTF16(t *testing.T) {
	dir := t.TempDir()
	for i, status := range []int{3, 0} {
		failed := "[]"
		failure := ""
		if status != 0 {
			failed, failure = fmt.Sprint([]int{i + 1}), fmt.Sprintf(`,"failure":{"seed":%d}`, i+1)
		}
		text := fmt.Sprintf(`{"seed":%d,"status":%d}
{"summary":true,"hunt":"h","from":1,"seeds":2,"shard":"%d/2","tried":1,"undecided":0,"failed":%s,"status":%d%s}
`, i+1, status, i+1, failed, status, failure)
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("shard-%d.jsonl", i)), []byte(asUTF16(text)), 0o600); err != nil {
			t.Fatalf("writing a shard: %v", err)
		}
	}
	r := invoke(t, "", "hunt", "--merge", filepath.Join(dir, "shard-*.jsonl"))
	r.wantStatus(StatusUnsafe)
	r.wantInStdout("2 shards, 2 of 2 seeds tried, 1 failed")
	r = invoke(t, "", "hunt", "--merge", filepath.Join(dir, "part-*.jsonl"))
	r.wantStatus(StatusMisuse)
	r.wantInStderr("no file matches it")
}

func TestBuiltInScenariosRunByNameUnlessAFileShadowsThem(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"figure8.txt", "figure8", "docs/scenarios/figure8.txt", `.\Figure8.TXT`} {
		r := invoke(t, "", "run", name, "--for", "1s")
		r.wantStatus(StatusOK)
		r.wantInStdout("seed 8:")
	}
	if err := os.WriteFile("figure8.txt", []byte("seed 77\n"), 0o600); err != nil {
		t.Fatalf("writing the file that shadows figure8: %v", err)
	}
	invoke(t, "", "run", "figure8.txt", "--for", "1s").wantInStdout("seed 77:")
	r := invoke(t, "", "run", "figur8.txt")
	r.wantStatus(StatusMisuse)
	r.wantInStderr(`did you mean "figure8.txt"`)
}

func TestHelpNamesOnlyBuiltInScenarioFiles(t *testing.T) {
	for _, help := range [][]string{{"--help"}, {"run", "--help"}, {"web", "--help"}} {
		_, text, _ := command(t.Context(), program(), "", false, help...)
		for word := range strings.FieldsSeq(text) {
			if _, ok := scenarios.Find(word); strings.HasSuffix(word, ".txt") && !ok {
				t.Errorf("%v names %s, want only built-in scenarios", help, word)
			}
		}
	}
}

func TestARunSavedFromFreePlayRuns(t *testing.T) {
	r := invoke(t, "servers 3\nfor 0s\nworkload none\nat 1s put c1 x a\n", "run", "-")
	r.wantStatus(StatusOK)
	r.wantInStdout(": 1m0s of virtual time")
	invoke(t, "", "run", "--for", "0").wantStatus(StatusMisuse) // only a file may ask for no end
}

func TestStepsThatCouldNotBeDoneAreReported(t *testing.T) {
	text := "servers 3\nclients 1\nfor 3s\n" + strings.Repeat("at 1s restart s1\n", 25)
	_, stdout, _ := command(t.Context(), program(), text, false, "run", "-", "--json")
	var got struct {
		NotDone []string `json:"not_done"`
		Count   int      `json:"not_done_count"`
	}
	if err := json.Unmarshal([]byte(stdout), &got); err != nil {
		t.Fatalf("decoding the report %q: %v", stdout, err)
	}
	expect.Equal(t, "not_done_count after 25 restarts of a running server", got.Count, 25)
	if len(got.NotDone) != 10 {
		t.Fatalf("not_done is %q, want only 10 of the 25 steps", got.NotDone)
	}
	if want := "at 1s restart s1: "; !strings.HasPrefix(got.NotDone[0], want) {
		t.Errorf("not_done[0] is %q, want it to begin with %q", got.NotDone[0], want)
	}
	r := invoke(t, text, "run", "-")
	if n := strings.Count(r.stdout, "not done: at 1s restart s1: "); n != 10 {
		t.Errorf("stdout lists %d steps as not done, want 10\n%v", n, r)
	}
	r.wantInStdout("\nnot done: 15 other steps\n")
}

// A user finds the number of a message in the trace and drops that message.
func TestDropTakesTheNumberInTheTrace(t *testing.T) {
	const scenario = "servers 3\nclients 1\nworkload none\nfor 1s\nat 50ms timeout s1\n"
	trace := func(scenario string) (lines []traceLine) {
		name := filepath.Join(t.TempDir(), "events.jsonl")
		if status, _, stderr := command(t.Context(), program(), scenario, false, "run", "-", "--trace", name); status != StatusOK {
			t.Fatalf("run --trace: got status %d, want 0: %s", status, stderr)
		}
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatalf("reading the trace: %v", err)
		}
		for text := range strings.Lines(string(data)) {
			var l traceLine
			if err := json.Unmarshal([]byte(text), &l); err != nil {
				t.Fatalf("decoding the trace line %q: %v", text, err)
			}
			lines = append(lines, l)
		}
		return lines
	}
	for _, l := range trace(scenario) {
		if l.Kind != "delivery" || l.Sent == 0 || l.Message == l.ID {
			continue
		}
		// The message is in flight between the two times.
		middle := l.Sent + (l.At-l.Sent)/2
		for _, again := range trace(fmt.Sprintf("%sat %dns drop %d\n", scenario, middle, l.Message)) {
			if again.Message == l.Message {
				expect.Equal(t, fmt.Sprint("the trace's kind for the dropped message ", l.Message), again.Kind, "lost")
				if again.Text == l.Text {
					t.Errorf("the dropped message %d still has its delivery's text %q, want another", l.Message, l.Text)
				}
				return
			}
		}
		t.Fatalf("the trace lacks message %d after its drop, want it listed as lost", l.Message)
	}
	t.Fatal("setup: the trace has no delivered message to drop")
}

func TestFlagsAreReadAsPeopleTypeThem(t *testing.T) {
	p := program()
	var got Opening
	p.Window = func(_ context.Context, o Opening) error { got = o; return nil }
	invokeWith(t.Context(), t, p, "", "figure8.txt", "—at", "1,5 s").wantStatus(StatusOK)
	expect.Equal(t, "the time of —at 1,5 s", got.At, 1500*time.Millisecond)
	_, want, _ := command(t.Context(), p, "", false, "run", "--for", "3s", "--latency", "8ms..16ms", "--loss", "0.5%", "--faults", "crash,pause", "--json")
	_, same, stderr := command(t.Context(), p, "", false, "run", "–for", "3 s", "--Latency", "8 - 16 ms", "--LOSS=0,5 %", "--faults", "Crash; pause", "——json")
	digest := func(text string) string {
		_, rest, _ := strings.Cut(text, `"digest"`)
		return rest
	}
	if digest(want) == "" {
		t.Fatalf("setup: the run with well-formed flags prints no digest:\n%s", want)
	}
	if digest(same) != digest(want) {
		t.Errorf("loosely typed flags give\n%s%s\nwant the same digest as with well-formed flags:\n%s", same, stderr, want)
	}
}

func TestAnUnknownFlagGetsOurEquivalentSuggested(t *testing.T) {
	for args, want := range map[string]string{
		"hunt --seed 42":     "use `--from N --seeds 1`",
		"web --port 8080":    "use `--addr 127.0.0.1:8080`",
		"run --timeout 5s":   "use `--for`, the length of a run, or `--election`",
		"run --duration 5s":  "use `--for`",
		"run --nodes 5":      "use `--servers`",
		"hunt --workers 2":   "use `--jobs`",
		"run --sede 5":       "did you mean --seed?",
		"run --loss 0.05":    "for the fraction 0.05, write `5%`",
		"hunt --latency 5ms": "chooses that setting randomly for each seed",
	} {
		r := invoke(t, "", strings.Fields(args)...)
		r.wantStatus(StatusMisuse)
		r.wantInStderr(want)
	}
}

func TestTheVersionCommandMatchesTheVersionFlag(t *testing.T) {
	r := invoke(t, "", "version")
	r.wantStatus(StatusOK)
	expect.Equal(t, "version prints something", r.stdout != "", true)
	expect.Equal(t, "the output of version, compared with --version", r.stdout, invoke(t, "", "--version").stdout)
}
