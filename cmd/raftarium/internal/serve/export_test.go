//go:build unix

package serve

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/kv/live"
	"raftarium/netsim/cluster/recording"
	"raftarium/raft"
)

func writeFile(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatalf("writing an input file: %v", err)
	}
	return path
}

// startServer returns a function that runs kv, requires an exit status, and returns the output.
func startServer(t *testing.T) (run func(want int, args ...string) string) {
	address, _, _ := strings.Cut(freeCluster(t), ",")
	t.Setenv("RAFTARIUM_CLUSTER", address)
	config := live.ServerConfig{
		ID: 1, Cluster: map[raft.ID]string{1: address}, Data: t.TempDir(), ElectionMin: 10 * time.Millisecond, Logger: slog.New(slog.DiscardHandler),
	}
	ctx, stop := context.WithCancel(t.Context())
	stopped := make(chan error)
	go func() { stopped <- live.Serve(ctx, config) }()
	t.Cleanup(func() {
		stop()
		expect.Equal(t, "the error that the server ended with", <-stopped, nil)
	})
	return func(want int, args ...string) string {
		t.Helper()
		var out, errs strings.Builder
		if status := execute(t.Context(), append([]string{"kv", "--timeout", "2m"}, args...), &out, &errs); status != want {
			t.Fatalf("kv %q: got exit status %v, want %v (1 no effect, 2 misuse, 9 maybe, 10 not swapped); stderr: %s", args, status, want, &errs)
		}
		return out.String()
	}
}

func TestFailedComparisonHasItsOwnExitStatus(t *testing.T) {
	run := startServer(t)
	expect.Equal(t, "the output when alice takes the free lock", run(0, "cas", "lock", "", "alice"), "")
	expect.Equal(t, "the output when bob fails to take it", run(10, "cas", "lock", "", "bob"), "")
	expect.Equal(t, "the lock's value", run(0, "get", "lock"), "alice\n")
	expect.Equal(t, "the JSON when bob fails to release it", run(10, "cas", "lock", "bob", "", "--json"),
		`{"ok":false,"error":"the value of \"lock\" is not \"bob\"; the operation had no effect","swapped":false}`+"\n")
	expect.Equal(t, "the JSON when alice releases it", run(0, "cas", "lock", "alice", "", "--json"), `{"ok":true,"swapped":true}`+"\n")
	expect.Equal(t, "the JSON for an empty key", run(1, "cas", "", "a", "b", "--json"),
		`{"ok":false,"error":"the key is empty; a key has 1 to 1024 bytes; the operation had no effect"}`+"\n")
	run(2, "cas", "lock", "alice")
}

// Never write the samples again: they stand for the exports of users. All have the same data.
func TestSampleExportsOpen(t *testing.T) {
	want, err := os.ReadFile("testdata/export2.jsonl")
	if err != nil {
		t.Fatalf("reading the wanted export: %v", err)
	}
	for _, path := range []string{"testdata/export1.jsonl", "testdata/export2.jsonl"} {
		run := startServer(t)
		run(0, "import", path)
		expect.Equal(t, path+": export after the import", run(0, "export"), string(want))
		expect.Equal(t, path+": the value of größe", run(0, "get", "größe"), "<1>\n2\n\n")
	}
}

func TestImportWritesNothingIfAKeyHasTwoValues(t *testing.T) {
	run := startServer(t)
	fileWith := func(lastValue string) string {
		return writeFile(t, exampleLine+"\n"+`{"key":"y","value":"b"}`+"\n"+`{"key":"x","value":"`+lastValue+`"}`+"\n"+`{"count":3}`)
	}

	run(2, "import", fileWith("c"))
	expect.Equal(t, "y after the refused import", run(0, "get", "y"), "\n")

	run(0, "import", fileWith("a"))
	expect.Equal(t, "x after importing the same value twice", run(0, "get", "x"), "a\n")
}

func TestExportAndImportRoundTrip(t *testing.T) {
	run := startServer(t)
	run(0, "put", "a/text", "--file", writeFile(t, "<1>\n2\n"))
	run(0, "put", "a/\xff", "\xfe")
	run(0, "put", "b", "other")
	run(1, "put", "b", "--file", writeFile(t, strings.Repeat("v", live.MaxValue+1)))
	run(2, "put", "b", "v", "--file", "-")
	const want = `{"key":"a/text","value":"<1>\n2\n"}
{"keyBase64":"YS//","base64":"/g=="}
{"count":2}
`
	if got := run(0, "export", "--prefix", "a/"); got != want {
		t.Fatalf("export --prefix a/: got %q, want %q", got, want)
	}
	run(0, "delete", "a/text")
	run(0, "delete", "a/\xff")
	run(2, "import", writeFile(t, want[:strings.Index(want, `{"count`)]))
	if got := run(0, "export", "--prefix", "a/"); got != `{"count":0}`+"\n" {
		t.Fatalf("after a truncated import: got the export %q, want no keys", got)
	}
	expect.Equal(t, "the output of import", run(0, "import", writeFile(t, want), "--json"), `{"ok":true,"count":2}`+"\n")
	expect.Equal(t, "the export after the import", run(0, "export", "--prefix", "a/"), want)
	expect.Equal(t, "the value outside the prefix", run(0, "get", "b"), "other\n")
}

