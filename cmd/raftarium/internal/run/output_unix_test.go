//go:build unix

package run

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

func TestATraceThatSharesAPipeEndsBeforeTheVerdict(t *testing.T) {
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatalf("creating a pipe: %v", err)
	}
	defer reader.Close()
	go func() {
		defer writer.Close()
		args := []string{"run", "--for", "1s", "--trace", fmt.Sprint("/dev/fd/", writer.Fd())}
		clitest.Main(t.Context(), clitest.Program(), args, cli.Streams{In: strings.NewReader(""), Out: writer, Err: io.Discard})
	}()

	text, err := io.ReadAll(reader)

	expect.Equal(t, "the error from reading the pipe", err, nil)
	trace, verdict, _ := strings.Cut(string(text), "5 servers and 5 clients")
	expect.Contains(t, "the verdict", verdict, "linearizable")
	expect.Equal(t, "events follow the verdict", strings.Contains(verdict, "{"), false)
	expect.Equal(t, "the trace has events", trace != "", true)
	for line := range strings.Lines(trace) {
		expect.Equal(t, line+" is JSON", json.Valid([]byte(line)), true)
	}
}
