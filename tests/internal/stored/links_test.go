//go:build slow

package stored

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/viz/app/shell"
)

// fragmentOf returns the part after the "#" of the sample NAME.url.
func fragmentOf(t *testing.T, name string) string {
	t.Helper()
	_, fragment, _ := strings.Cut(strings.TrimSpace(readSample(t, name+".url")), "#")
	return fragment
}

func parseLink(t *testing.T, fragment string) link.Start {
	t.Helper()
	start, err := link.Parse(fragment)
	must(t, err)
	return start
}

func withoutKeys(fragment string, keys ...string) string {
	pairs := slices.DeleteFunc(strings.Split(fragment, "&"), func(pair string) bool {
		key, _, _ := strings.Cut(pair, "=")
		return slices.Contains(keys, key)
	})
	return strings.Join(pairs, "&")
}

// bookmark returns a sample link without its digest and event number, which only fit the run of the version that wrote it.
func bookmark(t *testing.T, name string) string {
	t.Helper()
	return withoutKeys(fragmentOf(t, name), "digest", "event")
}

// openExactly opens a sample link. Our Raft may change, so a link may now lead to a different run. In that case sameRun
// is false, and whatever the link says about particular events no longer applies.
func openExactly(t *testing.T, name string) (v *visualizer, sameRun bool) {
	t.Helper()
	fragment := fragmentOf(t, name)
	v = open(t, fragment)
	sameRun = strings.HasPrefix(v.State().Digest, parseLink(t, fragment).Digest)
	if !sameRun {
		t.Logf("%s.url now leads to a different run", name)
	}
	return v, sameRun
}

// checkLink checks what NAME.url is read as, and that it opens. It must hold exactly the scenario in NAME.txt, if any.
func checkLink(t *testing.T, s *sample) {
	fragment := fragmentOf(t, s.name)
	start := parseLink(t, fragment)
	scenario := ""
	if hasSample(s.name + ".txt") {
		scenario = readSample(t, s.name+".txt")
	}
	expect.Equal(t, "the link's scenario", start.Scenario, scenario)
	s.checkValues(t, map[string]string{
		"at":           start.At.String(),
		"link event":   fmt.Sprint(start.Events),
		"link digest":  start.Digest,
		"link until":   start.Until.String(),
		"link view":    start.View,
		"link select":  start.Select,
		"link about":   start.About,
		"link title":   start.Name,
		"link open":    start.Open,
		"link step":    strconv.Itoa(start.Step),
		"link play":    yesOrNo(start.Play),
		"link paused":  yesOrNo(start.Paused),
		"link present": yesOrNo(start.Present),
		"link embed":   yesOrNo(start.Embed),
		"link run":     yesOrNo(start.Open != "" || start.Scenario != ""),
	})

	if start.Digest != "" {
		v, sameRun := openExactly(t, s.name)
		if !sameRun {
			expect.Equal(t, "the page says that the run differs", v.hasDialog() || v.says("different run"), true)
		}
		v = open(t, strings.Replace(fragment, "digest="+start.Digest, "digest="+v.State().Digest[:8], 1))
		expect.Equal(t, "with this version's digest, a dialog is open", v.hasDialog(), false)
		expect.Equal(t, "with this version's digest, the run plays", v.State().Playing, start.Play)
	}
	v := open(t, bookmark(t, s.name))
	expect.Equal(t, "a card is open", v.has("card"), strings.HasPrefix(start.About, "cell/"))
	checkScreen(t, s, v)
}

// checkScreen checks the facts about what a link shows:
//
//	stage futures = 2
//	stage without = RULE...
//	stage says = TEXT
//	stage has = ID   also `stage lacks` and `stage selects`
//
// These IDs only identify parts of the screen, so update the facts if you rename one.
func checkScreen(t *testing.T, s *sample, v *visualizer) {
	expect.Equal(t, "a dialog is open", v.hasDialog(), false)
	var futures []any
	must(t, json.Unmarshal([]byte(v.Futures()), &futures))
	s.checkValues(t, map[string]string{
		"stage futures": strconv.Itoa(len(futures)),
		"stage without": sortedWords(v.State().Without),
	})

	conditions := map[string]func(string) bool{
		"stage says":    v.says,
		"stage has":     v.has,
		"stage lacks":   func(id string) bool { return !v.has(id) },
		"stage selects": v.isSelected,
	}
	for _, f := range s.takeFunc(func(f fact) bool { return conditions[f.subject] != nil }) {
		expect.Equal(t, f.place+" "+f.want, conditions[f.subject](f.want), true)
	}
}

// namesIn returns the words in all samples that match pattern.
func namesIn(t *testing.T, pattern string) (names []string) {
	for _, list := range findSamples(t, pattern) {
		names = append(names, strings.Fields(readSample(t, list))...)
	}
	return names
}

