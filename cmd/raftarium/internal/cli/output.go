package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"raftarium/cmd/raftarium/internal/cli/tty"
	"raftarium/netsim/cluster/check"
)

// checkOutputs checks the names of the files that a run writes. Each must be writable. It must
// differ from the scenario, from the other files, and from the file that receives standard output.
func checkOutputs(o runOptions, out io.Writer) error {
	files := [...]struct{ flag, name string }{{"--trace", o.trace}, {"--history", o.history}, {"--picture", o.picture.file}, {"--sheet", o.picture.sheet}}
	for i, f := range files {
		if err := CheckOut(f.flag, f.name, "the verdict"); err != nil {
			return misuse{err}
		}
		switch {
		case isOut(f.name, out):
			return misusef("%s: %s already receives the verdict on standard output: name another file", f.flag, f.name)
		case SameFile(f.name, o.scenario):
			return misusef("%s: %s is the scenario, which it would replace: name another file", f.flag, f.name)
		}
		for _, other := range files[:i] {
			if SameFile(other.name, f.name) {
				return misusef("%s: found %q, but %s writes that file: name another one", f.flag, f.name, other.flag)
			}
		}
	}
	return nil
}

// CheckOut checks, before a long computation, whether the file of a flag can be written. stdout
// describes the content of standard output for the error message. An empty name is valid.
func CheckOut(flag, name, stdout string) error {
	if name == "" {
		return nil
	}
	if name == "-" {
		return fmt.Errorf("%s: found \"-\", but standard output is for %s: name a file", flag, stdout)
	}
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return fmt.Errorf("%s: %s is a folder: name a file", flag, name)
	}
	if info, err := os.Stat(filepath.Dir(name)); err != nil || !info.IsDir() {
		return fmt.Errorf("%s: there is no folder %q for %s", flag, filepath.Dir(name), filepath.Base(name))
	}
	return nil
}

// SameFile reports whether two names denote the same regular file, even if it does not exist yet.
// Standard input and empty names are never the same file.
func SameFile(a, b string) bool {
	if a == "" || b == "" || a == "-" || b == "-" {
		return false
	}
	ia, errA := os.Stat(a)
	ib, errB := os.Stat(b)
	if errA == nil && errB == nil {
		return ia.Mode().IsRegular() && os.SameFile(ia, ib)
	}
	return errA != nil && errB != nil && samePlace(followLinks(a), followLinks(b))
}

// samePlace reports whether two files that do not exist yet would have the same name in the same folder.
// It compares the folders themselves, because links give a folder several paths.
func samePlace(a, b string) bool {
	folderA, errA := os.Stat(filepath.Dir(a))
	folderB, errB := os.Stat(filepath.Dir(b))
	if errA != nil || errB != nil { // a command may still create the folder
		pathA, errA := filepath.Abs(a)
		pathB, errB := filepath.Abs(b)
		return errA == nil && errB == nil && pathA == pathB
	}
	return os.SameFile(folderA, folderB) && filepath.Base(a) == filepath.Base(b)
}

// followLinks returns the name at the end of a chain of links, which need not exist.
func followLinks(name string) string {
	for range 40 { // the limit ends a cycle of links
		to, err := os.Readlink(name)
		if err != nil {
			break
		}
		if !filepath.IsAbs(to) {
			to = filepath.Join(filepath.Dir(name), to)
		}
		name = to
	}
	return filepath.Clean(name)
}

// isOut reports whether a file is the regular file that receives standard output, such as
// /dev/stdout. The two would overwrite each other.
func isOut(name string, out io.Writer) bool {
	f, ok := out.(*os.File)
	if !ok || name == "" {
		return false
	}
	at, errA := f.Stat()
	named, errB := os.Stat(name)
	return errA == nil && errB == nil && at.Mode().IsRegular() && os.SameFile(at, named)
}

// create creates or empties a file for writing. It does not open the file for reading, because a
// process that could read from its own pipe would wait for ever for another reader.
func create(name string) (*os.File, error) {
	return os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o666)
}

// IsTerminal reports whether w is a terminal on which a line can be overwritten.
func IsTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok || os.Getenv("TERM") == "dumb" {
		return false
	}
	_, ok = tty.Columns(f)
	return ok
}

// writeHistory writes the history of the clients to a file as a diagram.
func writeHistory(ctx context.Context, name string, h *check.History) error {
	page, err := await(ctx, func() (*bytes.Buffer, error) {
		b := new(bytes.Buffer)
		return b, h.WriteHTML(b)
	})
	if err != nil {
		return fmt.Errorf("--history %s: %w", name, err)
	}
	f, err := create(name)
	if err != nil {
		return fmt.Errorf("--history: %w", err)
	}
	_, err = page.WriteTo(f)
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("--history %s: %w", name, err)
	}
	return nil
}

// closeTrace completes the file of --trace.
func closeTrace(t *Trace, file *os.File) error {
	if err := errors.Join(t.Flush(), file.Close()); err != nil {
		return fmt.Errorf("--trace: %w", err)
	}
	return nil
}
