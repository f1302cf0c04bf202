//go:build !js && !noweb

package opening

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/tasks"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/web"
)

// maxFileErrors limits how many of a folder's invalid files are reported.
const maxFileErrors = 5

// ReadCourse reads the course in the folder that o names, and also returns the name under which its progress is
// saved.
func ReadCourse(ctx context.Context, p cli.Program, o Options, s cli.Streams) (name string, course []web.Scenario, err error) {
	if o.At != "" {
		return "", nil, cli.Misusef("--at names a time in one scenario, but %q is a folder: leave out --at", o.Scenario)
	}
	course, err = readCourse(ctx, o.Scenario, p, s)
	if err != nil {
		return "", nil, err
	}
	folder, err := filepath.Abs(o.Scenario)
	return norm.NFC.String(filepath.Base(folder)), course, err
}

// courseOpening opens the window on the course in the folder that o names.
func courseOpening(ctx context.Context, p cli.Program, o Options, s cli.Streams) (cli.Opening, error) {
	name, course, err := ReadCourse(ctx, p, o, s)
	if err != nil {
		return cli.Opening{}, err
	}
	paths, err := courseFiles(o.Scenario)
	if err != nil {
		return cli.Opening{}, err
	}

	desktop := cli.Desktop{CourseName: name, CoursePaths: map[string]string{}}
	for _, file := range course {
		desktop.Course = append(desktop.Course, scenarios.New(file.Name, file.Text))
	}
	for _, path := range paths {
		desktop.CoursePaths[nameInCourse(path)], _ = filepath.Abs(path) // without a path, the lesson still opens
	}
	return cli.Opening{Argument: o.Scenario, Desktop: desktop}, nil
}

// readCourse reads and validates the scenario files in folder, sorted by name.
func readCourse(ctx context.Context, folder string, p cli.Program, s cli.Streams) ([]web.Scenario, error) {
	files, err := courseFiles(folder)
	if err != nil {
		return nil, err
	}
	var course []web.Scenario
	var errs []error
	taken := map[string]string{}
	for _, file := range files {
		name := nameInCourse(file)
		if other, ok := taken[strings.ToLower(name)]; ok {
			return nil, cli.Misusef("%q and %q would have the same web address: rename one of them", other, file)
		}
		taken[strings.ToLower(name)] = file
		sc, err := checkedScenario(ctx, file, p, s)
		if err == nil {
			err = tasks.CheckFile(ctx, p.Code, sc, file, s)
		}
		if cli.IsMisuse(err) {
			errs = append(errs, err)
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, warning := range sc.Warnings() {
			fmt.Fprintf(s.Err, "warning: %s: %s\n", script.Visible(file), warning)
		}
		warning, err := tasks.FailedExpectation(ctx, p.Code, sc)
		if err != nil {
			return nil, fmt.Errorf("checking %s: %w", file, err)
		}
		if warning != "" {
			fmt.Fprintf(s.Err, "warning: %s: %s; check this file with `run`\n", script.Visible(file), warning)
		}
		course = append(course, web.Scenario{Name: name, Text: sc.Source.Text})
	}
	if more := len(errs) - maxFileErrors; more > 0 {
		errs = append(errs[:maxFileErrors], fmt.Errorf("and errors in %s", words.Count(uint64(more), "more file")))
	}
	return course, errors.Join(errs...)
}

// nameInCourse returns the name by which links refer to a course's file.
func nameInCourse(file string) string {
	return norm.NFC.String(strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)))
}

// IsCourse reports whether name is a folder with scenario files, which need not be valid.
func IsCourse(name string) bool {
	if !IsFolder(name) {
		return false
	}
	_, err := courseFiles(name)
	return !errors.Is(err, ErrNoScenarioFiles)
}

// courseFiles lists the scenario files in folder. It skips hidden files, editor lock files, any README or licence, and
// subfolders.
func courseFiles(folder string) (files []string, err error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, fmt.Errorf("reading the course: %w", err)
	}
	var size int64
	for _, e := range entries {
		name := strings.ToLower(e.Name())
		if ext := filepath.Ext(name); ext != ".txt" && ext != ".raft" || name[0] == '.' || name[0] == '~' ||
			slices.Contains([]string{"readme.txt", "license.txt", "licence.txt"}, name) {
			continue
		}
		file := filepath.Join(folder, e.Name())
		info, err := os.Stat(file)
		if err != nil {
			return nil, fmt.Errorf("reading the course: %w", err)
		}
		if !info.Mode().IsRegular() {
			continue
		}
		if size += info.Size(); size > web.MaxCourseSize {
			return nil, cli.Misusef("a course's files may total at most %d MB, but %q takes the total over that limit", web.MaxCourseSize>>20, file)
		}
		files = append(files, file)
	}
	switch {
	case len(files) == 0:
		return nil, cli.Misusef("the folder %q has %w: their names must end in .txt or .raft, like 01-elections.txt", folder, ErrNoScenarioFiles)
	case len(files) > web.MaxCourseFiles:
		return nil, cli.Misusef("the folder %q has %d scenario files, but a course may have at most %d", folder, len(files), web.MaxCourseFiles)
	}
	sortByName(files)
	return files, nil
}

// sortByName sorts files in case-insensitive natural order, so lesson-2 comes before lesson-10.
func sortByName(files []string) {
	number := regexp.MustCompile(`\d+`)
	key := func(file string) string {
		stem := strings.ToLower(strings.TrimSuffix(file, filepath.Ext(file)))
		return number.ReplaceAllStringFunc(stem, func(digits string) string { return fmt.Sprintf("%020s", digits) })
	}
	slices.SortStableFunc(files, func(a, b string) int { return cmp.Compare(key(a), key(b)) })
}
