package web

import (
	"encoding/json"
	"fmt"
)

// Limits of the folder of a course. Its files are part of the page, which every visit loads.
const (
	MaxCourseFiles = 200
	MaxCourseSize  = 2 << 20 // bytes of all files together
)

// Scenario is a scenario file of a course.
type Scenario struct {
	Name string `json:"name"` // without the extension
	Text string `json:"text"`
}

// WithCourse returns a copy of s whose library shows these scenarios, in this order, in place of
// the built-in ones. They are part of the page, so the offline copy has them too. The site must
// not have a course yet.
func (s *Site) WithCourse(course []Scenario) (*Site, error) {
	if len(course) == 0 {
		return s, nil
	}
	text, err := json.Marshal(course)
	if err != nil {
		return nil, fmt.Errorf("adding the course to the page: %w", err)
	}
	return s.withAttribute("data-course", string(text), "a course")
}

// WithCourseName returns a copy of s whose course has a name. A browser saves the progress for
// each name and each path of the page separately.
func (s *Site) WithCourseName(name string) (*Site, error) {
	return s.withAttribute("data-folder", name, "the name of a course")
}
