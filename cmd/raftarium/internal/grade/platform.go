package grade

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
)

// moodleFile matches file names in a Moodle download without per-student folders, such as Full
// Name_101_assignsubmission_file_node.go. It captures the student and the uploaded file's name.
var moodleFile = regexp.MustCompile(`^(.+_\d+_assignsubmission_file)_(.+)$`)

// repeatedUpload matches the number or UUID that Canvas appends to a duplicate name, as in node-1.go, and the suffixes
// that browsers and file managers add to copies, as in "node (1).go".
var repeatedUpload = regexp.MustCompile(`(-[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|-\d+| ?\(\d+\)| \d+|( -)? [Cc]opy)+\.go$`)

// originalName strips any repeatedUpload suffix from name.
func originalName(name string) string { return repeatedUpload.ReplaceAllString(name, ".go") }

// download parses the names that a platform gives to submissions. The zero value works without a gradebook. It isn't
// safe for concurrent use.
type download struct {
	book   *gradebook.Book                       // resolves ambiguous names; may be nil
	canvas map[string]map[string]gradebook.Owner // cache, keyed by folder and then file name
}

// identify returns a submission's owner. Platform is empty if the name isn't from a platform.
func (d *download) identify(path string) gradebook.Owner {
	if owner := gradebook.MoodleOwner(absolute(path)); owner.Platform != "" {
		return owner
	}
	return d.canvasOwner(path)
}

// canvasOwner parses a name in the context of its whole folder, including files that aren't being graded.
func (d *download) canvasOwner(path string) gradebook.Owner {
	path = absolute(path)
	dir := filepath.Dir(path)
	if d.canvas[dir] == nil {
		if d.canvas == nil {
			d.canvas = map[string]map[string]gradebook.Owner{}
		}
		d.canvas[dir] = gradebook.CanvasOwners(visibleNames(dir), d.book)
	}
	return d.canvas[dir][filepath.Base(path)]
}

// split splits a platform file name into the student's prefix and the uploaded name. For any other file, student is "".
func (d *download) split(path string) (student, uploaded string) {
	if m := moodleFile.FindStringSubmatch(filepath.Base(path)); m != nil {
		return m[1], m[2]
	}
	owner := d.canvasOwner(path)
	return owner.Prefix, owner.File
}

// moodlePart matches a path in a Moodle download. It captures the student and the submission type, such as file or
// onlinetext.
var moodlePart = regexp.MustCompile(`(?s)^(.*?_assignsubmission_)([a-z]*)`)

// Moodle submission types.
const (
	moodleFiles = "file"
	moodleText  = "onlinetext"
)

// withoutOnlineTexts drops the non-file parts of Moodle submissions. If a student has no files, it keeps their first
// part so that they still get a row.
func withoutOnlineTexts(args []string) (kept []string) {
	hasRow := map[string]bool{}
	for _, arg := range args {
		if m := moodlePart.FindStringSubmatch(absolute(arg)); m != nil && m[2] == moodleFiles {
			hasRow[m[1]] = true
		}
	}
	for _, arg := range args {
		if m := moodlePart.FindStringSubmatch(absolute(arg)); m != nil && m[2] != moodleFiles {
			if hasRow[m[1]] {
				continue
			}
			hasRow[m[1]] = true
		}
		kept = append(kept, arg)
	}
	return kept
}

// hasOnlineText reports whether args includes an online text from the student whose files are at path.
func hasOnlineText(path string, args []string) bool {
	own := moodlePart.FindStringSubmatch(absolute(path))
	if own == nil || own[2] != moodleFiles {
		return false
	}
	return slices.ContainsFunc(args, func(arg string) bool { return strings.HasPrefix(absolute(arg), own[1]+moodleText) })
}

// studentOf truncates a platform file's path after the student's prefix. It returns "" for any other path.
func (d *download) studentOf(name string) string {
	student, _ := d.split(name)
	if info, err := os.Stat(name); student == "" || err != nil || info.IsDir() {
		return ""
	}
	return filepath.Join(filepath.Dir(name), student)
}

// submissions groups args into submissions, and returns a path and a name for each. All of a student's Go files from a
// platform form one submission, and each archive forms its own. Other files, such as a report, get a row only if the
// student has nothing else.
func (d *download) submissions(args []string) (paths, names []string, err error) {
	args = withoutOnlineTexts(args)
	hasCode := map[string]bool{}
	for _, arg := range args {
		if isGoFile(arg) || isArchive(arg) {
			hasCode[d.studentOf(arg)] = true
		}
	}
	var named []string // the paths to derive the names from
	for _, arg := range args {
		switch student := d.studentOf(arg); {
		case student == "" || isArchive(arg):
			paths = append(paths, arg)
			named = append(named, arg)
		case slices.Contains(named, student):
		case isGoFile(arg) || !hasCode[student]:
			paths = append(paths, arg)
			named = append(named, student)
		}
	}
	names, err = Names(named)
	return paths, names, err
}

// goFiles returns the student's Go files in dir.
func (d *download) goFiles(dir, student string) (files []looseFile) {
	entries, _ := os.ReadDir(dir) // the caller reports that there are no files
	count := map[string]int{}
	for _, e := range entries {
		owner, uploaded := d.split(filepath.Join(dir, e.Name()))
		if owner == student && isGoFile(uploaded) {
			files = append(files, looseFile{path: filepath.Join(dir, e.Name()), name: uploaded})
			count[originalName(uploaded)]++
		}
	}
	for i := range files {
		// In part-1.go and part-2.go, the numbers are the student's own.
		if original := originalName(files[i].name); count[original] == 1 {
			files[i].name = original
		}
	}
	return files
}

// otherUpload returns the name of another code upload by path's student that counts as a separate submission, or "".
func (d *download) otherUpload(path string) string {
	student, _ := d.split(path)
	if student == "" {
		return ""
	}
	dir := filepath.Dir(absolute(path))
	entries, _ := os.ReadDir(dir) // an unreadable folder counts as empty
	for _, e := range entries {
		name := e.Name()
		owner, _ := d.split(filepath.Join(dir, name))
		separate := isArchive(name) || (isGoFile(name) && isArchive(path))
		if owner == student && separate && name != filepath.Base(path) {
			return name
		}
	}
	return ""
}

// expandPatterns expands globs such as download/*, because Windows shells don't. It leaves an argument alone if it
// names an existing file or matches nothing.
func expandPatterns(args []string) (paths []string) {
	for _, arg := range args {
		_, err := os.Lstat(arg)
		matches, _ := filepath.Glob(arg) // an invalid pattern has no matches
		matches = slices.DeleteFunc(matches, func(name string) bool { return strings.HasPrefix(filepath.Base(name), ".") })
		if err == nil || len(matches) == 0 {
			matches = []string{arg}
		}
		paths = append(paths, matches...)
	}
	return paths
}
