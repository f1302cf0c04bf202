package shell

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/docs/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/rule"
)

// freePlay is the name of a run that was not opened from a file.
const freePlay = "Free play"

// freePlaySeed makes the first examples clean: the first election has one candidate.
const freePlaySeed = 53

// newFreePlay returns the scenario of a first start. It runs the Raft of the paper, with the no-op.
func (m *model) newFreePlay() *script.Scenario {
	sc := initial()
	sc.Config.Seed = freePlaySeed
	sc.Config.Without = rule.Extensions(m.rules)
	return sc
}

// initial returns the scenario of free play with all rules: five servers and five clients. The links
// are so slow that the eye can follow every message at the initial speed.
func initial() *script.Scenario {
	c := script.DefaultConfig()
	c.Seed = 42
	c.Latency = netsim.Range{Min: 8 * time.Millisecond, Max: 16 * time.Millisecond}
	c.For = 0
	c.Workload = script.NoWorkload
	c.Keys = 3
	return &script.Scenario{Config: c, Set: map[string]bool{}}
}

// clone copies a scenario so that its configuration can be changed.
func clone(sc *script.Scenario) *script.Scenario {
	out := *sc
	out.Config.Without = slices.Clone(sc.Config.Without)
	out.Config.Faults = slices.Clone(sc.Config.Faults)
	out.Steps = slices.Clone(sc.Steps)
	out.Set = maps.Clone(sc.Set)
	return &out
}

// mark records that the user set a header line.
func mark(sc *script.Scenario, header string) {
	if sc.Set == nil {
		sc.Set = map[string]bool{}
	}
	sc.Set[header] = true
}

// configuration returns the present configuration of the run: the initial one with the current
// values of the sliders and switches.
func (m *model) configuration() script.Config {
	c := clone(m.player.Base).Config
	n := &m.view.Network
	c.Latency = n.Latency
	c.Loss = n.Loss
	c.Duplicate = n.Duplicate
	c.Reorder = n.Reorder
	c.Disk = n.Disk
	c.Clients = m.view.Active
	c.Workload = m.view.Load.Workload
	if m.view.Load.Keys > 0 {
		c.Keys = m.view.Load.Keys
	}
	c.Reads = m.view.Reads
	c.Without = slices.Clone(m.view.Without)
	return c
}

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
