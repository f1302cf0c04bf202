package grade

// A teacher grades a latecomer with the command that has graded the class. The functions in this file keep the
// files of the class.

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/xml"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// studentReader returns a text for each student in a file of results. It returns nil if the file has another
// format, for example because a spreadsheet has saved it.
type studentReader func(file []byte) []string

// replaceResults writes a file with the results of a class. If an earlier file of that name may have students that
// the new one lacks, it keeps a copy of that file under another name.
func replaceResults(name string, write func(io.Writer) error, students studentReader, diag io.Writer) error {
	var results bytes.Buffer
	if err := write(&results); err != nil {
		return err
	}

	if why := whyKeep(name, students(results.Bytes()), students); why != "" {
		kept, err := copyEarlier(name)
		if err != nil {
			return err
		}
		say(diag, "copied the earlier %s to %s, because %s", name, kept, why)
	}
	return os.WriteFile(name, results.Bytes(), 0o666)
}

// whyKeep returns the reason why a file with the present students must not replace the named one, or "".
func whyKeep(name string, present []string, students studentReader) string {
	if !hasEarlierResults(name) {
		return ""
	}

	file, _ := os.ReadFile(name) // a file that cannot be read has no known format
	earlier := students(file)
	isMissing := func(student string) bool { return !slices.Contains(present, student) }
	switch {
	case earlier == nil:
		return "it may have students that the new file lacks"
	case slices.ContainsFunc(earlier, isMissing):
		return "it has students that the new file lacks"
	}
	return ""
}

// copyEarlier copies a regular file to a free name, such as grades-old-1.csv, and returns that name. The file itself
// stays in its place, because it may be a link. The copy gets the same permissions, because grades are private.
func copyEarlier(name string) (string, error) {
	info, err := os.Stat(name)
	if err != nil {
		return "", err
	}
	contents, err := os.ReadFile(name)
	if err != nil {
		return "", err
	}

	extension := filepath.Ext(name)
	for number := 1; ; number++ {
		kept := fmt.Sprintf("%s-old-%d%s", strings.TrimSuffix(name, extension), number, extension)
		if _, err := os.Lstat(kept); err != nil {
			return kept, os.WriteFile(kept, contents, info.Mode().Perm())
		}
	}
}

// hasEarlierResults reports whether a name leads to a regular file with contents. The output of this process has
// none, although /dev/stdout leads to a regular file if the shell has redirected it.
func hasEarlierResults(name string) bool {
	info, err := os.Stat(name)
	if err != nil {
		return false
	}
	for _, stream := range []*os.File{os.Stdout, os.Stderr} {
		if output, err := stream.Stat(); err == nil && os.SameFile(info, output) {
			return false
		}
	}
	return info.Mode().IsRegular() && info.Size() > 0
}

// studentsInCSV reads a file of [WriteCSV]. It prefers a student's name and number to the name of the submission,
// which changes with each upload to Canvas.
func studentsInCSV(file []byte) (students []string) {
	rows, err := csv.NewReader(bytes.NewReader(bytes.TrimPrefix(file, []byte("\ufeff")))).ReadAll()
	if err != nil || len(rows) == 0 || rows[0][0] != "submission" {
		return nil
	}

	name := slices.Index(rows[0], "student")
	id := slices.Index(rows[0], "id")
	for _, row := range rows[1:] {
		if name >= 0 && id >= 0 && row[id] != "" {
			students = append(students, row[name]+" "+row[id])
		} else {
			students = append(students, row[0])
		}
	}
	return students
}

// studentsInArchive returns the names of the pages in an archive of feedback.
func studentsInArchive(file []byte) (students []string) {
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil
	}
	for _, page := range archive.File {
		students = append(students, page.Name)
	}
	return students
}

// studentsInJUnit reads a file of [WriteJUnit].
func studentsInJUnit(file []byte) (students []string) {
	var doc junitSuites
	if xml.Unmarshal(file, &doc) != nil {
		return nil
	}
	for _, suite := range doc.Suites {
		students = append(students, suite.Name)
	}
	return students
}

// submissionAnchor matches the anchor of a submission in a page of [WriteHTML].
var submissionAnchor = regexp.MustCompile(`<h2 id="[^"]*"`)

func studentsInHTML(file []byte) []string { return submissionAnchor.FindAllString(string(file), -1) }
