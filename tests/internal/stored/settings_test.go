//go:build slow

package stored

import (
	"hash/crc32"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/viz/app/shell"
	"raftarium/viz/ui"
)

// settingsOf returns the name of the settings file that a version wrote.
func settingsOf(version string) string { return "settings/" + version + "/raftarium/settings.json" }

// Every version's sample has the same preferences.
func TestPreferencesAreKept(t *testing.T) {
	t.Parallel()
	for _, sample := range findSamples(t, settingsOf("*")) {
		t.Run(sample, func(t *testing.T) {
			h := hostWith(t, sample)
			tourDone := strings.Contains(h.settings["settings"], `"tourDone":true`) // later versions never set it
			check := func(when string, v *visualizer, width, height int) {
				got := v.Settings()
				expect.Equal(t, when+", the theme", got.Theme, "light")
				expect.Equal(t, when+", the motion", got.Motion, "reduced")
				expect.Equal(t, when+", the tour is done", got.TourDone, tourDone)
				expect.Equal(t, when+", the type is large", got.Large, true)
				expect.Equal(t, when+", the folded sections", got.Folds, "-network +settings")
				expect.Equal(t, when+", the speed", v.State().Speed, "1/5×")
				expect.Equal(t, when+", the window's size", [2]int{got.Width, got.Height}, [2]int{width, height})
			}

			v := newVisualizer(t, h, shell.Options{Desktop: true})
			check("at first", v, 1152, 810)
			v.SetWindow(900, 640)
			check("after this version saved them", newVisualizer(t, h, shell.Options{Desktop: true}), 900, 640)
		})
	}
}

func TestSpeedIsKept(t *testing.T) {
	t.Parallel()
	speeds := map[string]string{
		"settings/41563ed/speed-auto.json":  "Auto",
		"settings/41563ed/speed-fixed.json": "1/20×",
	}
	for sample, want := range speeds {
		h := hostWith(t, sample)
		v := newVisualizer(t, h, shell.Options{Desktop: true})
		expect.Equal(t, "the speed of "+sample, v.State().Speed, want)
		v.SetWindow(900, 640)
		v = newVisualizer(t, h, shell.Options{Desktop: true})
		expect.Equal(t, "the speed of "+sample+" after this version saved it", v.State().Speed, want)
	}
}

func TestClosedOfferOfTheIntroductionStaysClosed(t *testing.T) {
	t.Parallel()
	isOffered := func(h *host) bool {
		v := newVisualizer(t, h, shell.Options{}).load("")
		_, ok := v.find(func(n node) bool { return n.ID == "sentence/intro" || strings.HasPrefix(n.ID, "welcome") })
		return ok
	}
	expect.Equal(t, "a new user gets the offer", isOffered(newHost()), true)
	expect.Equal(t, "the sample gets the offer", isOffered(hostWith(t, "settings/24c3fdd/welcomed.json")), false)
}

// continueCourse opens the page with a sample's settings, and presses J to continue the course.
func continueCourse(t *testing.T, sample string, options shell.Options) *visualizer {
	t.Helper()
	v := newVisualizer(t, hostWith(t, sample), options).load("")
	v.input(ui.Devices{Keys: []ui.Key{{Name: "Escape"}}})
	v.input(ui.Devices{Keys: []ui.Key{{Name: "J"}}, Runes: []rune{'j'}})
	return v
}

func TestBuiltInCourseContinuesWithTheDueLesson(t *testing.T) {
	t.Parallel()
	lessons := map[string]string{
		settingsOf("f5bd50f"):              "lesson-3",
		settingsOf("c10ac7c"):              "lesson-12",
		settingsOf("41563ed"):              "lesson-12",
		settingsOf("88cc35b"):              "lesson-5",
		settingsOf("e9f13bd"):              "intro",
		"settings/e9f13bd/intro-done.json": "lesson-1",
		settingsOf("24c3fdd"):              "lesson-5",
		settingsOf("9166036"):              "lesson-10",
		settingsOf("997a4c5"):              "lesson-7",
		settingsOf("fb66f6d"):              "lesson-9",
	}
	for sample, lesson := range lessons {
		expect.Equal(t, sample+" continues with "+lesson, continueCourse(t, sample, shell.Options{}).showsScenario(lesson), true)
	}
}

// The introduction may be reworded, so the saved place only counts while a stop still has the saved text.
func TestIntroductionContinuesAtItsStop(t *testing.T) {
	t.Parallel()
	const savedChecksum = 156241821
	v := continueCourse(t, settingsOf("e9f13bd"), shell.Options{})
	for _, stop := range stopsOf(t, builtIn(t, "intro").Text) {
		if crc32.ChecksumIEEE([]byte(stop.Text)) == savedChecksum {
			expect.Equal(t, "the time", v.State().Time, stop.At.Duration().Seconds())
		}
	}
}

func TestTeachersCourseContinuesAtItsStop(t *testing.T) {
	t.Parallel()
	majority := course(t, "lessons/majority.txt")
	tests := []struct {
		version string
		course  string
		library []scenarios.Scenario
		seconds float64
	}{
		{"f5bd50f", "", majority, 0.95},
		{"c10ac7c", "", majority, 0.95},
		{"41563ed", "", majority, 0.95},
		{"88cc35b", "", majority, 0.95},
		{"c10ac7c", "/week-2/", majority, 1},
		{"88cc35b", "/week-2/", majority, 1},
		{"9166036", "/week-3/", ownCourse(t), 0.6},
		{"997a4c5", "/week-4/", ownCourse(t), 0.6},
		{"fb66f6d", "/week-5/", ownCourse(t), 0.6},
	}
	for _, test := range tests {
		v := continueCourse(t, settingsOf(test.version), shell.Options{Course: test.course, Library: test.library})
		expect.Equal(t, "the time in the course '"+test.course+"' of "+test.version, v.State().Time, test.seconds)
	}
}

