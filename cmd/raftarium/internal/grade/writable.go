package grade

// Grading a class takes a long time, so this file finds unwritable outputs beforehand.

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"raftarium/internal/host/fileutil"
	"raftarium/internal/host/outfile"
)

// checkWritable returns an error for each flag whose output can't be written. It changes no existing file, and leaves no
// new one behind.
func checkWritable(files []outputFile, scenarios string, diag io.Writer) error {
	var errs []error
	reported := map[string]bool{} // by flag, because a feedback folder has a file for every student
	for _, f := range files {
		if f.name == "" || reported[f.flag] {
			continue
		}
		if err := outfile.Check(f.name); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", f.flag, err))
			reported[f.flag] = true
			continue
		}
		// Only the new results show whether the file needs a copy, so this can't be an error yet.
		if outfile.HasContents(f.name) && fileutil.TryCreatingIn(filepath.Dir(f.name)) != nil {
			fmt.Fprintf(diag, "note: %s: the folder of %s is read-only. If the results have changed, grade may need to keep a copy "+
				"of that file there, and will then fail to save them. To be safe, name a file in another folder\n", f.flag, f.name)
			reported[f.flag] = true
		}
	}

	// The grades don't depend on the failing runs.
	if err := fileutil.TryCreatingIn(scenarios); err != nil {
		fmt.Fprintf(diag, "note: --scenarios: cannot write into %s, so the failing runs won't be saved: %v\n", scenarios, withoutPath(err))
	}
	return errors.Join(errs...)
}
