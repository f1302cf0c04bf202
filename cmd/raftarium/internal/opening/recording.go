package opening

import (
	"fmt"
	"io"
	"os"
	"path/filepath"

	"raftarium/cmd/raftarium/internal/cli"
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
func recordedOpening(o cli.Opening, violation int) (cli.Opening, error) {
	file := nameOnDisk(o.Argument)
	if info, err := os.Stat(file); err == nil && info.Size() > link.MaxScenario {
		return o, cli.Misusef("%s is too large: the visualizer opens recordings of up to %d MB", o.Argument, link.MaxScenario>>20)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return o, err
	}
	rec, err := recording.Read(string(text), o.Argument)
	if err != nil {
		return o, cli.Misuse(fmt.Errorf("%s: %w", o.Argument, err))
	}
	if violation > 1 || violation == 1 && rec.Failure == nil {
		return o, cli.Misusef("--at: %s has no violation %d; name a time, like --at 1s", o.Argument, violation)
	}
	o.Violation = violation
	if violation == 1 || o.At > rec.End.At.Duration() {
		o.At = rec.End.At.Duration()
	}
	o.Address = link.Start{Scenario: string(text), Name: filepath.Base(o.Argument), At: o.At, AtZero: o.AtZero}.Encode()
	return o, nil
}
