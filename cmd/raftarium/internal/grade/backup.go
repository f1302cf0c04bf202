package grade

// Teachers often grade a late submission with the same command that they used for the class. This file backs up the
// class's results before they are overwritten.

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/xml"
	"io"
	"os"
	"regexp"
	"slices"

	"raftarium/internal/outfile"
)

// studentReader lists the students in a results file. It returns nil if it doesn't recognize the format, for example
// because a spreadsheet has resaved the file.
type studentReader func(file []byte) []string

// replaceResults writes a results file. It first backs up the existing file if that may include students who are
// missing from the new one.
func replaceResults(name string, write func(io.Writer) error, students studentReader, diag io.Writer) error {
	var results bytes.Buffer
	if err := write(&results); err != nil {
		return err
	}

	if why := whyBackUp(name, students(results.Bytes()), students); why != "" {
		kept, err := outfile.BackUp(name)
		if err != nil {
			return err
		}
		say(diag, "copied the earlier %s to %s, because %s", name, kept, why)
	}
	return os.WriteFile(name, results.Bytes(), 0o666)
}

// whyBackUp says why the named file needs a backup before it is replaced with results for the current students, or
// returns "".
func whyBackUp(name string, current []string, students studentReader) string {
	if !outfile.HasContents(name) {
		return ""
	}

	file, _ := os.ReadFile(name) // an unreadable file counts as an unknown format
	earlier := students(file)
	isMissing := func(student string) bool { return !slices.Contains(current, student) }
	switch {
	case earlier == nil:
		return "it may have students that the new file lacks"
	case slices.ContainsFunc(earlier, isMissing):
		return "it has students that the new file lacks"
	}
	return ""
}

// studentsInCSV reads [WriteCSV]'s output. It prefers the student's name and ID to the submission name, which changes
// with each Canvas upload.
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

// studentsInArchive returns the page names in a feedback archive.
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

// studentsInJUnit reads [WriteJUnit]'s output.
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

// submissionAnchor matches a submission's heading in [WriteHTML]'s output.
var submissionAnchor = regexp.MustCompile(`<h2 id="[^"]*"`)

func studentsInHTML(file []byte) []string { return submissionAnchor.FindAllString(string(file), -1) }
