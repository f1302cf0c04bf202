package grade

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/host/gotool"
)

// omitted replaces redacted text.
const omitted = "…"

// redactor removes the grader's paths and secret seeds from text shown to a student. Our own messages contain neither,
// but they quote the compiler, the operating system and the student's code.
type redactor struct {
	seeds []uint64
	// folders holds the submission's path and the grader's own folders, split into components.
	folders [][]string
}

// newRedactor returns a redactor that hides the seeds, the submission's path, the home directory and the private
// folders.
func newRedactor(submission string, seeds []uint64, private ...string) redactor {
	home, _ := os.UserHomeDir() // if empty, it resolves to the working directory
	r := redactor{seeds: seeds}
	for _, path := range append([]string{submission, home}, private...) {
		path = absolute(path)
		r.folders = append(r.folders, splitPath(path))
		if target, err := filepath.EvalSymlinks(path); err == nil && target != path {
			r.folders = append(r.folders, splitPath(target))
		}
	}
	return r
}

// absolute makes path absolute, or returns it unchanged if there is no working directory.
func absolute(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		return abs
	}
	return path
}

func isSeparator(r rune) bool { return r == '/' || r == filepath.Separator }

// drive matches a Windows drive letter, such as "C:".
const drive = `\b[A-Za-z]:`

var leadingDrive = regexp.MustCompile(`^` + drive)

// splitPath returns a path's components, without the drive.
func splitPath(path string) []string {
	return strings.FieldsFunc(leadingDrive.ReplaceAllString(path, ""), isSeparator)
}

// compile returns a function that redacts a string.
func (r redactor) compile() func(string) string {
	// A space or quote ends a path, except inside a known folder's name.
	names := []string{`[^\s"'\x60()\[\]<>:;,=/` + regexp.QuoteMeta(string(filepath.Separator)) + `]+`}
	for _, folder := range slices.Concat(r.folders...) {
		names = append(names, regexp.QuoteMeta(strings.ToValidUTF8(folder, "\uFFFD")))
	}
	name := `(?:` + strings.Join(names, "|") + `)`
	separator := `[/` + regexp.QuoteMeta(string(filepath.Separator)) + `]+`
	paths := regexp.MustCompile(`(?:` + drive + `|` + name + `)?(?:` + separator + name + `)+`)
	paths.Longest()

	return func(text string) string {
		text = paths.ReplaceAllStringFunc(text, r.redactPath)
		return seedPattern.ReplaceAllStringFunc(text, r.redactSeed)
	}
}

// redactPath hides a local path, keeping only the base name of a Go file. It leaves other words with slashes alone,
// such as "1/3", import paths, and paths within the submission.
func (r redactor) redactPath(path string) string {
	names := splitPath(path)
	if len(names) == 0 {
		return path
	}
	// A slash and a single name needn't be a path, as in "(n+1)/2".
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

// isPartOfFolder reports whether a relative path starts with two consecutive components of a known folder. One isn't
// enough: a teacher's folder named "os" shouldn't hide the import os/exec.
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

// seedPattern matches a number, optionally preceded by "seed".
var seedPattern = regexp.MustCompile(`(?i)(seeds?[ :=-]*)?\d+`)

// minBareSeed is the smallest secret seed that is redacted even without a "seed" label. Smaller numbers are more likely
// terms, indexes or line numbers.
const minBareSeed = 1000

// nearbySeeds is how many seeds after a secret seed could give it away, because the "hunt" test and lab failure
// reduction count up from it.
const nearbySeeds = 8

// redactSeed hides the digits of a seedPattern match if they could reveal a secret seed.
func (r redactor) redactSeed(match string) string {
	label := strings.TrimRight(match, "0123456789")
	n, err := strconv.ParseUint(match[len(label):], 10, 64)
	if err != nil || (label == "" && n < minBareSeed) {
		return match
	}
	if slices.ContainsFunc(r.seeds, func(seed uint64) bool { return n >= seed && n-seed <= nearbySeeds }) {
		return label + omitted
	}
	return match
}
