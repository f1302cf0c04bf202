package shell

import (
	"strconv"

	"raftarium/docs/scenarios"
	"raftarium/viz/internal/guide"
)

// saveProgress stores the current stop of a lesson.
func (m *model) saveProgress() {
	if !m.guide.InLesson() || !m.origin.listed || m.embedded {
		return
	}
	if stop := m.guide.Current(); stop != guide.NoStop {
		m.library.SaveProgress(m.host, &m.course, m.origin.file.Name, m.guide.Stops(), stop, m.guide.TaskOpen())
	}
}

// neighbour returns the lesson after the open one (by 1) or before it (by -1), or nil.
func (m *model) neighbour(by int) *scenarios.Scenario {
	n := m.library.LessonNumber(m.origin.file.Name)
	if n == 0 || n+by < 1 || n+by > len(m.library.Lessons) || m.embedded {
		return nil
	}
	return &m.library.Lessons[n+by-1]
}

// continueCourse returns to the stops that the user has left, or else opens the lesson that is due.
// Within a lesson, it lists the others.
func continueCourse(m *model) intent {
	switch {
	case m.guide.Left() && m.lesson == nil: // the card of a rule would cover the stops
		return resumeStops{}
	case m.guide.InLesson():
		return showDialog{dialogLibrary}
	}
	if l := m.library.DueLesson(&m.course); l != nil {
		return openListed{l, savedStep}
	}
	return showDialog{dialogLibrary}
}

// stopsTitle returns the title of the card of the stops.
func (m *model) stopsTitle() string {
	if demo := m.guide.Demo(); demo != nil {
		return demo.Title
	}
	if n := m.library.LessonNumber(m.origin.file.Name); n > 0 {
		return "Lesson " + strconv.Itoa(n) + " of " + strconv.Itoa(len(m.library.Lessons)) + ": " + m.name
	}
	return m.name
}
