package gradebook

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"unicode"
)

// Owner is the student or group identified by a file name in a platform's download.
type Owner struct {
	Platform Platform
	Name     string // Canvas writes it as one word, such as leeann
	// ID is a [Student] ID. In Moodle group downloads, it is the group's ID instead, which may coincide with an
	// unrelated student's.
	ID string

	IsLate bool // Canvas marked the file as late
	// IsGroup means that the Canvas gradebook lists ID under a different name. A group's upload carries the group's
	// name and the uploader's ID.
	IsGroup bool
	// Doubt, if set, says why the owner couldn't be determined. Name and ID are then empty.
	Doubt string
	// Prefix is shared by all the files in one Canvas submission, such as leeann_LATE_101. File is the name that the
	// student gave the file.
	Prefix, File string

	upload           string // Canvas's upload ID
	fitsSeveralUsers bool   // the name is ambiguous, and fits several users in the Canvas gradebook
}

// moodleOwner matches the start of a name such as Ann Lee_101_assignsubmission_file.
var moodleOwner = regexp.MustCompile(`(?s)^(.+?)_(\d+)_assignsubmission_`)

// MoodleOwner returns a submission's owner, or the zero Owner if path contains no Moodle name. The outermost name wins,
// because students control the names inside it.
func MoodleOwner(path string) Owner {
	for name := range strings.SplitSeq(filepath.ToSlash(path), "/") {
		if m := moodleOwner.FindStringSubmatch(name); m != nil {
			return Owner{Platform: Moodle, Name: m[1], ID: m[2]}
		}
	}
	return Owner{}
}

// MoodleFeedbackName returns the name of a student's page in a Moodle feedback archive.
func MoodleFeedbackName(s *Student) string {
	return fmt.Sprintf("%s_%s_assignsubmission_file/feedback.html", archiveName(s.Name), s.ID)
}

// CanvasFeedbackName returns the file name, without an extension, for a page in a Canvas feedback archive. Canvas reads
// the first two numbers between underscores as the student and upload IDs, so the owner's name gets a prefix in case it
// is numeric.
func CanvasFeedbackName(o Owner) string {
	return fmt.Sprintf("for-%s_%s_%s_feedback", archiveName(o.Name), o.ID, o.upload)
}

// archiveName replaces punctuation with spaces, including slashes and the underscores that both platforms split on.
func archiveName(name string) string {
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
	return strings.Join(words, " ")
}