func TestReleasedNamesOpen(t *testing.T) {
	t.Parallel()
	for _, name := range namesIn(t, "moments/library*") {
		expect.Equal(t, "#open="+name+" shows a dialog", open(t, "open="+name).hasDialog(), false)
	}
	for _, name := range namesIn(t, "moments/cases-*") {
		v := open(t, "open="+name)
		expect.Equal(t, "#open="+name+" shows a dialog", v.hasDialog(), false)
		expect.Equal(t, "#open="+name+" has stops", v.has("stops/next"), true)
	}
	for _, rule := range namesIn(t, "moments/demonstrations-*") {
		v := open(t, "open=without-"+rule)
		expect.Equal(t, "#open=without-"+rule+" shows a dialog", v.hasDialog(), false)
		expect.Equal(t, "#open=without-"+rule+" has its rule off", v.isOff(rule), true)
	}
}

func TestShortLinksOpen(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"intro", "lesson-1", "puzzle-4", "figure-7"} {
		expect.Equal(t, "#"+name+" shows that scenario", open(t, name).showsScenario(name), true)
	}
	expect.Equal(t, "#without-session-table has its rule off", open(t, "without-session-table").isOff("session-table"), true)
	expect.Equal(t, "the time of #2-logs&step=3 in a course", open(t, "2-logs&step=3", ownCourse(t)...).State().Time, 0.8)
}

func TestLinkOfAnotherSiteCanBePasted(t *testing.T) {
	t.Parallel()
	v := launch(t, newHost())
	v.Apply(shell.Paste{Text: "https://example.org/raftarium/#embed=1&at=1s&s=servers%203%0Aat%20500ms%20crash%20s2\n"})
	v.settle()
	expect.Len(t, "the servers", v.State().Servers, 3)
	expect.DeepEqual(t, "the servers that are down", v.down(), []int{2})
	expect.Equal(t, "the library's button is shown, despite embed=1", v.has("button/library"), true)
}

func TestHistoryLinksShowTheirAnswers(t *testing.T) {
	t.Parallel()
	tests := []struct {
		sample       string
		operation    string
		linearizable bool
	}{
		{"histories/table", "two words", true},
		{"histories/stale-read", "Get(x)", false},
		{"histories/no-keys", "Append", true},
	}
	for _, test := range tests {
		v := open(t, fragmentOf(t, test.sample))
		expect.Equal(t, test.sample+" shows "+test.operation, v.says(test.operation), true)
		expect.Equal(t, test.sample+" shows an answer", v.says("linearizable"), true)
		expect.Equal(t, test.sample+" is shown as not linearizable", v.says("not linearizable"), !test.linearizable)
	}
}

func TestFailedTestsOpenAtTheirFailure(t *testing.T) {
	t.Parallel()
	for _, test := range []string{"elects-two", "wants-more"} {
		fragment := fragmentOf(t, "failed-tests/"+test)
		start := parseLink(t, fragment)
		// The card may split or shorten the rest of the message.
		message := regexp.MustCompile(`# message: (.{1,24})`).FindStringSubmatch(start.Scenario)[1]
		showsMessage := func(v *visualizer) bool {
			_, ok := v.find(func(n node) bool {
				return strings.HasPrefix(n.ID, "failure") && strings.Contains(strings.ToLower(n.Label), strings.ToLower(message))
			})
			return ok
		}

		for form, fragment := range map[string]string{"link": fragment, "file": link.Start{Scenario: start.Scenario}.Encode()} {
			t.Run(test+"/"+form, func(t *testing.T) {
				v := open(t, fragment)
				expect.Equal(t, "a dialog is open", v.hasDialog(), false)
				expect.Equal(t, "the run plays", v.State().Playing, false)
				expect.Equal(t, "the time", v.State().Time, start.At.Seconds())
				expect.Equal(t, "the test is named", v.says(test), true)
				if strings.HasPrefix(v.State().Digest, start.Digest) {
					expect.Equal(t, "the message is shown", showsMessage(v), true)
				}
			})
		}
		t.Run(test+"/different run", func(t *testing.T) {
			scenario := regexp.MustCompile(`\bstate=\w+`).ReplaceAllString(start.Scenario, "state=00000000")
			v := open(t, link.Start{Scenario: scenario}.Encode())
			expect.Equal(t, "the test is named", v.says(test), true)
			expect.Equal(t, "the message is shown", showsMessage(v), false)
		})
	}
}

// In the sample, the scenario crashes S5 and the user crashed S2.
func TestAddressTellsTheUsersActionsFromTheScenarios(t *testing.T) {
	t.Parallel()
	address := bookmark(t, "moments/own-action")
	downAfterStartAgain := func(fragment string) []int {
		v := open(t, fragment)
		v.press("button/rewind")
		v.seek("2s")
		return v.down()
	}
	expect.DeepEqual(t, "down after Start again", downAfterStartAgain(address), []int{5})
	expect.DeepEqual(t, "down after Start again in a shared link", downAfterStartAgain(open(t, address).share()), []int{2, 5})

	v := open(t, address)
	v.press("button/undo")
	expect.Equal(t, "S2 is up after Undo", v.State().Servers[1].Up, true)

	v = open(t, withoutKeys(address, "base", "changes")+"&changes=x&passed=-1&base=JI9Bbs")
	expect.Equal(t, "with damaged keys, a dialog is open", v.hasDialog(), false)
	expect.Equal(t, "with damaged keys, S2 is up", v.State().Servers[1].Up, false)
}

