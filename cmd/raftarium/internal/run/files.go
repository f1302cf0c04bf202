package run

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/output"
	"raftarium/internal/host/outfile"
	"raftarium/netsim/cluster/check"
)

// historyPageChecksum marks a `run --history` file.
var historyPageChecksum = outfile.Markup("history page")

// writeHistory writes the client history to the named file as an HTML diagram.
func writeHistory(ctx context.Context, name string, h *check.History, notes io.Writer) error {
	page, err := cli.Await(ctx, func() (*bytes.Buffer, error) {
		b := new(bytes.Buffer)
		return b, h.WriteHTML(b)
	})
	if err != nil {
		return fmt.Errorf("--history %s: %w", name, err)
	}
	if err := historyPageChecksum.Write(name, page.String(), notes); err != nil {
		return fmt.Errorf("--history %s: %w", name, err)
	}
	return nil
}

func closeTrace(t *output.Trace, file io.Closer) error {
	if err := cmp.Or(t.Flush(), file.Close()); err != nil {
		return fmt.Errorf("--trace: %w", err)
	}
	return nil
}
