package grade

// The teacher's outputs show the secret seeds, so this file keeps them from the computer's other users.

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"

	"raftarium/internal/host/outfile"
	"raftarium/internal/host/privatedir"
	"raftarium/tests/exercises/lab"
)

// makePrivate restricts the private outputs that already exist, because they would keep their permissions. That includes
// the file that out is redirected to, as in --json > grades.json.
func makePrivate(files []outputFile, out, diag io.Writer) error {
	var errs []error
	for _, f := range files {
		if f.perm != outfile.Private {
			continue
		}
		if err := outfile.Restrict(f.name, f.perm); err != nil {
			errs = append(errs, fmt.Errorf("%s: cannot hide the secret seeds in %s from other users (%w): name a new file", f.flag, f.name, withoutPath(err)))
		}
	}

	if err := restrictRedirected(out); err != nil {
		fmt.Fprintf(diag, "note: other users may be able to read the secret seeds in the redirected output: %v\n", withoutPath(err))
	}
	return errors.Join(errs...)
}

// restrictRedirected makes out private if it's a regular file.
func restrictRedirected(out io.Writer) error {
	file, ok := out.(*os.File)
	if !ok || runtime.GOOS == "windows" { // Windows has no such permissions
		return nil
	}
	if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	return file.Chmod(outfile.Private)
}

// keepRuns saves an exercise's failing runs. The files' names show their seeds, so it's the folder that must be private.
func keepRuns(o Options, t *task, show func(file string) string, results []lab.Result) error {
	hasRun := func(r lab.Result) bool { return r.Scenario != "" }
	if o.hasSecretSeeds() && slices.ContainsFunc(results, hasRun) {
		if err := privatedir.Create(o.runsFolder(t)); err != nil {
			return fmt.Errorf("cannot create a private folder for the failed tests' scenarios: %w", err)
		}
	}
	return lab.Keep(o.runsFolder(t), show, results)
}