// Both samples are addresses in lessons/majority, whose question comes at 1 s.
func TestAddressKeepsAQuestionClosed(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name     string
		fragment string
		asks     bool
	}{
		{"passed", withoutKeys(bookmark(t, "moments/passed-question"), "step"), false}, // step would close it too
		{"left", bookmark(t, "moments/left-lesson"), false},
		{"neither", withoutKeys(bookmark(t, "moments/left-lesson"), "left"), true},
	}
	for _, test := range tests {
		v := open(t, test.fragment)
		v.press("button/previousfuture")
		v.seek("960ms")
		_ = v.Advance("500ms") // stopping at the question is an error
		v.settle()
		expect.Equal(t, "with the key "+test.name+", the run stops at the question", v.State().Time <= 1, test.asks)
	}
}

// In the sample, the user chose a preset with two actions, in a run that had only batching off.
func TestAddressKeepsActionsThatUndoTakesBackTogether(t *testing.T) {
	t.Parallel()
	if v, sameRun := openExactly(t, "moments/undo-group"); sameRun {
		expect.Equal(t, "a shared link has the key", strings.Contains(v.share(), "undo="), false)
		v.press("button/undo")
		expect.DeepEqual(t, "the rules that are off after Undo", v.State().Without, []string{"batching"})
	}
	damaged := withoutKeys(bookmark(t, "moments/undo-group"), "undo") + "&undo=..%zz.-"
	expect.Equal(t, "with a damaged key, a dialog is open", open(t, damaged).hasDialog(), false)
}

// These runs have a stale read of "colour", and later a repeated write of "basket". Some releases numbered the two
// violations the other way round.
func TestLinksExplainTheirOwnViolation(t *testing.T) {
	t.Parallel()
	tests := []struct{ sample, key, otherKey string }{
		{"moments/stale-then-repeat", "basket", "colour"},
		{"moments/shared-at-repeat", "basket", "colour"},
		{"moments/read-at-repeat", "colour", "basket"},
	}
	for _, test := range tests {
		t.Run(test.sample, func(t *testing.T) {
			if v, sameRun := openExactly(t, test.sample); sameRun {
				v.await("an explanation about "+test.key, func() bool { return v.explains(test.key) })
				expect.Equal(t, "the explanation mentions "+test.otherKey, v.explains(test.otherKey), false)
			}
		})
	}

	t.Run("this version's address after the later violation", func(t *testing.T) {
		v := open(t, "at=750ms&about=violation:1&"+link.Start{Scenario: readSample(t, "moments/shared-at-repeat.txt")}.Encode())
		_ = v.Advance("1s") // it stops at the repeated write
		v.await("the new address", func() bool { return parseLink(t, v.host.address).At.Seconds() > 1 })
		v = open(t, v.host.address)
		v.await("an explanation about colour", func() bool { return v.explains("colour") })
		expect.Equal(t, "the explanation mentions basket", v.explains("basket"), false)
	})
}

func TestLinkExplainsTheViolationInItsEventWhateverItsNumber(t *testing.T) {
	t.Parallel()
	text := readSample(t, "moments/wrong-result.txt")
	scenario := parseScenario(t, "wrong-result", text)
	session := startRun(t, scenario)
	advanceTo(session, scenario.Config.For)
	violations := session.Final().Violations
	expect.Len(t, "the violations", violations, 2)

	for _, violation := range violations {
		about := fmt.Sprintf("violation:1@%d", violation.Event)
		v := open(t, link.Start{Scenario: text, At: violation.At.Duration(), Events: uint64(violation.Event), About: about}.Encode())
		v.await("an explanation about "+violation.Key, func() bool { return v.explains(violation.Key) })
	}
}

func TestLinksToARulesDecisionKeepTheirView(t *testing.T) {
	t.Parallel()
	views := map[string]string{
		"moments/rule-decision": "futures:1:answer-after-commit",
		"moments/late-decision": "futures:1:session-table",
	}
	for sample, want := range views {
		if v, sameRun := openExactly(t, sample); sameRun {
			v.settle()
			expect.Equal(t, "the view of "+sample+", shared again", parseLink(t, v.share()).View, want)
		}
	}
}

func TestLinkToAViolationOffersTheReplayWithItsRule(t *testing.T) {
	t.Parallel()
	if v, sameRun := openExactly(t, "moments/two-rules-off"); sameRun {
		v.pressLabel("rule on")
		v.settle()
		expect.Equal(t, "answer-after-commit is off in the replay", v.isOff("answer-after-commit"), false)
	}
}
