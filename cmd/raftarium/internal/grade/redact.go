package grade

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftarium/web/gotool"
)

// omitted stands for a part of a text that the student must not see.
const omitted = "…"

// redactor removes the grader's paths and secret seeds from the texts for one student. Our own sentences have
// none, but they quote the compiler, the operating system and the student's code.
type redactor struct {
	seeds []uint64
	// folders has the submission's path and the grader's own folders, each as a list of names.
	folders [][]string
}

// newRedactor returns the redactor for the path of a submission. private has further folders of the grader.
func newRedactor(submission string, seeds []uint64, private ...string) redactor {
	home, _ := os.UserHomeDir() // without one, the working directory takes its place
	r := redactor{seeds: seeds}
	for _, path := range append([]string{submission, home}, private...) {
		path = absolute(path)
		r.folders = append(r.folders, namesIn(path))
		if target, err := filepath.EvalSymlinks(path); err == nil && target != path {
			r.folders = append(r.folders, namesIn(target))
		}
	}
	return r
}

// absolute returns the absolute form of a path, or the path itself if there is no working directory.
func absolute(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		return abs
	}
	return path
}

func isSeparator(r rune) bool { return r == '/' || r == filepath.Separator }

// drive matches the beginning of an absolute path on Windows, such as "C:" in C:\Users.
const drive = `\b[A-Za-z]:`

var leadingDrive = regexp.MustCompile(`^` + drive)

// namesIn returns the names of the folders and the file in a path, without its drive.
func namesIn(path string) []string {
	return strings.FieldsFunc(leadingDrive.ReplaceAllString(path, ""), isSeparator)
}

// redact returns a function that cleans a text.
func (r redactor) redact() func(string) string {
	// A blank or a quote ends a path, except within the name of a known folder.
	names := []string{`[^\s"'\x60()\[\]<>:;,=/` + regexp.QuoteMeta(string(filepath.Separator)) + `]+`}
	for _, folder := range slices.Concat(r.folders...) {
		names = append(names, regexp.QuoteMeta(strings.ToValidUTF8(folder, "\uFFFD")))
	}
	name := `(?:` + strings.Join(names, "|") + `)`
	separator := `[/` + regexp.QuoteMeta(string(filepath.Separator)) + `]+`
	paths := regexp.MustCompile(`(?:` + drive + `|` + name + `)?(?:` + separator + name + `)+`)
	paths.Longest()

	return func(text string) string {
		text = paths.ReplaceAllStringFunc(text, r.withoutFolders)
		return number.ReplaceAllStringFunc(text, r.withoutSeed)
	}
}

// withoutFolders removes a path of this computer, except for the name of a Go file. It keeps other words with a
// slash, such as "1/3", the path of an import, and a path within the submission.
func (r redactor) withoutFolders(path string) string {
	names := namesIn(path)
	if len(names) == 0 {
		return path
	}
	// A single name after a slash is no path in "(n+1)/2".
	isTopFolder := slices.ContainsFunc(r.folders, func(folder []string) bool { return slices.Index(folder, names[0]) == 0 })
	isAbsolute := isSeparator(rune(path[0])) && (len(names) > 1 || isTopFolder)
	isImport := strings.HasPrefix(path, gotool.Module()+"/") && !isGoFile(path)
	isKnown := names[0] == ".." || r.isPartOfFolder(names)
	isPrivate := isAbsolute || leadingDrive.MatchString(path) || (isKnown && !isImport)
	if !isPrivate {
		return path
	}
	if last := names[len(names)-1]; isGoFile(last) {
		return last
	}
	return omitted
}

// isPartOfFolder reports whether a relative path begins with two consecutive names of a known folder.
// One name is too little: in a teacher's folder "os", the import os/exec is no secret.
func (r redactor) isPartOfFolder(names []string) bool {
	for _, folder := range r.folders {
		for i := 1; i < len(folder) && len(names) > 1; i++ {
			if folder[i-1] == names[0] && folder[i] == names[1] {
				return true
			}
		}
	}
	return false
}

// number matches a number, with the word "seed" if that precedes it.
var number = regexp.MustCompile(`(?i)(seeds?[ :=-]*)?\d+`)

// leastTelltale is the lowest secret seed that is removed wherever it occurs. A lower number is more likely
// a term, an index or a line.
const leastTelltale = 1000

// nearbySeeds is the number of seeds after a secret one that can reveal it, because the test "hunt" and the
// reduction of a lab's failure count on from it.
const nearbySeeds = 8

// withoutSeed removes the digits of a match of number if they are a secret seed.
func (r redactor) withoutSeed(match string) string {
	label := strings.TrimRight(match, "0123456789")
	n, err := strconv.ParseUint(match[len(label):], 10, 64)
	if err != nil || (label == "" && n < leastTelltale) {
		return match
	}
	if slices.ContainsFunc(r.seeds, func(seed uint64) bool { return n >= seed && n-seed <= nearbySeeds }) {
		return label + omitted
	}
	return match
}
