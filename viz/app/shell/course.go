package shell

import (
	"cmp"
	"encoding/json"
	"hash/crc32"
	"slices"
	"strconv"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/lecture"
)

// progress is the user's way through the lessons. The host stores it as JSON.
type progress struct {
	Last    string              `json:"last"` // the name of the last lesson that was open
	Lessons map[string]bookmark `json:"lessons"`
}

// bookmark is the user's place in a lesson.
type bookmark struct {
	Step  int `json:"step"` // from 1
	Steps int `json:"steps"`
	// Text is the checksum of the step's text. It finds the step after the lesson was edited.
	Text uint32 `json:"text"`
	Done bool   `json:"done,omitempty"`
}

// progressKey is the host's key for the progress in the built-in course.
const progressKey = "course"

// progressKey returns the host's key for the progress in the library's course.
func (l *library) progressKey() string {
	if !l.custom {
		return progressKey
	}
	return progressKey + ":" + cmp.Or(l.course, l.all[0].Name+":"+l.all[0].Heading())
}

// loadProgress returns the stored progress in the open course.
func (m *model) loadProgress() progress {
	stored := m.host.Load(m.library.progressKey())
	p := parseProgress(stored)
	if stored != "" || !m.library.custom {
		return p
	}
	// Older settings have all courses under one key.
	shared := parseProgress(m.host.Load(progressKey))
	for name, b := range shared.Lessons {
		if _, builtIn := scenarios.Find(name); builtIn {
			continue
		}
		if file, err := m.library.find(name); err == nil {
			if p.Lessons[file.Name] = b; name == shared.Last {
				p.Last = file.Name
			}
		}
	}
	return p
}

// merge adds the bookmarks that another window or tab may have stored. A lesson stays done.
func (p *progress) merge(stored progress) {
	for name, b := range stored.Lessons {
		b.Done = b.Done || p.Lessons[name].Done
		p.Lessons[name] = b
	}
}

// parseProgress decodes stored progress. It returns none for a damaged text.
func parseProgress(text string) progress {
	var p progress
	if json.Unmarshal([]byte(text), &p) != nil || p.Lessons == nil {
		return progress{Lessons: map[string]bookmark{}}
	}
	return p
}

func checksum(text string) uint32 { return crc32.ChecksumIEEE([]byte(text)) }

// saveProgress stores the current stop of a lesson. A lesson is done at its last stop, or with its
// task if that is the last stop.
func (m *model) saveProgress() {
	if !m.inLesson() || !m.origin.listed || m.embedded {
		return
	}
	at, _ := m.currentStop()
	if at == noStop {
		return
	}
	praise, task := m.task()
	name, steps := m.origin.file.Name, len(m.talk.stops)
	b := bookmark{at + 1, steps, checksum(m.talk.stops[at].Text), m.course.Lessons[name].Done || at+1 == steps && (!task || praise != "")}
	if m.course.Last == name && m.course.Lessons[name] == b {
		return
	}
	m.course.merge(m.loadProgress())
	b.Done = b.Done || m.course.Lessons[name].Done
	m.course.Last, m.course.Lessons[name] = name, b
	m.host.Store(m.library.progressKey(), jsonText(m.course, nil))
}

// resume returns the stop at which a lesson continues. A reworded stop keeps its place. A lesson
// that is done, or that no longer has the step, starts again.
func (b bookmark) resume(stops []lecture.Stop) int {
	same := func(s lecture.Stop) bool { return checksum(s.Text) == b.Text }
	reworded := b.Steps == len(stops) && !slices.ContainsFunc(stops, same)
	switch {
	case b.Done:
		return 0
	case b.Step >= 1 && b.Step <= len(stops) && (reworded || same(stops[b.Step-1])):
		return b.Step - 1
	}
	return max(slices.IndexFunc(stops, same), 0)
}

// lessonNumber returns the position of a lesson in the course, from 1, or 0.
func (m *model) lessonNumber(name string) int {
	return 1 + slices.IndexFunc(m.library.lessons, func(s scenarios.Scenario) bool { return s.Name == name })
}

// neighbour returns the lesson after the open one (by 1) or before it (by -1), or nil.
func (m *model) neighbour(by int) *scenarios.Scenario {
	n := m.lessonNumber(m.origin.file.Name)
	if n == 0 || n+by < 1 || n+by > len(m.library.lessons) || m.embedded {
		return nil
	}
	return &m.library.lessons[n+by-1]
}

// dueLesson returns the first unfinished lesson from the last open one on, or nil.
func (m *model) dueLesson() *scenarios.Scenario {
	all, from := m.library.lessons, max(m.lessonNumber(m.course.Last)-1, 0)
	for i := range all {
		if l := &all[(from+i)%len(all)]; !m.course.Lessons[l.Name].Done {
			return l
		}
	}
	return nil
}

// continueCourse returns to the stops that the user has left, or else opens the lesson that is due.
func continueCourse(m *model) intent {
	if m.talk.closed || m.inLesson() {
		return resumeStops{}
	}
	if l := m.dueLesson(); l != nil {
		return openListed{l, savedStep}
	}
	return showDialog{dialogLibrary}
}

// talkTitle returns the title of the card of the stops.
func (m *model) talkTitle() string {
	if m.talk.demo != nil {
		return m.talk.demo.title
	}
	if n := m.lessonNumber(m.origin.file.Name); n > 0 {
		return "Lesson " + strconv.Itoa(n) + " of " + strconv.Itoa(len(m.library.lessons)) + ": " + m.name
	}
	return m.name
}