func TestPracticeContinuesWithTheNextQuestion(t *testing.T) {
	t.Parallel()
	tests := []struct{ version, question, history string }{
		{"c10ac7c", "question 3", ""},
		{"41563ed", "question 4", "Practice history 2"},
		{"88cc35b", "question 4", "Practice history 2"},
	}
	for _, test := range tests {
		v := continueCourse(t, settingsOf(test.version), shell.Options{})
		v.press("button/library", "library/practice")
		expect.Equal(t, test.version+" continues with "+test.question, v.says(test.question), true)
		if test.history == "" {
			continue
		}

		for i := 0; i < 20 && !v.says("Practice history"); i++ {
			v.Press("practice/yes") // not every question has this answer
			v.settle()
			v.press("practice/next")
		}
		expect.Equal(t, test.version+" continues with "+test.history, v.says(test.history), true)
	}
}

// libraryTexts returns the texts of the whole library, with the progress in h.
func libraryTexts(t *testing.T, h *host) (texts []string) {
	t.Helper()
	v := newVisualizer(t, h, shell.Options{}).load("")
	v.size.Y = 8000
	v.press("button/library")
	for _, n := range v.nodes() {
		texts = append(texts, n.Label+" "+n.Value)
	}
	return texts
}

func TestLibraryShowsTheMovesOfSolvedPuzzles(t *testing.T) {
	t.Parallel()
	for version, moves := range map[string]string{"24c3fdd": "17", "9166036": "13", "997a4c5": "19", "fb66f6d": "23"} {
		number := regexp.MustCompile(`\b` + moves + `\b`)
		mentions := func(h *host) int {
			return len(number.FindAllString(strings.Join(libraryTexts(t, h), "\n"), -1))
		}
		withoutProgress := mentions(newHost())
		h := hostWith(t, settingsOf(version))
		expect.Equal(t, version+" shows "+moves+" moves", mentions(h) > withoutProgress, true)

		before := h.settings["course"]
		v := newVisualizer(t, h, shell.Options{}).load("open=lesson-1&step=2")
		v.await("new progress", func() bool { return h.settings["course"] != before })
		expect.Equal(t, version+" shows "+moves+" moves after new progress", mentions(h) > withoutProgress, true)
	}
}

func TestSolvedCaseStaysMarked(t *testing.T) {
	t.Parallel()
	row := func(h *host, id string) node {
		v := newVisualizer(t, h, shell.Options{}).load("")
		v.input(ui.Devices{Runes: []rune{'!'}})
		n, _ := v.find(func(n node) bool { return n.ID == id })
		return n
	}
	for id, isSolved := range map[string]bool{"case/1": true, "case/2": false} {
		isMarked := row(hostWith(t, "moments/solved-case.json"), id) != row(newHost(), id)
		expect.Equal(t, id+" is marked", isMarked, isSolved)
	}
}

func TestEmbedSavesOnlySolvedPuzzles(t *testing.T) {
	t.Parallel()
	showsProgress := func(v *visualizer) bool {
		h := newHost()
		h.settings["course"] = v.host.settings["course"]
		return !slices.Equal(libraryTexts(t, h), libraryTexts(t, newHost()))
	}
	expect.Equal(t, "a lesson counts", showsProgress(open(t, "embed=1&play=0&step=2&open=lesson-1")), false)

	step, solution := lastTask(t, builtIn(t, "puzzle-4").Text)
	v := open(t, link.Start{Open: "puzzle-4", Step: step, Embed: true, Paused: true}.Encode())
	expect.Equal(t, "a puzzle counts before its win", showsProgress(v), false)
	v.playMoves(solution...)
	v.await("the saved progress", func() bool { return v.host.settings["course"] != "" })
	expect.Equal(t, "a puzzle counts after its win", showsProgress(v), true)
}

// The sample has two runs. In the newer one, the user crashed S2 and S4 in free play. In the older one, they crashed S3
// in a scenario whose file is gone.
func TestKeptRunsOpenWithTheUsersActions(t *testing.T) {
	t.Parallel()
	stored := readSample(t, "kept-runs/fc8440f/raftarium/runs/b5d30b9643772ea1.json")
	launchWith := func(runs string) *visualizer {
		h := newHost()
		h.runs = runs
		return launch(t, h)
	}
	v := launchWith(stored)
	v.do("crash s1")
	v.Close()
	afterNewWork := v.host.runs

	tests := []struct {
		name    string
		runs    string
		buttons []string
		servers int
		down    []int
	}{
		{"newer", stored, []string{"continue"}, 5, []int{2, 4}},
		{"older", stored, []string{"button/library", "earlier/1"}, 3, []int{3}},
		{"new work", afterNewWork, []string{"button/library", "earlier/0"}, 5, []int{1}},
		{"newer after new work", afterNewWork, []string{"button/library", "earlier/1"}, 5, []int{2, 4}},
		{"older after new work", afterNewWork, []string{"button/library", "earlier/2"}, 3, []int{3}},
		{"damaged file", stored[:len(stored)/2], nil, 5, nil},
	}
	for _, test := range tests {
		v := launchWith(test.runs)
		v.press(test.buttons...)
		expect.Equal(t, test.name+": a dialog is open", v.hasDialog(), false)
		expect.Len(t, test.name+": the servers", v.State().Servers, test.servers)
		expect.DeepEqual(t, test.name+": the servers that are down", v.down(), test.down)
	}

	v = launchWith(stored)
	v.press("continue")
	expect.Equal(t, "the time of the newer run", v.State().Time, 0.617269338)
}
