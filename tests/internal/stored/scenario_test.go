//go:build slow

package stored

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/app/shell"
)

// eventBudget is the number of events that a call of Work computes.
const eventBudget = 100_000

func parseScenario(t *testing.T, name, text string) *script.Scenario {
	t.Helper()
	scenario, err := script.Parse(strings.NewReader(text), name)
	must(t, err)
	code := ourCode()
	must(t, scenario.Check(code.Known()))
	return scenario
}

func startRun(t *testing.T, scenario *script.Scenario) *cluster.Session {
	t.Helper()
	session, err := cluster.Open(ourCode(), scenario, cluster.Options{Trace: -1})
	must(t, err)
	return session
}

// advanceTo plays a run up to a time, past any violations.
func advanceTo(session *cluster.Session, at time.Duration) {
	for !session.AdvanceTo(netsim.Time(at)) {
	}
}

func checkScenario(t *testing.T, s *sample) {
	text := readSample(t, s.name+".txt")
	scenario := parseScenario(t, s.name, text)
	checkContents(t, s, scenario, scenarios.New(s.name, text))
	checkStops(t, s, scenario)
	checkVerdict(t, s)
	checkFutures(t, s, scenario)
	checkRun(t, s, scenario)
	checkOpening(t, s, scenario)
}

// checkOpening checks where the visualizer opens a file, as in `opens = paused at 1.5s`.
func checkOpening(t *testing.T, s *sample, scenario *script.Scenario) {
	for _, f := range s.take("opens") {
		v := newVisualizer(t, newHost(), shell.Options{Scenario: scenario, Text: scenario.Source.Text})
		v.settle()
		got := "playing"
		if state := v.State(); !state.Playing {
			got = fmt.Sprintf("paused at %vs", state.Time)
		}
		f.check(t, got)
	}
}

// checkContents checks what a file was read as. `header NAME` is the value of a setting. Futures count from 1.
func checkContents(t *testing.T, s *sample, scenario *script.Scenario, file scenarios.Scenario) {
	for _, f := range s.take("header") {
		_, setting := f.kind()
		f.check(t, scenario.Config.Value(setting))
	}

	picture, _ := file.Picture()
	values := map[string]string{
		"steps":        strconv.Itoa(len(scenario.Steps)),
		"futures":      strconv.Itoa(len(scenario.Branches())),
		"current":      strconv.Itoa(scenario.Current + 1),
		"title":        file.Title,
		"topic":        file.Topic(),
		"picture":      picture.String(),
		"hints":        strings.Join(file.Hints(), " | "),
		"fewest moves": "shown",
	}
	if file.HidesFewestMoves() {
		values["fewest moves"] = "hidden"
	}
	for i, future := range scenario.Branches() {
		parent := min(future.Parent+1, i) // 0 for the first future
		values[fmt.Sprint("future ", i+1)] = fmt.Sprintf("%q from %d until %v, %d steps", future.Name, parent, future.Until.Duration(), len(future.Steps))
	}
	s.checkValues(t, values)
}

// checkVerdict checks the exit `status` of `raftarium run`, and the `first` violated property. Flags may follow both words.
func checkVerdict(t *testing.T, s *sample) {
	results := map[string]result{} // by flags
	for _, f := range s.take("status", "first") {
		kind, flags := f.kind()
		if _, done := results[flags]; !done {
			args := []string{"run", samplePath(s.name + ".txt"), "--json"}
			results[flags] = run(t, raftarium, append(args, strings.Fields(flags)...)...)
		}
		if kind == "status" {
			f.check(t, strconv.Itoa(results[flags].status))
			continue
		}

		var report struct {
			Verdict struct{ Violations []struct{ Property string } }
		}
		must(t, json.Unmarshal([]byte(results[flags].stdout), &report))
		first := ""
		if violations := report.Verdict.Violations; len(violations) > 0 {
			first = violations[0].Property
		}
		f.check(t, first)
	}
}

