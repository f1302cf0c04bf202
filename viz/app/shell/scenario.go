package shell

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/setup"
)

// freePlay is the name of a run that was not opened from a file.
const freePlay = setup.FreePlayName

// scenarioText returns the run so far as a scenario file for a link.
func (m *model) scenarioText() (string, error) {
	if m.player.Recording != nil {
		return m.player.Base.Source.Text, nil
	}
	text, err := written(m.travel.Scenario())
	if err != nil || m.origin.listed && !m.library.Custom { // the name in the link leads to the header
		return text, err
	}
	return m.sourceFile().Annotate(text, false), nil
}

// sourceFile returns the file that has the title and the hints of the run.
func (m *model) sourceFile() *scenarios.Scenario {
	return &scenarios.Scenario{Text: cmp.Or(m.origin.file.Text, m.player.Base.Source.Text)}
}

func written(sc *script.Scenario) (string, error) {
	var b strings.Builder
	if _, err := sc.WriteTo(&b); err != nil {
		return "", err
	}
	return b.String(), nil
}

// save saves the run as a scenario file.
type save struct{}

func (save) apply(m *model) {
	if m.player.Recording != nil {
		saveText{"raftarium.rec.txt", m.player.Base.Source.Text}.apply(m)
		return
	}
	text, err := written(m.travel.Saved())
	if err != nil {
		m.say("The run cannot be saved: "+err.Error(), true)
		return
	}
	saveText{m.fileName(), m.sourceFile().Annotate(text, true)}.apply(m)
}

// saveText gives a file to the user.
type saveText struct{ name, text string }

func (i saveText) apply(m *model) {
	where, err := m.host.Save(i.name, i.text)
	if err != nil {
		m.say("The run was not saved: "+err.Error(), true)
		return
	}
	m.say("Saved as "+where, false)
}

// fileName returns the name of the file for a saved run.
func (m *model) fileName() string {
	return "raftarium-" + strconv.FormatUint(m.view.Seed, 10) + ".txt"
}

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
