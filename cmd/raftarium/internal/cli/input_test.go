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

	"raftarium/docs/scenarios"
)

// wide converts a text to the format of a redirection in PowerShell: UTF-16 with a byte-order mark
// and CR LF.
func wide(text string) string {
	var b strings.Builder
	for _, u := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"))) {
		b.Write([]byte{byte(u), byte(u >> 8)})
	}
	return b.String()
}

func TestShardsAreMergedAsWindowsSavesThem(t *testing.T) {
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
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("shard-%d.jsonl", i)), []byte(wide(text)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	status, stdout, stderr := command(t.Context(), program(), "", false, "hunt", "--merge", filepath.Join(dir, "shard-*.jsonl"))
	if status != StatusUnsafe || !strings.Contains(stdout, "2 shards, 2 of 2 seeds tried, 1 failed") {
		t.Errorf("status %d\n%s%s", status, stdout, stderr)
	}
	status, _, stderr = command(t.Context(), program(), "", false, "hunt", "--merge", filepath.Join(dir, "part-*.jsonl"))
	if status != StatusMisuse || !strings.Contains(stderr, "no file matches it") {
		t.Errorf("no file fits: status %d, %s", status, stderr)
	}
}

func TestScenariosOfTheProgramRunWithoutTheirFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"figure8.txt", "figure8", "docs/scenarios/figure8.txt", `.\Figure8.TXT`} {
		if status, stdout, stderr := command(t.Context(), program(), "", false, "run", name, "--for", "1s"); status != StatusOK || !strings.Contains(stdout, "seed 8:") {
			t.Errorf("%s: status %d\n%s%s", name, status, stdout, stderr)
		}
	}
	// All scenarios in the examples of the help exist.
	for _, help := range [][]string{{"--help"}, {"run", "--help"}, {"web", "--help"}} {
		_, text, _ := command(t.Context(), program(), "", false, help...)
		for word := range strings.FieldsSeq(text) {
			if _, ok := scenarios.Find(word); strings.HasSuffix(word, ".txt") && !ok {
				t.Errorf("%v names %s, which does not come with the program", help, word)
			}
		}
	}
	if err := os.WriteFile("figure8.txt", []byte("seed 77\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, stdout, _ := command(t.Context(), program(), "", false, "run", "figure8.txt", "--for", "1s"); !strings.Contains(stdout, "seed 77:") {
		t.Errorf("a file of that name is not used:\n%s", stdout)
	}
	if status, _, stderr := command(t.Context(), program(), "", false, "run", "figur8.txt"); status != StatusMisuse || !strings.Contains(stderr, `did you mean "figure8.txt"`) {
		t.Errorf("status %d, %s", status, stderr)
	}
}

func TestARunSavedFromFreePlayRuns(t *testing.T) {
	status, stdout, stderr := command(t.Context(), program(), "servers 3\nfor 0s\nworkload none\nat 1s put c1 x a\n", false, "run", "-")
	if status != StatusOK || !strings.Contains(stdout, ": 1m0s of virtual time") {
		t.Errorf("status %d\n%s%s", status, stdout, stderr)
	}
	if status, _, stderr := command(t.Context(), program(), "", false, "run", "--for", "0"); status != StatusMisuse {
		t.Errorf("a flag that asks for no end: status %d, %s", status, stderr)
	}
}

func TestStepsThatCouldNotBeDoneAreReported(t *testing.T) {
	text := "servers 3\nclients 1\nfor 3s\n" + strings.Repeat("at 1s restart s1\n", 25)
	_, stdout, _ := command(t.Context(), program(), text, false, "run", "-", "--json")
	var got struct {
		NotDone []string `json:"not_done"`
		Count   int      `json:"not_done_count"`
	}
	if err := json.Unmarshal([]byte(stdout), &got); err != nil {
		t.Fatal(err)
	}
	if got.Count != 25 || len(got.NotDone) != 10 || !strings.HasPrefix(got.NotDone[0], "at 1s restart s1: ") {
		t.Errorf("got %+v", got)
	}
	_, stdout, _ = command(t.Context(), program(), text, false, "run", "-")
	if strings.Count(stdout, "not done: at 1s restart s1: ") != 10 || !strings.Contains(stdout, "\nnot done: 15 other steps\n") {
		t.Errorf("in words:\n%s", stdout)
	}
}

// A user finds the number of a message in the trace and drops that message.
func TestDropTakesTheNumberInTheTrace(t *testing.T) {
	const scenario = "servers 3\nclients 1\nworkload none\nfor 1s\nat 50ms timeout s1\n"
	trace := func(scenario string) (lines []traceLine) {
		name := filepath.Join(t.TempDir(), "events.jsonl")
		if status, _, stderr := command(t.Context(), program(), scenario, false, "run", "-", "--trace", name); status != StatusOK {
			t.Fatalf("status %d, %s", status, stderr)
		}
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for text := range strings.Lines(string(data)) {
			var l traceLine
			if err := json.Unmarshal([]byte(text), &l); err != nil {
				t.Fatal(err)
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
				if again.Kind != "lost" || again.Text == l.Text {
					t.Errorf("message %d is dropped, and the trace says %+v", l.Message, again)
				}
				return
			}
		}
		t.Fatalf("message %d is not in the second trace", l.Message)
	}
	t.Fatal("no message arrives")
}

func TestFlagsAreReadAsPeopleTypeThem(t *testing.T) {
	p := program()
	var got Opening
	p.Window = func(_ context.Context, o Opening) error { got = o; return nil }
	if status, _, stderr := command(t.Context(), p, "", false, "figure8.txt", "—at", "1,5 s"); status != StatusOK || got.At != 1500*time.Millisecond {
		t.Errorf("status %d, %+v, %s", status, got, stderr)
	}
	_, want, _ := command(t.Context(), p, "", false, "run", "--for", "2s", "--latency", "8ms..16ms", "--loss", "0.5%", "--faults", "crash,pause", "--json")
	_, same, stderr := command(t.Context(), p, "", false, "run", "–for", "2 s", "--Latency", "8 - 16 ms", "--LOSS=0,5 %", "--faults", "Crash; pause", "——json")
	digest := func(text string) string {
		_, rest, _ := strings.Cut(text, `"digest"`)
		return rest
	}
	if digest(want) == "" || digest(same) != digest(want) {
		t.Errorf("another run:\n%s%s\nwant\n%s", same, stderr, want)
	}
}

func TestFlagsOfOtherProgramsLeadToOurs(t *testing.T) {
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
		status, _, stderr := command(t.Context(), program(), "", false, strings.Fields(args)...)
		if status != StatusMisuse || !strings.Contains(stderr, want) {
			t.Errorf("%s: status %d, %s want %s", args, status, stderr, want)
		}
	}
	status, stdout, _ := command(t.Context(), program(), "", false, "version")
	if _, flag, _ := command(t.Context(), program(), "", false, "--version"); status != StatusOK || stdout != flag || stdout == "" {
		t.Errorf("version: status %d, %q, want %q", status, stdout, flag)
	}
}
