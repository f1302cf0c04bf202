package gradebook

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"unicode"
)

// Owner is the student or the group that a name in a platform's download states.
type Owner struct {
	Platform Platform
	Name     string // Canvas writes it as one word, such as leeann
	// ID is the number of a student, as in [Student]. In Moodle's download of groups, it is the number of
	// the group, which may equal that of an unrelated student.
	ID string

	IsLate bool // Canvas has marked the name
	// IsGroup means that the gradebook of Canvas has the number under another name. The upload for a group
	// has the name of the group, and the number of the member who has uploaded it.
	IsGroup bool
	// IsGuess means that a name from Canvas has several pairs of numbers, and nothing confirms the first one,
	// from which ID comes.
	IsGuess bool
	// Doubt is the reason why a name does not show its owner, or "". Name and ID are then empty.
	Doubt string
	// Prefix is the part of a name from Canvas that all files of one submission share, such as
	// leeann_LATE_101. File is the name that the student gave the file.
	Prefix, File string

	upload   string // Canvas's number of the uploaded file
	isListed bool   // the name is doubtful, because the gradebook of Canvas has several of its users
}

// moodleOwner matches the start of a name such as Ann Lee_101_assignsubmission_file.
var moodleOwner = regexp.MustCompile(`(?s)^(.+?)_(\d+)_assignsubmission_`)

// MoodleOwner returns the owner of a submission, or the zero Owner if its path has no name from Moodle.
// The outermost name counts, because the student chooses the names within it.
func MoodleOwner(path string) Owner {
	for name := range strings.SplitSeq(filepath.ToSlash(path), "/") {
		if m := moodleOwner.FindStringSubmatch(name); m != nil {
			return Owner{Platform: Moodle, Name: m[1], ID: m[2]}
		}
	}
	return Owner{}
}

// MoodleFeedbackName returns the name of a student's page in an archive for Moodle.
func MoodleFeedbackName(s *Student) string {
	return fmt.Sprintf("%s_%s_assignsubmission_file/feedback.html", archiveName(s.Name), s.ID)
}

// CanvasFeedbackName returns the name of a submission's feedback in an archive for Canvas, without an
// extension. Canvas takes the first two numbers between underscores for the student and the upload, so
// a word precedes the name, which may be a number too.
func CanvasFeedbackName(o Owner) string {
	return fmt.Sprintf("for-%s_%s_%s_feedback", archiveName(o.Name), o.ID, o.upload)
}

// archiveName returns a name without slashes, and without the underscores at which both platforms divide it.
func archiveName(name string) string {
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
	return strings.Join(words, " ")
}