// checkFutures checks facts such as `2s future 3 leader = s1`, by jumping there as the visualizer does.
func checkFutures(t *testing.T, s *sample, scenario *script.Scenario) {
	facts := s.takeFunc(func(f fact) bool { return f.timed && strings.HasPrefix(f.subject, "future ") })
	if len(facts) == 0 {
		return
	}
	r, err := travel.Open(ourCode(), scenario, travel.Options{})
	must(t, err)
	for _, f := range facts {
		_, rest := f.kind()
		number, subject, _ := strings.Cut(rest, " ")
		r.Switch(numbered(t, f, r.Futures(), number))
		finishJump(r)
		f.check(t, observe(viewAt(r, f.at), subject))
	}
}

// numbered returns the item that a fact refers to by its number, counting from 1.
func numbered[T any](t *testing.T, f fact, items []T, number string) T {
	t.Helper()
	n, err := strconv.Atoi(number)
	if err != nil || n < 1 || n > len(items) {
		t.Fatalf("%s: there is no number %s among %d", f.place, number, len(items))
	}
	return items[n-1]
}

func finishJump(r *travel.Run) {
	for !r.Work(eventBudget) {
	}
}

func viewAt(r *travel.Run, at time.Duration) *cluster.View {
	r.SeekTime(netsim.Time(at))
	finishJump(r)
	var v cluster.View
	r.Session().View(&v)
	return &v
}

// checkRun plays the scenario and checks the timed facts. It knows the subjects of [observe], and two more:
//
//	1s..2s commits = yes   whether any entry was committed in between
//	end skipped = 2        the number of steps that couldn't be performed, or `any`; without this fact, none may be
func checkRun(t *testing.T, s *sample, scenario *script.Scenario) {
	length := scenario.Config.For
	if steps := scenario.Steps; length == 0 && len(steps) > 0 {
		length = steps[len(steps)-1].At.Duration() + time.Second
	}
	facts := s.takeFunc(func(f fact) bool { return f.timed })
	times := []time.Duration{length}
	for _, f := range facts {
		times = append(times, f.from, f.time(length))
	}
	slices.Sort(times)

	session := startRun(t, scenario)
	committed := map[time.Duration]uint64{}
	for _, now := range slices.Compact(times) {
		advanceTo(session, now)
		var v cluster.View
		session.View(&v)
		committed[now] = uint64(v.Stats.Committed)

		for _, f := range facts {
			switch {
			case f.time(length) != now, f.subject == "skipped" && f.want == "any":
			case f.subject == "skipped":
				f.check(t, strconv.Itoa(len(skippedSteps(session))))
			case f.subject == "commits":
				f.check(t, yesOrNo(committed[now] > committed[f.from]))
			default:
				f.check(t, observe(&v, f.subject))
			}
		}
	}

	maySkip := slices.ContainsFunc(facts, func(f fact) bool { return f.subject == "skipped" })
	if skipped := skippedSteps(session); len(skipped) > 0 && !maySkip {
		t.Errorf("the run skipped %q, want all steps performed", skipped)
	}
}

func skippedSteps(session *cluster.Session) (steps []string) {
	for _, skipped := range session.Skipped() {
		if !skipped.Random {
			steps = append(steps, fmt.Sprintf("%v: %v", skipped.Step, skipped.Err))
		}
	}
	return steps
}

// checkRecording plays a recording back. A recording contains its run, so its facts can be exact.
func checkRecording(t *testing.T, s *sample) {
	rec, err := recording.Read(readSample(t, s.name+".txt"), s.name)
	must(t, err)
	r, err := travel.Open(rec.Code, rec.Scenario, travel.Options{Recording: rec.End})
	must(t, err)

	length := rec.End.At.Duration()
	values := map[string]string{
		"title":   rec.Title,
		"servers": rec.Scenario.Config.Value("servers"),
		"length":  length.Round(100 * time.Millisecond).String(),
		"failure": "",
	}
	if rec.Failure != nil {
		values["failure"] = rec.Failure.Rule
	}
	var v cluster.View
	r.Session().View(&v)
	if v.Playback != nil {
		var operations []string
		for _, call := range v.Playback.Contradiction {
			operations = append(operations, fmt.Sprintf("%v %v %s", call.Client, call.Op.Kind, call.Op.Key))
		}
		values["contradiction"] = strings.Join(operations, " | ")
	}
	s.checkValues(t, values)

	for _, f := range s.takeFunc(func(f fact) bool { return f.timed }) {
		f.check(t, observe(viewAt(r, f.time(length)), f.subject))
	}
}
