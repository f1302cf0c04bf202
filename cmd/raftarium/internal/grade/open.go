package grade

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// opener normalizes any form of submission into a folder of exercises or a lab.
//
// Its methods return a layout with exactly one of exercises, lab and unusable set. Only findLayout can return an empty
// layout. A layout with exercises also records work that the grade might miss, in stray, archive and copies.
type opener struct {
	root string // root of raftarium's source tree
	temp string // holds unpacked and copied files; the caller removes it
	// exercise is the exercise that loose Go files belong to, or "" if unknown.
	exercise string
	download *download
}

func unusable(format string, args ...any) layout {
	return layout{unusable: fmt.Sprintf(format, args...)}
}

func (l layout) isEmpty() bool { return l.exercises == "" && l.lab == "" && l.unusable == "" }

// withAdvice appends teacher-only advice to an unusable layout's reason.
func (l layout) withAdvice(text string) layout {
	l.forStudent = cmp.Or(l.forStudent, l.unusable)
	l.unusable += text
	return l
}

// open returns the layout of a submitted folder, zip file or Go file. An ambiguous submission is unusable, because
// guessing could produce a wrong grade.
func (o opener) open(ctx context.Context, name string) layout {
	info, err := os.Stat(name)
	switch {
	case err != nil:
		return unusable("cannot be read: %v", withoutPath(err))
	case info.IsDir():
		found := o.openFolder(ctx, name)
		if found.unusable != "" {
			if locked := firstUnreadable(name, ""); locked != "" {
				return layout{unusable: describeUnreadable(locked), forStudent: unreadableForStudent}
			}
		}
		// Loose files count as stray if the exercises came from this folder or its archive, but not if they are
		// themselves being graded.
		if found.exercises != "" && (isBelow(found.exercises, name) || hasArchives(name)) {
			found.stray = cmp.Or(found.stray, straySolution(name, found.exercises))
		}
		return found
	case info.Mode().IsRegular() && isZip(name):
		return o.openZip(ctx, name)
	case isGoFile(name):
		return o.openGoFile(name)
	case isArchive(name):
		return unusable("is an archive, but not a zip file").withAdvice(": unpack it")
	}
	return unusable("is not a folder, a zip file or a Go file: found %q", filepath.Base(name))
}

// openFolder prefers exercises or a lab, then a single zip file, then loose files. For example, in a folder with
// 01-election and old.zip, it opens 01-election. A folder with only old.zip and new.zip is unusable.
func (o opener) openFolder(ctx context.Context, dir string) layout {
	found := findLayout(dir)
	if !found.isEmpty() {
		if found.exercises != "" {
			found.copies = newCopyFinder(o.root, dir).findAll(found.exercises)
		}
		return found.withInnerArchive(dir)
	}

	archives := archivesIn(dir)
	hasLoose := len(looseFolders(dir)) > 0
	if len(archives) > 1 {
		return unusable("has %d archives, such as %q and %q", len(archives), archives[0], archives[1]).withAdvice(nameEach)
	}
	if len(archives) == 1 {
		if hasLoose && o.exercise != "" { // either could be the solution
			return unusable("has both Go files and the archive %q", archives[0]).withAdvice(": keep only one of them")
		}
		if isZip(archives[0]) {
			return o.openZipIn(ctx, dir, archives[0])
		}
	}
	return o.openLoose(dir).withInnerArchive(dir)
}

// openZipIn opens a submitted folder's only archive, and names that archive in any problem it reports.
func (o opener) openZipIn(ctx context.Context, dir, archive string) layout {
	name := filepath.Join(dir, archive)
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return unusable("has %q, which is not a regular file; links are not followed", archive)
	}

	found := o.openZip(ctx, name)
	if found.unusable != "" {
		start := fmt.Sprintf("has the archive %q, which ", archive)
		return layout{unusable: start + found.unusable, forStudent: start + cmp.Or(found.forStudent, found.unusable)}
	}
	return found
}

func (o opener) openZip(ctx context.Context, name string) layout {
	own, err := os.MkdirTemp(o.temp, "zip")
	if err != nil {
		return unusable("cannot be unpacked: %v", err)
	}
	// The search for a lab also looks two folders up, and must find nothing there.
	dir := filepath.Join(own, "unpacked")
	found := o.unpack(ctx, name, dir)
	if found.lab != "" { // a lab is graded in place
		return found
	}

	// Keep only the exercises, because a large class's handouts would fill the disk.
	defer os.RemoveAll(own)
	if found.exercises == "" {
		return found
	}
	found = found.withInnerArchive(dir)
	kept := own + "-exercises"
	if err := os.Rename(found.exercises, kept); err != nil {
		return unusable("cannot be unpacked: %v", err)
	}
	found.exercises = kept
	return found
}

// unpack unpacks a zip file into dir, and returns the layout of its contents.
func (o opener) unpack(ctx context.Context, name, dir string) layout {
	switch err := unzip(ctx, name, dir); {
	case errors.Is(err, errOnlyDeflate):
		return unusable("%v", err).withAdvice(": unpack it with another program")
	case err != nil:
		return unusable("%v", err)
	}

	found := findLayout(dir)
	if found.isEmpty() {
		return o.openLoose(dir)
	}
	if found.exercises != "" {
		found.stray = straySolution(dir, found.exercises)
		found.copies = newCopyFinder(o.root, dir).findAll(found.exercises)
	}
	return found
}

// openLoose opens a folder that has neither exercise folders nor a lab. Its loose files are graded if they are all in
// one place and their exercise is known.
func (o opener) openLoose(dir string) layout {
	folders := looseFolders(dir)
	wrongCase := renameAdvice(dir) != "" // an exercise folder has the wrong case
	if len(folders) == 1 && o.exercise != "" && !wrongCase {
		folder := filepath.Join(dir, filepath.FromSlash(folders[0]))
		found := o.copyLoose(append(looseFiles(folder), helperFiles(folder, o.exercise)...))
		found.copies = map[string]twoCopies{o.exercise: newCopyFinder(o.root, dir).find(o.exercise, folders[0])}
		return found
	}

	names := exerciseNames()
	problem := fmt.Sprintf("has none of the folders %s to %s, and no labrpc folder from the MIT labs", names[0], names[len(names)-1])
	forTeacher, forStudent := noExercisesAdvice(dir)
	if o.exercise != "" {
		problem = "has no folder " + o.exercise
		if forTeacher == "" {
			problem += ", and no Go files except main.go and tests, which do not count"
		}
	}
	return layout{unusable: problem + forTeacher, forStudent: problem + forStudent}
}

func (o opener) openGoFile(name string) layout {
	dir := filepath.Dir(name)
	if student, _ := o.download.split(name); student != "" {
		return o.copyLoose(o.download.goFiles(absolute(dir), student))
	}
	for _, other := range looseFiles(dir) {
		student, _ := o.download.split(other.path)
		if student == "" && other.name != filepath.Base(name) {
			found := unusable("may belong together with %q: put each student's Go files into a separate folder, and grade those folders", other.name)
			found.forStudent = "is a single Go file, and the grader cannot tell which other files belong to it"
			return found
		}
	}
	return o.copyLoose([]looseFile{{path: name, name: filepath.Base(name)}})
}

func isGoFile(name string) bool { return strings.HasSuffix(name, ".go") }

func isZip(name string) bool { return strings.EqualFold(filepath.Ext(name), ".zip") }
