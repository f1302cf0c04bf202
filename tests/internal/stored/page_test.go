//go:build slow

package stored

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/viz/app/shell"
)

// These tests cover what docs/reference/page.md and json.md promise to the page's scripts.

// releasedButtons lists the IDs that follow "button/".
const releasedButtons = `
	play step stepback next previous start newest time slower faster nextfuture previousfuture futures
	partition slice lasso oneway isolate bridge crash pause drop transfer add timeout heal restart fire lose
	append put get key load reads library link frame rewind rules logs seed dice save open command undo details
	more tab spacetime histories compare views zoomout zoomin whole panleft panright actions earlier later
	theme large motion tour present keys back words`

// openWithLeader opens a cluster of three servers that S1 leads.
func openWithLeader(t *testing.T) *visualizer {
	t.Helper()
	v := open(t, link.Start{Scenario: "servers 3\nworkload none\nat 10ms timeout s1"}.Encode())
	must(t, v.Advance("500ms"))
	v.settle()
	return v
}

func TestScriptCanPressEveryButton(t *testing.T) {
	t.Parallel()
	for name := range strings.FieldsSeq(releasedButtons) {
		expect.Equal(t, "press('button/"+name+"')", openWithLeader(t).Press("button/"+name), true)
	}
}

func TestScriptCanPressTheButtonsOfCards(t *testing.T) {
	t.Parallel()
	v := openWithLeader(t)
	v.press("server/2", "card/crash", "client/1", "card/put")
	must(t, v.Advance("1s"))
	expect.DeepEqual(t, "the servers that are down", v.down(), []int{2})
	expect.Equal(t, "C1's completed operations", v.State().Clients[0].Completed, 1)
}

func TestScriptCanSelectAFoldedEntry(t *testing.T) {
	t.Parallel()
	v := openWithLeader(t)
	v.do("crash s3")
	for range 100 {
		must(t, v.Do("put c1 x a"))
		must(t, v.Advance("100ms"))
	}
	v.settle()
	for _, id := range []string{"cell/1/50", "cell/2/20"} {
		v.press(id)
		expect.Equal(t, id+" is selected", v.isSelected(id), true)
	}
}

func TestScriptCanPressLockedButtonsExceptFaults(t *testing.T) {
	t.Parallel()
	causesFaults := func(v *visualizer) bool {
		faults := func() string { return fmt.Sprint(v.State().Cuts, v.down()) }
		before := faults()
		for _, button := range []string{"button/isolate", "button/partition", "button/crash", "card/crash"} {
			for _, id := range []string{"server/1", button} {
				v.Press(id) // a refusal may count as a press
				v.settle()
			}
			if faults() != before {
				return true
			}
		}
		return false
	}
	expect.Equal(t, "a script causes faults in free play", causesFaults(openWithLeader(t)), true)

	step, _ := lastTask(t, builtIn(t, "puzzle-1").Text)
	for _, fragment := range []string{"open=intro", link.Start{Open: "puzzle-1", Step: step}.Encode()} {
		t.Run(fragment, func(t *testing.T) {
			v := open(t, fragment)
			wasPlaying := v.State().Playing
			v.Press("button/play") // don't settle, because the run may pause again at the next tick
			expect.Equal(t, "playing after button/play", v.State().Playing, !wasPlaying)

			v = open(t, fragment)
			before := v.State().Events
			v.press("button/step")
			stepped := v.State().Events
			expect.Equal(t, "button/step advances", stepped > before, true)
			v.press("button/rewind")
			expect.Equal(t, "button/rewind goes back", v.State().Events < stepped, true)

			v = open(t, fragment)
			v.press("button/rules")
			expect.Equal(t, "button/rules opens a dialog", v.hasDialog(), true)

			expect.Equal(t, "a script causes faults", causesFaults(open(t, fragment)), false)
		})
	}
}

func TestOnlyAScriptsValidActionLeavesATask(t *testing.T) {
	t.Parallel()
	v := open(t, link.Start{Scenario: readSample(t, "format-9/typed.txt"), Step: 2}.Encode())
	expect.Equal(t, "do('explode s1') fails", v.Do("explode s1") != nil, true)
	v.settle()
	expect.Equal(t, "the task still offers its moves", v.says("Time out S2"), true)

	v.do("crash s1")
	expect.DeepEqual(t, "the servers that are down", v.down(), []int{1})
	expect.Equal(t, "the run plays", v.State().Playing, false)
}

// expectFields checks that a JSON text has the fields, which are listed by their Go type after decoding.
func expectFields(t *testing.T, text string, pathsByType map[string]string) {
	t.Helper()
	for want, paths := range pathsByType {
		for path := range strings.FieldsSeq(paths) {
			expect.Equal(t, "the type of "+path, fmt.Sprintf("%T", jsonField(t, text, path)), want)
		}
	}
}

func TestStateKeepsItsFields(t *testing.T) {
	t.Parallel()
	v := newVisualizer(t, newHost(), shell.Options{})
	must(t, v.Do("timeout s1"))
	must(t, v.Advance("500ms"))
	for _, line := range []string{"isolate s1 s2", "without majority-to-commit", "put c1 x 1"} {
		must(t, v.Do(line))
	}
	must(t, v.Advance("1s"))
	state, err := json.Marshal(v.State())
	must(t, err)

	expectFields(t, string(state), map[string]string{
		"float64": `time seed events servers.0.id servers.0.term servers.0.commit servers.0.applied servers.0.last
			clients.0.id clients.0.seq clients.0.try clients.0.completed verdict.violations.0.time`,
		"string": `digest speed servers.0.role clients.0.op cuts.0.from cuts.0.to without.0 verdict.linearizable
			verdict.progress verdict.violations.0.property verdict.violations.0.text`,
		"bool": "playing servers.0.up servers.0.paused clients.0.busy verdict.safety verdict.exactly_once",
	})
}

func TestScriptCanSeekAndCompareFutures(t *testing.T) {
	t.Parallel()
	v := open(t, bookmark(t, "moments/two-futures"))
	must(t, v.SeekEvent(20))
	expect.Equal(t, "the events after seek(20)", v.State().Events, 20)
	must(t, v.Seek("3s"))
	expect.Equal(t, "the time after seek('3s')", v.State().Time, 3)

	futures := v.Futures()
	expectFields(t, futures, map[string]string{
		"float64": "3.id 3.fork.events 3.fork.time 3.end.events 3.end.time",
		"string":  "3.name",
	})
	expect.Equal[any](t, "the fourth future's parent", jsonField(t, futures, "3.parent"), 3.0)
	expect.Equal[any](t, "the fourth future is current", jsonField(t, futures, "3.current"), true)

	comparison := v.Compare("1", "2")
	expectFields(t, comparison, map[string]string{
		"float64": "parting.at_ns parting.events",
		"string":  "a b differences.0.what differences.0.a differences.0.b first.what first.a first.b",
	})
	expect.Equal[any](t, "the time of the comparison", jsonField(t, comparison, "at_ns"), 3e9)
}
