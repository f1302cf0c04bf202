//go:build !js

package serve

import (
	"context"
	"fmt"
	"io"
	"testing"

	"github.com/spf13/cobra"

	"raftarium/internal/testutil/expect"
)

func TestAnInterruptEndsTheWaitForAValue(t *testing.T) {
	silent, writer := io.Pipe()
	defer writer.Close()
	cmd := withValueFiles(&cobra.Command{Use: "put KEY VALUE", RunE: func(*cobra.Command, []string) error { return nil }}, valueFile{"VALUE", "file"})
	cmd.SetArgs([]string{"x", "--file", "-"})
	cmd.SetIn(silent)
	cmd.SetErr(io.Discard)
	cmd.SilenceUsage = true
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()

	err := cmd.ExecuteContext(ctx)

	expect.Equal(t, "the error", fmt.Sprint(err), "interrupted while reading the value")
}
