package library

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func TestASupersededScenarioHasNoTileButKeepsItsNameAndID(t *testing.T) {
	l := New(nil, "")
	for _, name := range superseded {
		file, _ := scenarios.Find(name)
		expect.Equal(t, "the command lists "+name, slices.Contains(scenarios.Library(), file), true)
		for _, topic := range l.Search("") {
			expect.Equal(t, name+" is listed under "+topic.Title, slices.Contains(topic.Scenarios, file), false)
		}
		expect.DeepEqual(t, "the intent of scenario/"+name, l.Intent("scenario/"+name), any(Open{&file}))
	}
	for _, id := range []string{"scenario/nothing", "scenario/", "old-round"} {
		expect.Equal(t, "the intent of "+id, l.Intent(id), nil)
	}
}

func parse(t *testing.T, file scenarios.Scenario) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(file.Text), file.Name)
	if err != nil {
		t.Fatalf("parsing %s: %v", file.Name, err)
	}
	return sc
}

func TestNoListedScenarioHasBackgroundLoad(t *testing.T) {
	for _, file := range New(nil, "").All {
		expect.Equal(t, file.Name+"'s workload", parse(t, file).Config.Value("workload"), "none")
	}
}

// rulesOffAndNotes returns the rules that sc switches off at any time, and the notes of all its futures.
func rulesOffAndNotes(sc *script.Scenario) (off, notes []string) {
	off = slices.Clone(sc.Config.Without)
	for _, future := range sc.Branches() {
		for _, step := range future.Steps {
			switch a := script.Final(step.Action).(type) {
			case script.Note:
				notes = append(notes, a.Text)
			case script.Without:
				off = append(off, a.Rules...)
			}
		}
	}
	return off, notes
}

// Without such a note, the damage looks like Raft's own fault.
func TestAListedScenarioSaysThatASafetyRuleIsOff(t *testing.T) {
	saysSo := regexp.MustCompile(`rules? (is )?off|switch off the rule|Without the session table|don't use Raft`)
	code := builtin.Code()
	for _, file := range New(nil, "").All {
		off, notes := rulesOffAndNotes(parse(t, file))
		if file.Topic() == scenarios.Puzzles || slices.ContainsFunc(notes, saysSo.MatchString) {
			continue
		}
		for _, rule := range code.Rules() {
			if rule.Kind == raft.Safety && slices.Contains(off, rule.Name) {
				t.Errorf("%s switches off %s, want a note that matches %#q", file.Name, rule.Name, saysSo)
			}
		}
	}
}
