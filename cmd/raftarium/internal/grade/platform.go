package grade

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
)

// moodleFile matches the name of a file in a download of Moodle that has no folder for each student, such as
// Full Name_101_assignsubmission_file_node.go. The first group identifies the student, and the second is the
// name of the uploaded file.
var moodleFile = regexp.MustCompile(`^(.+_\d+_assignsubmission_file)_(.+)$`)

// repeatedUpload matches the number or the UUID that Canvas adds to a name that it has seen before,
// as in node-1.go, and the mark of a copy from a browser or a file manager, as in "node (1).go".
var repeatedUpload = regexp.MustCompile(`(-[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|-\d+| ?\(\d+\)| \d+|( -)? [Cc]opy)+\.go$`)

// originalName returns the name of a file before a repeated upload.
func originalName(name string) string { return repeatedUpload.ReplaceAllString(name, ".go") }

// download reads the names that a course platform gives to submissions. The zero value works without a
// table. It is not safe for concurrent use.
type download struct {
	book   *gradebook.Book                       // decides between the readings of a name, and may be nil
	canvas map[string]map[string]gradebook.Owner // by folder, and then by name
}

// identify returns the owner of a submission, which has no Platform unless it is from a course platform.
func (d *download) identify(path string) gradebook.Owner {
	if owner := gradebook.MoodleOwner(absolute(path)); owner.Platform != "" {
		return owner
	}
	return d.canvasOwner(path)
}

// canvasOwner reads a name together with the others in its folder, also those that the user has not named.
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

// split returns the student and the uploaded name of a file from a course platform. For any other file,
// student is "".
func (d *download) split(path string) (student, uploaded string) {
	if m := moodleFile.FindStringSubmatch(filepath.Base(path)); m != nil {
		return m[1], m[2]
	}
	owner := d.canvasOwner(path)
	return owner.Prefix, owner.File
}

// moodlePart matches a path in Moodle's download. The first group identifies the student, and the second
// is the kind of the submission, such as file or onlinetext.
var moodlePart = regexp.MustCompile(`(?s)^(.*?_assignsubmission_)([a-z]*)`)

// Two kinds of submissions in Moodle.
const (
	moodleFiles = "file"
	moodleText  = "onlinetext"
)

// withoutOnlineTexts removes the other parts of a Moodle submission that has files. If it has none, its
// first part remains, so that the student has a row.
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

// hasOnlineText reports whether the arguments have an online text of the student whose files are at path.
func hasOnlineText(path string, args []string) bool {
	own := moodlePart.FindStringSubmatch(absolute(path))
	if own == nil || own[2] != moodleFiles {
		return false
	}
	return slices.ContainsFunc(args, func(arg string) bool { return strings.HasPrefix(absolute(arg), own[1]+moodleText) })
}

// studentOf returns the path of a file from a course platform up to the end of the student's name,
// or "" for any other path.
func (d *download) studentOf(name string) string {
	student, _ := d.split(name)
	if info, err := os.Stat(name); student == "" || err != nil || info.IsDir() {
		return ""
	}
	return filepath.Join(filepath.Dir(name), student)
}

// submissions returns one path and one name for each submission among the arguments. The Go files
// of one student on a course platform are one submission, and each archive is one. A student's
// other files, such as a report, get a row only if the student has nothing else.
func (d *download) submissions(args []string) (paths, names []string, err error) {
	args = withoutOnlineTexts(args)
	hasCode := map[string]bool{}
	for _, arg := range args {
		if isGoFile(arg) || isArchive(arg) {
			hasCode[d.studentOf(arg)] = true
		}
	}
	var named []string // the paths from which the names come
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

// goFiles returns the Go files of a student in a folder.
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

// otherUpload returns the name of a file that has code of the same student as path, but belongs to another
// submission. It returns "" if there is none.
func (d *download) otherUpload(path string) string {
	student, _ := d.split(path)
	if student == "" {
		return ""
	}
	dir := filepath.Dir(absolute(path))
	entries, _ := os.ReadDir(dir) // a folder that cannot be read has none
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

// expandPatterns replaces an argument such as download/* with its matches, because the shells of
// Windows do not. It keeps an argument that names a file, or has no match.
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
