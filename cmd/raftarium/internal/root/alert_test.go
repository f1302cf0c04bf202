package root

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

func TestOnlyAFailureOfTheWindowRaisesAnAlert(t *testing.T) {
	faulty := filepath.Join(t.TempDir(), "faulty.raft")
	if err := os.WriteFile(faulty, []byte("servers 3\nat 1s crash s9\n"), 0o666); err != nil {
		t.Fatalf("writing the faulty scenario: %v", err)
	}
	for _, c := range []struct {
		name   string
		args   []string
		window error
		want   string // a part of the alert, or "" for none
	}{
		{"the window opens", nil, nil, ""},
		{"the window fails", nil, errors.New("no graphics driver"), "no graphics driver"},
		{"a faulty file for the window", []string{faulty}, nil, "s9"},
		{"a faulty file for run", []string{"run", faulty}, nil, ""}, // a script must never wait for a click
	} {
		t.Run(c.name, func(t *testing.T) {
			p := clitest.Program()
			p.Window = func(context.Context, cli.Opening) error { return c.window }
			var got string
			Main(t.Context(), p, append([]string{}, c.args...), cli.Streams{
				In: strings.NewReader(""), Out: io.Discard, Err: io.Discard,
				Alert: func(message string) { got += message },
			})
			if c.want == "" {
				expect.Equal(t, "the alert dialog's text", got, "")
			} else {
				expect.Contains(t, "the alert dialog's text", got, c.want)
			}
		})
	}
}
