// Package gradebook fills in Moodle and Canvas gradebooks. [Read] parses one into a [Book]. [MoodleOwner] and
// [CanvasOwners] extract an [Owner] from each file name in the platform's download, and [Book.Match] matches the owners
// to students. The package also names feedback files for upload.
//
// A grade must never go to the wrong student, so a submission whose owner is in doubt matches nobody.
package gradebook

import "fmt"

// Platform is the name of a course platform.
type Platform string

// The supported platforms.
const (
	Moodle Platform = "Moodle"
	Canvas Platform = "Canvas"
)

// Columns holds user-specified column headings. An empty field selects the default.
type Columns struct {
	Grade string
	Group string // only for Moodle
}

// Student is a student's row in a [Book].
type Student struct {
	Name string
	ID   string // the numeric Moodle participant ID or Canvas user ID
	// IsLocked means that Moodle would ignore a new grade. It is only detected in English worksheets.
	IsLocked bool
	Status   Status // only in Moodle

	row      *row
	isGraded bool    // see [Book.SetGrade]
	newGrade float64 // on the platform's scale; valid if isGraded
	// anonymousName, such as "Participant", replaces Name in Moodle's anonymous downloads.
	anonymousName string
	group         string
	submittedAt   string // the submission time as written, or ""
}

// String returns the quoted name and the ID.
func (s *Student) String() string { return fmt.Sprintf("%q (%s)", s.Name, s.ID) }
