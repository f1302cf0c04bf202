package shell

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
)

// library has the scenarios that the user can open by name.
type library struct {
	all, lessons []scenarios.Scenario
	custom       bool   // they come from a lecturer's folder
	course       string // see Options.Course
	pictures     thumbnails

	query  string
	topics []topic // the scenarios that match query; nil if not computed
}

// topic is a group of scenarios in the library.
type topic struct {
	title string
	list  []scenarios.Scenario
}

// newLibrary returns a library of scenarios, or else the built-in one.
func newLibrary(all []scenarios.Scenario) library {
	l := library{all: all, custom: len(all) > 0}
	if !l.custom {
		l.all = scenarios.Library()
	}
	for i := range l.all {
		if l.all[i].Lesson() {
			l.lessons = append(l.lessons, l.all[i])
		}
	}
	return l
}

// search returns the scenarios that match a query. Without one, neighbours with the same topic form
// a group, and the built-in lessons come first.
func (l *library) search(query string) []topic {
	if query = strings.TrimSpace(query); l.topics != nil && query == l.query {
		return l.topics
	}
	l.query, l.topics = query, nil
	if query != "" {
		found := scenarios.Search(query, l.all)
		if i := slices.IndexFunc(found, func(s scenarios.Scenario) bool { return strings.EqualFold(s.Name, query) }); i > 0 {
			found = slices.Concat(found[i:i+1], found[:i], found[i+1:]) // a complete name comes first
		}
		l.topics = []topic{{plain.Plural(len(found), "result", "results"), found}}
		return l.topics
	}
	if !l.custom {
		l.topics = []topic{{"The course", l.lessons}}
	}
	for _, sc := range l.all {
		if sc.Lesson() && !l.custom {
			continue
		}
		if title := cmp.Or(sc.Topic(), "Scenarios"); len(l.topics) == 0 || !strings.EqualFold(l.topics[len(l.topics)-1].title, title) {
			l.topics = append(l.topics, topic{title: title})
		}
		last := &l.topics[len(l.topics)-1]
		last.list = append(last.list, sc)
	}
	return l.topics
}

// find returns the scenario with a name. A lecturer's file has precedence over a built-in one.
func (l *library) find(name string) (*scenarios.Scenario, error) {
	name = norm.NFC.String(name)
	if i := slices.IndexFunc(l.all, func(s scenarios.Scenario) bool { return strings.EqualFold(s.Name, name) }); i >= 0 {
		return &l.all[i], nil
	}
	if own, ok := scenarios.Find(name); ok {
		return &own, nil
	}
	text := "There is no scenario " + quoted(name) + "."
	if near := scenarios.Nearest(name, l.all); len(near) > 0 {
		text += " Did you mean " + strings.Join(near, " or ") + "?"
	}
	return nil, errors.New(text)
}

// titleOf returns the title of a run: the heading of a shipped scenario, or else its name. A user's
// own file may have the name of a shipped one, but has other steps. A link may have no name.
func titleOf(name string, sc *script.Scenario) string {
	named, _ := scenarios.Find(name)
	for _, own := range scenarios.All() {
		if sc == nil || len(sc.Steps) == 0 || name != "" && own.Name != named.Name {
			continue
		}
		parsed, err := script.Parse(strings.NewReader(own.Text), name)
		if err == nil && script.SharedSteps(parsed.Steps, sc.Steps) == max(len(parsed.Steps), len(sc.Steps)) {
			return own.Heading()
		}
	}
	return cmp.Or(name, freePlay)
}

// openListed opens a scenario of the library at a step, counted from 1. At step 0, a lesson waits
// at its first stop, and another scenario plays to it.
type openListed struct {
	*scenarios.Scenario
	step int
}

const (
	savedStep = -1 // the step of the saved progress
	lastStep  = math.MaxInt
)

func (i openListed) apply(m *model) {
	before := m.travel
	Open{Name: i.File(), Text: i.Text}.apply(m)
	if m.travel == before {
		return
	}
	m.name, m.origin, m.drawer = i.Heading(), origin{file: *i.Scenario, listed: true}, noDrawer
	m.tab = m.firstTab()
	if old := m.toast.swap; old == nil || old.acts == 0 || m.presenting || i.Lesson() {
		m.toast = nil
	}
	m.enterAt(i.step)
}

// enterAt starts the open scenario at a step: see openListed.
func (m *model) enterAt(step int) {
	m.findStops(mostEvents)
	switch t := &m.talk; {
	case !t.on():
		m.playing = true
	case step == savedStep:
		toStop(m.course.Lessons[m.origin.file.Name].resume(t.stops)).apply(m)
	case step > 0 || m.inLesson():
		toStop(min(max(step, 1), len(t.stops)) - 1).apply(m)
	default:
		m.playTo(0)
	}
}

// startFreePlay opens the run of a first start.
type startFreePlay struct{}

func (startFreePlay) apply(m *model) {
	m.restart(initial(), freePlay, "A new run with five servers.", "")
	m.playing = true
}

var searchForm = form{
	mode: "search",
	submit: func(m *model, text string) string {
		found := m.library.search(text)[0].list
		if text == "" || len(found) == 0 {
			return "Type a word of a title, such as vote."
		}
		openListed{Scenario: &found[0]}.apply(m)
		return ""
	},
}

// browsing reports whether the library covers the window.
func (d *dialogs) browsing() bool { return d.dialog == dialogLibrary || d.dialog == dialogSearch }

// SetTour opens or closes the library, which leads a visitor to the first lesson.
type SetTour struct{ On bool }

func (i SetTour) apply(m *model) {
	switch {
	case i.On && len(m.library.lessons) > 0:
		showDialog{dialogLibrary}.apply(m)
	case !i.On && m.dialog == dialogLibrary:
		showDialog{}.apply(m)
	}
}
