package mitlab

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/host/outfile"
	"raftarium/internal/host/privatedir"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
)

// outputFolder names and writes a run's files. See record.go for a recording's contents.
type outputFolder struct {
	dir         string
	isPrivate   bool     // see Options.PrivateOut
	warn        []string // see Options.Warn
	withoutRaft bool     // the lab has only one server
	scrubber    scrubber
	notes       io.Writer // see Options.OutNotes
}

// write writes one of a run's files, creating the folder if necessary.
func (out outputFolder) write(name string, data []byte, isOwn outfile.Format) error {
	if err := out.create(); err != nil {
		return err
	}
	if out.notes == nil {
		return outfile.Replace(name, data, outfile.Public)
	}
	return outfile.Write(name, data, isOwn, out.notes)
}

func (out outputFolder) create() error {
	if out.isPrivate {
		return privatedir.Create(out.dir)
	}
	return os.MkdirAll(out.dir, 0o777)
}

// saveRecording writes a recording of o up to its failure and returns the file name. If no server started, the
// visualizer would have nothing to show, so it writes nothing and returns "".
func (out outputFolder) saveRecording(o *outcome) (string, error) {
	isBoot := func(e tape.Event) bool { return e.Kind == tape.Boot }
	if !slices.ContainsFunc(untilFailure(o), isBoot) {
		if out.notes != nil {
			fmt.Fprintf(out.notes, "note: --out did not write a recording of %s, because no server started\n", o.test)
		}
		return "", nil
	}

	name := out.fileName(o.runSpec, ".rec.txt")
	if err := out.write(name, recording.Encode(record(o, out.withoutRaft, out.scrubber)), recording.Is); err != nil {
		return "", fmt.Errorf("cannot write the recording: %w", err)
	}
	return name, nil
}

var pageChecksum = outfile.Markup("lab's page")

// saveTranscript writes o's transcript next to its recording and adds it to f.
func (out outputFolder) saveTranscript(o *outcome, f *Failure) (err error) {
	// A student's prints can look like anything, so recognize an earlier transcript by the recording next to it.
	isOwn := func(string) bool { return recording.Is(outfile.Peek(out.fileName(o.runSpec, ".rec.txt"))) }
	if found := o.Failure.Finding; o.course && !found.FromTest { // a FromTest finding already contains the messages
		others := slices.Clone(o.transcript.messages)
		// The test may have hung, panicked or exited after the violation.
		if end := o.reported; end != nil && end != found && end.Rule == job.CourseTest && !end.FromTest {
			others = append(others, end.Text)
		}
		f.Tester = out.scrubber.finding(&tape.Finding{Lines: others}).Lines
	}
	p := &o.transcript.prints
	if o.course || p.timed+p.untimed > 0 {
		f.Output = out.fileName(o.runSpec, ".log")
		err = out.write(f.Output, p.file, isOwn)
	}
	f.Prints = out.scrubber.finding(&tape.Finding{Lines: p.last}).Lines
	f.Redirect = p.redirect
	f.timedPrints = p.timed
	f.untimedPrints = p.untimed
	for i, page := range o.transcript.pages {
		name := out.fileName(o.runSpec, fmt.Sprintf("-page%d.html", i+1))
		err = cmp.Or(err, out.write(name, []byte(pageChecksum.Append(string(page))), pageChecksum.IsIntact))
		f.Pages = append(f.Pages, name)
	}
	if err != nil {
		return fmt.Errorf("cannot write the test's output: %w", err)
	}
	return nil
}

// fileName returns the path for one of a run's files, such as backup-2-warn-commit-rule.rec.txt. It includes the --warn
// rules so that rerunning with --warn doesn't overwrite the original failure's files.
func (out outputFolder) fileName(s runSpec, suffix string) string {
	name := fmt.Sprintf("%s-%d", s.test, s.config.Seed)
	if len(out.warn) > 0 {
		name += "-warn-" + warnLabel(out.warn)
	}
	return filepath.Join(out.dir, name+suffix)
}

// warnLabel encodes the --warn rules for a file name, independent of their order. A long list becomes a checksum,
// because file systems limit name length.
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
