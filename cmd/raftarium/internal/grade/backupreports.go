package grade

// This file finds the students and exercises in a class report, a JUnit file or a feedback archive.

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"io"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/host/outfile"
)

// coverage maps each student in a file to their exercises. It's nil if the file was edited or couldn't be understood.
type coverage map[string][]string

// lostCoverage returns a lossFinder that looks for missing students and exercises, and ignores changed scores.
func lostCoverage(read func(file []byte) coverage) lossFinder {
	return func(earlier, current []byte) loss {
		before := read(earlier)
		if before == nil {
			return unknownLoss
		}

		after := read(current)
		found := noLoss
		for student, exercises := range before {
			kept, isPresent := after[student]
			if !isPresent {
				return lostStudent
			}
			if slices.ContainsFunc(exercises, func(name string) bool { return !slices.Contains(kept, name) }) {
				found = lostExercise
			}
		}
		return found
	}
}

// junitCoverage reads [WriteJUnit]'s output.
func junitCoverage(file []byte) coverage {
	var doc junitSuites
	if xml.Unmarshal(file, &doc) != nil || len(doc.Suites) == 0 {
		return nil
	}

	found := coverage{}
	for _, suite := range doc.Suites {
		exercises := found[suite.Name]
		for _, test := range suite.Cases {
			if test.Class != suite.Name { // an unusable submission has no exercise
				exercises = append(exercises, strings.TrimPrefix(test.Class, suite.Name+"."))
			}
		}
		found[suite.Name] = exercises
	}
	return found
}

// Students' text can't match these patterns, because the templates escape every "<" in it.
var (
	studentInReport    = regexp.MustCompile(`<details class="student" id="([^"]*)"`)
	exerciseInReport   = regexp.MustCompile(`<h3 class="exercise">([^< ]+)`)
	exerciseInFeedback = regexp.MustCompile(`<h2>([^< ]+)`)
)

var reportChecksum = outfile.Markup("class report")

// reportCoverage reads an --html file.
func reportCoverage(file []byte) coverage {
	page := string(file)
	students := captures(studentInReport, page)
	if !reportChecksum.IsIntact(page) || len(students) == 0 {
		return nil
	}

	found := coverage{}
	for i, details := range studentInReport.Split(page, -1)[1:] {
		found[students[i]] = captures(exerciseInReport, details)
	}
	return found
}

// captures returns the first group of each match.
func captures(pattern *regexp.Regexp, text string) (groups []string) {
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		groups = append(groups, match[1])
	}
	return groups
}

// archiveCoverage reads [writeArchive]'s output. A page's name stands for its student.
func archiveCoverage(file []byte) coverage {
	found := coverage{}
	pages := archiveEntries(file)
	if pages == nil {
		return nil
	}
	for name, page := range pages {
		if nested := archiveEntries(page); len(nested) == 1 {
			page = nested[nestedPageName]
		}
		if !feedbackChecksum.IsIntact(string(page)) {
			return nil
		}
		found[name] = captures(exerciseInFeedback, string(page))
	}
	return found
}

// archiveEntries returns a zip file's contents by name, or nil if any of it is unreadable.
func archiveEntries(file []byte) map[string][]byte {
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil
	}

	entries := map[string][]byte{}
	for _, entry := range archive.File {
		r, err := entry.Open()
		if err != nil {
			return nil
		}
		entries[entry.Name], err = io.ReadAll(r)
		r.Close()
		if err != nil {
			return nil
		}
	}
	return entries
}
