// Package gradebook fills in the tables of grades of Moodle and Canvas. It finds the students to whom
// a file of the platform's download belongs, and names the files of feedback for the upload.
//
// A grade must never reach the wrong student, so a doubtful submission matches nobody.
package gradebook

import "fmt"

// Platform is the name of a course platform.
type Platform string

// The supported platforms.
const (
	Moodle Platform = "Moodle"
	Canvas Platform = "Canvas"
)

// Columns has the headings that the user has named. An empty field selects the usual heading.
type Columns struct {
	Grade string
	Group string // only for Moodle
}

// Student is a student's row in a [Book].
type Student struct {
	Name string
	ID   string // digits: the participant's number in Moodle, or the user's ID in Canvas
	// IsLocked means that Moodle would ignore a new grade. It is known only for a worksheet in English.
	IsLocked bool
	Status   Status // only in Moodle

	row *row
	// anonymousName replaces Name in Moodle's download of anonymous submissions, such as "Participant".
	anonymousName string
	group         string
	submittedAt   string // the text of the cell, or ""
}

// String returns the name in quotes, and the number.
func (s *Student) String() string { return fmt.Sprintf("%q (%s)", s.Name, s.ID) }
