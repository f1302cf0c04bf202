package mitlab

import (
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
)

// This file names and writes the files about a run. record.go selects the events of a recording.

// save writes the recording of a run up to its failure, and returns the name of the file. If no server has started,
// the visualizer would have nothing to show, so save writes nothing and returns "".
func (r *runner) save(o *outcome) (string, error) {
	isBoot := func(e tape.Event) bool { return e.Kind == tape.Boot }
	if !slices.ContainsFunc(untilFailure(o), isBoot) {
		return "", nil
	}

	if err := os.MkdirAll(r.Out, 0o777); err != nil {
		return "", fmt.Errorf("cannot write the recording: %w", err)
	}
	name := r.fileName(o.spec, ".rec.txt")
	if err := os.WriteFile(name, recording.Encode(r.record(o)), 0o666); err != nil {
		return "", fmt.Errorf("cannot write the recording: %w", err)
	}
	return name, nil
}

// fileName returns the name for a file about a run, such as backup-2-warn-commit-rule.rec.txt. It includes the
// findings of --warn. Otherwise a run with --warn would overwrite the files of the failure that it goes past.
func (r *runner) fileName(s spec, ending string) string {
	name := fmt.Sprintf("%s-%d", s.test, s.config.Seed)
	if len(r.Warn) > 0 {
		name += "-warn-" + warnLabel(r.Warn)
	}
	return filepath.Join(r.Out, name+ending)
}

// warnLabel returns the part of a file's name that stands for the rules of --warn, in whichever order they are.
// A long list becomes a checksum, because file systems limit the length of a name.
func warnLabel(rules []string) string {
	const longest = 60
	names := warnNames(rules)
	slices.Sort(names)
	label := strings.Join(names, "+")
	if len(label) > longest {
		return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(label)))
	}
	return label
}