func TestInvalidExportsAreRefused(t *testing.T) {
	const entry, end = `{"key":"x","value":"a"}` + "\n", `{"count":1}`
	read := func(text string) error {
		_, err := readExport(strings.NewReader(text), func(string, string) error { return nil })
		return err
	}
	for n := range len(entry + end) {
		if err := read((entry + end)[:n]); err == nil || !strings.Contains(err.Error(), "cut short") {
			t.Errorf("reading %q: got the error %v, want \"cut short\" in it", (entry + end)[:n], err)
		}
	}
	for text, want := range map[string]string{
		entry + entry + end:                       "keys were added or repeated: the export had 1 (line 3), but the file has 2",
		entry + end + "\n" + entry:                `line 3 comes after the "count" line`,
		`{"key":"x"}`:                             "line 1 is invalid",
		`{"key":"x","value":"a","base64":"YQ=="}`: "line 1 is invalid",
		"{\"key\":\"x\",\"value\":\"\xff\"}":      "line 1 is invalid",
		`{"key":"","value":"a"}`:                  "line 1: the key is empty",
	} {
		if err := read(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("reading %q: got the error %v, want %q in it", text, err, want)
		}
	}
}

// refusing is a service that refuses the value "bad".
type refusing struct{ kv.Service }

func (refusing) Put(_ context.Context, _, value string) error {
	if value == "bad" {
		return io.ErrShortWrite
	}
	return nil
}

func TestAFailedImportSaysWhetherItMayHaveWrittenKeys(t *testing.T) {
	for first, maybe := range map[string]bool{"good": true, "bad": false} {
		im := importer{ctx: t.Context(), service: refusing{}, timeout: time.Hour, progress: new(progress), messages: io.Discard}
		var file strings.Builder
		for i := range batchKeys { // the first batch ends before the last key
			fmt.Fprintf(&file, `{"key":"k%d","value":%q}`+"\n", i, first)
		}
		fmt.Fprintf(&file, `{"key":"x","value":"bad"}`+"\n"+`{"count":%d}`, batchKeys+1)
		err := im.run(strings.NewReader(file.String()))
		what := fmt.Sprintf("importing the values %q and \"bad\" into a service that refuses \"bad\": the error (%v)", first, err)
		expect.Equal(t, what+" wraps the refusal", errors.Is(err, io.ErrShortWrite), true)
		expect.Equal(t, what+" wraps ErrMaybe", errors.Is(err, kv.ErrMaybe), maybe)
	}
}

func TestRecordingIsAsPrivateAsTheDataFolders(t *testing.T) {
	data := t.TempDir()
	if err := errors.Join(os.Chmod(data, 0o755), os.Mkdir(filepath.Join(data, "s1"), 0o700)); err != nil {
		t.Fatalf("creating a private data folder: %v", err)
	}
	for name, path := range map[string]string{"a new file": filepath.Join(data, "new"), "an existing public file": writeFile(t, "old")} {
		if err := writeRecording(path, []byte("secret"), []string{data}, io.Discard); err != nil {
			t.Fatalf("writing the recording to %s: %v", path, err)
		}
		info, err := os.Stat(path)
		if err != nil {
			t.Fatalf("reading the recording's mode: %v", err)
		}
		expect.Equal(t, "the mode of a recording written to "+name, info.Mode(), 0o600)
	}
}

func TestReplayBacksUpAFileThatIsNotARecording(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "notes.txt")
	if err := os.WriteFile(name, []byte("mine"), 0o666); err != nil {
		t.Fatalf("creating the user's file: %v", err)
	}

	for range 2 {
		expect.Equal(t, "the error from writing a recording over notes.txt", writeRecording(name, recording.Encode(nil), nil, io.Discard), nil)
	}
	expect.Equal(t, "notes-old-1.txt, the backup of the user's file", outfile.Peek(filepath.Join(dir, "notes-old-1.txt")), "mine")
	expect.Equal(t, "notes-old-2.txt, a needless backup of our own recording", outfile.Peek(filepath.Join(dir, "notes-old-2.txt")), "")
}

func TestReplayKeepsAnEarlierRecordingThatDiffers(t *testing.T) {
	t.Chdir(t.TempDir())
	earlier := append(recording.Encode(nil), '\n')

	for _, data := range [][]byte{earlier, recording.Encode(nil)} {
		expect.Equal(t, "the error from writing a recording", writeRecording("run.txt", data, nil, io.Discard), nil)
	}

	expect.Equal(t, "the backup", outfile.Peek("run-old-1.txt"), string(earlier))
}
