package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/internal/format/link"
	"raftarium/netsim/cluster/recording"
)

// isRecording reports whether the named file contains a recording.
func isRecording(name string) bool {
	name = nameOnDisk(name)
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() { // a pipe can be read only once
		return false
	}
	f, err := os.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()
	head, _ := io.ReadAll(io.LimitReader(f, 4096)) // the scenario reader will report any error
	return recording.Is(string(head))
}

// recordedOpening fills in o for the recording that o.Argument names. violation is the number given with --at, or 0.
func recordedOpening(o Opening, violation int) (Opening, error) {
	file := nameOnDisk(o.Argument)
	if info, err := os.Stat(file); err == nil && info.Size() > link.MaxScenario {
		return o, usageErrorf("%s is too large: the visualizer opens recordings of up to %d MB", o.Argument, link.MaxScenario>>20)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return o, err
	}
	rec, err := recording.Read(string(text), o.Argument)
	if err != nil {
		return o, usageError{fmt.Errorf("%s: %w", o.Argument, err)}
	}
	if violation > 1 || violation == 1 && rec.Failure == nil {
		return o, usageErrorf("--at: %s has no violation %d; name a time, like --at 1s", o.Argument, violation)
	}
	o.violation = violation
	if violation == 1 || o.At > rec.End.At.Duration() {
		o.At = rec.End.At.Duration()
	}
	o.Address = link.Start{Scenario: string(text), Name: filepath.Base(o.Argument), At: o.At}.Encode()
	return o, nil
}

// ShowRecording opens a recording in the window, or in the browser if the window can't be opened.
func ShowRecording(cmd *cobra.Command, file string, atFailure bool) error {
	root := cmd.Root()
	web, _, err := root.Find([]string{"web"})
	if err != nil {
		return err
	}
	for _, viewer := range []*cobra.Command{root, web} {
		if atFailure {
			if err := viewer.Flags().Set("at", "violation"); err != nil {
				return err
			}
		}
		if viewer == web {
			reason, _, _ := strings.Cut(err.Error(), "\n")
			fmt.Fprintf(cmd.ErrOrStderr(), "note: %s\nBuilding the page for a browser instead. Its address follows; press Ctrl+C to stop.\n", reason)
		}
		viewer.SetContext(cmd.Context())
		if err = viewer.RunE(viewer, []string{file}); err == nil || cmd.Context().Err() != nil {
			return nil
		}
	}
	return err
}
