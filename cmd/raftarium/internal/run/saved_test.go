package run

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/failure"
	"raftarium/internal/format/link"
	"raftarium/netsim/cluster/script"
)

func TestRunReportsALinkOfAnotherVersion(t *testing.T) {
	const text = "for 1s\nlatency 5ms\n" // many events share an instant
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	s, err := failure.After(t.Context(), clitest.Program().Code, sc, 3)
	if err != nil {
		t.Fatalf("playing the first 3 events: %v", err)
	}
	for digest, differs := range map[string]bool{failure.Digest(s): false, "00000000": true} {
		address := failure.Link(link.Start{Scenario: text, At: s.Now().Duration(), Events: 3, Digest: digest})
		for _, flag := range []string{"--seed=1", "--seed=2", "--at=1s"} {
			r := clitest.Invoke(t, "", "run", address, "--json", flag)
			r.WantStatus(cli.StatusOK)
			if got := strings.Contains(r.Stderr, "different run"); got != differs {
				t.Errorf("link digest %s, real digest %s: stderr says \"different run\": got %t, want %t\n%v", digest, failure.Digest(s), got, differs, r)
			}
			if got := strings.Contains(r.Stdout, "link_differs"); got != differs {
				t.Errorf("link digest %s, real digest %s: the JSON has link_differs: got %t, want %t\n%v", digest, failure.Digest(s), got, differs, r)
			}
		}
	}
}

func TestTheHistoryPageEscapesHTMLInValues(t *testing.T) {
	file := filepath.Join(t.TempDir(), "h.html")
	clitest.Invoke(t, "workload none\nfor 2s\nat 1s put c1 x <i>", "run", "-", "--history", file).WantStatus(cli.StatusOK)
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("reading the history page: %v", err)
	}
	if want := `"StateDescription":"\u0026#34;\u0026lt;i\u0026gt;`; !strings.Contains(string(page), want) {
		t.Errorf("the history page has %s, want the value <i> escaped as %s", regexp.MustCompile(`"StateDescription":.{0,40}`).FindAll(page, 3), want)
	}
}

func TestDecomposedFileNameIsFound(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "5-U\u0308bung.txt"), []byte("for 1s"), 0o600); err != nil {
		t.Fatalf("writing the scenario with a decomposed name: %v", err)
	}
	clitest.Invoke(t, "", "run", filepath.Join(dir, "5-\u00dcbung.txt")).WantStatus(cli.StatusOK)
}

func TestDecomposedNameOfARecordingIsFound(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "U\u0308bung.txt"), []byte("raftarium recording 9\n"), 0o600); err != nil {
		t.Fatalf("writing the recording with a decomposed name: %v", err)
	}
	clitest.Invoke(t, "", filepath.Join(dir, "\u00dcbung.txt")).WantInStderr(`version "9"`) // so the file was read
}

func TestRunReportsAWrongEncodingOrChecksum(t *testing.T) {
	for text, want := range map[string]string{
		"# hint: \xeb\xe8\xe4\xe5\xf0\nseed 1":   "save the file as UTF-8",
		"latency 10ms\nat 5ms drop 2 checksum 1": "message 2 is not the one",
	} {
		for _, flag := range []string{"--for=1s", "--at=1s"} {
			clitest.Invoke(t, text, "run", "-", flag).WantInOutput(want)
		}
	}
}

func TestEveryReplayStopsAtTheMemoryLimit(t *testing.T) {
	var used atomic.Uint64
	ctx := cli.WithMemoryLimit(t.Context(), 1000, used.Load)
	endless := func(ctx context.Context, _ io.Writer, _ cli.Drawing) (string, error) {
		used.Store(900)
		<-ctx.Done()
		return "", ctx.Err()
	}
	p, dir := clitest.Program(), t.TempDir()
	p.Pictures = cli.Pictures{Views: []string{"cluster"}, Picture: endless, Sheet: endless}
	for _, args := range [][]string{
		{"run", "--at=1s"},
		{"run", "--for=1s", "--sheet", filepath.Join(dir, "s.html")},
		{"run", "--for=1s", "--picture", filepath.Join(dir, "p.svg")},
		{"run", "#digest=0&at=10h&s=for%201s"},
		{"#s=for%2010h", "--at=violation"},
	} {
		r := clitest.InvokeWith(ctx, t, p, "", args...)
		r.WantStatus(cli.StatusFailed)
		r.WantInStderr("the test allows")
	}
}
