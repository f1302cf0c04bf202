package shell

import (
	"reflect"
	"slices"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/setup"
)

// freePlay is the name of a run that was not opened from a file.
const freePlay = setup.FreePlayName

// Open opens the run of a scenario file.
type Open struct{ Name, Text string }

func (i Open) apply(m *model) {
	if recording.Is(i.Text) {
		openRecording(i).apply(m)
		return
	}
	sc, err := script.ParseFor(strings.NewReader(i.Text), i.Name, m.code.Known(), nil)
	if err == nil {
		err = sc.Check(m.code.Known())
	}
	if err != nil {
		m.showError(i.Name+" was not opened", err.Error())
		return
	}
	before := m.travel
	m.restart(sc, titleOf(i.Name, sc), "Opened "+i.Name+".", "")
	if m.travel != before {
		m.describe(i.Name, i.Text)
		if warning := m.origin.file.Warning(); warning != "" {
			m.say("In "+i.Name+", "+warning+".", true)
		}
	}
	m.player.Preview()
	m.dialog = noDialog
}

// describe recognizes a file of the library by its text. Another lesson gets its title and its
// hints from its comments.
func (m *model) describe(name, text string) {
	if !m.player.Base.Config.Given.IsZero() && len(m.player.Base.Steps) == 0 {
		m.player.Playing = false // the first election would overwrite the given logs
	}
	m.warnOfLogs()
	m.origin = origin{}
	if i := slices.IndexFunc(m.library.All, func(s scenarios.Scenario) bool { return s.Text == text }); i >= 0 {
		own, err := script.Parse(strings.NewReader(text), name)
		m.origin = origin{m.library.All[i], true, err != nil || !reflect.DeepEqual(own.Config, m.player.Base.Config)} // flags may change it
	} else if file := scenarios.New(name, m.player.Base.Source.Text); file.Lesson() || m.guide.Asks() || m.guide.HasTurns() || len(file.Hints()) > 0 { // the decoded text
		m.origin.file = file
	}
	if t := m.firstTab(); t != tabCluster {
		m.tab = t
	}
	if m.origin.file.Summary() != "" {
		m.name = m.origin.file.Heading()
	}
}
