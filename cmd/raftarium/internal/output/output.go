// Package output checks and writes the files that output flags name, such as --picture and --trace.
package output

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/host/outfile"
)

// File is an output flag with its file name, which is empty if the flag wasn't given.
type File struct{ Flag, Name string }

// NoteUnwritten tells the user why the requested files weren't written.
func NoteUnwritten(w io.Writer, reason string, files ...File) {
	for _, f := range files {
		if f.Name != "" {
			fmt.Fprintf(w, "note: %s did not write %s, because %s\n", f.Flag, f.Name, reason)
		}
	}
}

// Check validates a run's output paths. Each must pass CheckOut, and must not clash with the scenario, another
// output file, or redirected standard output.
func Check(files []File, scenario string, out io.Writer) error {
	for i, f := range files {
		if err := CheckOut(f.Flag, f.Name, "the verdict"); err != nil {
			return err
		}
		switch {
		case isStdoutFile(f.Name, out):
			return cli.Misusef("%s: %s already receives the verdict on standard output: name another file", f.Flag, f.Name)
		case SameFile(f.Name, scenario):
			return cli.Misusef("%s: %s is the scenario, and would be overwritten: name another file", f.Flag, f.Name)
		}
		for _, other := range files[:i] {
			if SameFile(other.Name, f.Name) {
				return cli.Misusef("%s: found %q, but %s writes that file: name another one", f.Flag, f.Name, other.Flag)
			}
		}
	}
	return nil
}

// CheckOut validates an output flag's path, so that a command can fail before a long computation. name must pass
// [CheckName], or the result is a usage error. An unwritable file is an external problem instead.
func CheckOut(flag, name, stdout string) error {
	if name == "" {
		return nil
	}
	if err := CheckName(flag, name, stdout); err != nil {
		return cli.Misuse(err)
	}
	if err := outfile.Check(name); err != nil {
		return fmt.Errorf("%s: %w", flag, err)
	}
	return nil
}

// CheckName returns an error unless name is empty or names a file in an existing directory. stdout says what standard
// output is used for, to explain why "-" is rejected.
func CheckName(flag, name, stdout string) error {
	if name == "" {
		return nil
	}
	if name == "-" {
		return fmt.Errorf("%s: found \"-\", but standard output is for %s: name a file", flag, stdout)
	}
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return fmt.Errorf("%s: %s is a folder: give the name of a file", flag, name)
	}
	info, err := os.Stat(filepath.Dir(name))
	if errors.Is(err, os.ErrPermission) {
		return fmt.Errorf("%s: cannot write %s: %w", flag, name, os.ErrPermission)
	}
	if err != nil || !info.IsDir() {
		return fmt.Errorf("%s: there is no folder %q for %s", flag, filepath.Dir(name), filepath.Base(name))
	}
	return nil
}

// SameFile reports whether a and b refer to the same regular file, even if it doesn't exist yet. "" and "-" never
// match.
func SameFile(a, b string) bool {
	if a == "" || b == "" || a == "-" || b == "-" {
		return false
	}
	ia, errA := os.Stat(a)
	ib, errB := os.Stat(b)
	if errA == nil && errB == nil {
		return ia.Mode().IsRegular() && os.SameFile(ia, ib)
	}
	return errA != nil && errB != nil && sameLocation(outfile.FollowLinks(a), outfile.FollowLinks(b))
}

// sameLocation reports whether two files that don't exist yet would have the same name and directory. It compares
// directories by identity, because symlinks can give them several paths.
func sameLocation(a, b string) bool {
	folderA, errA := os.Stat(filepath.Dir(a))
	folderB, errB := os.Stat(filepath.Dir(b))
	if errA != nil || errB != nil { // a command may still create the folder
		pathA, errA := filepath.Abs(a)
		pathB, errB := filepath.Abs(b)
		return errA == nil && errB == nil && pathA == pathB
	}
	return os.SameFile(folderA, folderB) && filepath.Base(a) == filepath.Base(b)
}

// isStdoutFile reports whether name, which may be /dev/stdout, is the regular file that out is redirected to. The two
// outputs would overwrite each other.
func isStdoutFile(name string, out io.Writer) bool {
	f, ok := out.(*os.File)
	if !ok || name == "" {
		return false
	}
	at, errA := f.Stat()
	named, errB := os.Stat(name)
	return errA == nil && errB == nil && at.Mode().IsRegular() && os.SameFile(at, named)
}

// CreateTrace starts writing the --trace file.
func CreateTrace(name string, notes io.Writer) (*os.File, error) {
	if err := outfile.Protect(name, IsTrace, notes); err != nil {
		return nil, err
	}
	return outfile.Stream(name, outfile.Public)
}
