package shell

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/player/settings"
	"raftarium/viz/ui"
)

// desktopHost is a desktop in memory. Several windows can share one.
type desktopHost struct {
	memory
	files     map[string]string // keyed by path
	lastRun   string
	hasManual bool
	requested []string // pages of the manual
}

func (h *desktopHost) Scenarios() (string, []string, error) { return "/home/me", nil, nil }
func (h *desktopHost) LoadRun() string                      { return h.lastRun }
func (h *desktopHost) StoreRun(text string)                 { h.lastRun = text }
func (h *desktopHost) ServesManual() bool                   { return h.hasManual }
func (h *desktopHost) OpenManual(page string)               { h.requested = append(h.requested, page) }

func (h *desktopHost) ReadScenario(name string) File {
	text, exists := h.files[name]
	if !exists {
		return File{Name: path.Base(name), Err: fs.ErrNotExist}
	}
	return File{Name: path.Base(name), Path: name, Text: text}
}

// launch opens a paused window.
func (h *desktopHost) launch(t *testing.T, o Options) *rig {
	t.Helper()
	o.Code = code
	o.Host = h
	o.Desktop = true
	s, err := New(o)
	if err != nil {
		t.Fatalf("creating the shell: %v", err)
	}
	r := &rig{Shell: s, model: &s.model, t: t, host: &h.memory, size: laptop}
	r.player.Playing = false
	r.tick(1)
	return r
}

// launchWithFile opens a window, and drops the file at path on it.
func (h *desktopHost) launchWithFile(t *testing.T, path, text string) *rig {
	t.Helper()
	h.files = map[string]string{path: text}
	r := h.launch(t, Options{})
	r.do(Tick{Files: []File{h.ReadScenario(path)}})
	return r
}

var plainLaunch = Options{PlainLaunch: true}

func (r *rig) ctrl(letter string) {
	r.do(Tick{Devices: ui.Devices{Keys: []ui.Key{{Name: letter, Ctrl: true}}}})
}

func (r *rig) offersToContinue() bool { return r.Tree().Find("continue") != nil }

func TestASharedLinkCanBePasted(t *testing.T) {
	author := open(t, laptop).lead()
	author.mustDo("crash s2")
	author.click("button/link")
	expect.Contains(t, "the toast after Share", author.screen.Toast().Text, "paste it into their own")

	reader := open(t, laptop).lead()
	reader.mustDo("crash s4")
	reader.Apply(Paste{author.host.copied})
	reader.settle()
	expect.Equal(t, "the digest after pasting", reader.view.Digest, author.view.Digest)
	reader.click(undoID)
	reader.wantActions("crash s4")
}

const votesLesson = "# Votes\n# topic: Course\nservers 3\nat 10ms note One.\nat 20ms note Two.\nat 30ms note Three.\n"

// launchWithCourse opens a window with a course whose only file is /course/votes.txt.
func (h *desktopHost) launchWithCourse(t *testing.T) *rig {
	t.Helper()
	h.files = map[string]string{"/course/votes.txt": votesLesson}
	course := []scenarios.Scenario{scenarios.New("votes", votesLesson)}
	return h.launch(t, Options{Library: course, Course: "week", CoursePaths: map[string]string{"votes": "/course/votes.txt"}})
}

func TestALinkIntoACourseOpensWithoutTheCourse(t *testing.T) {
	for step, note := range []string{"One.", "Two.", "Three."} {
		h := new(desktopHost)
		teacher := h.launchWithCourse(t)
		teacher.Apply(Paste{"#votes&step=" + strconv.Itoa(step+1)})
		teacher.settle()
		teacher.click("button/link")

		student := new(desktopHost).launch(t, Options{})
		student.Apply(Paste{h.copied})
		student.settle()
		expect.Equal(t, "the student's note", student.guide.Caption().Text, note)
		expect.Equal(t, "the student's number of stops at "+note, len(student.guide.Stops()), 3)
		expect.Equal(t, "the student's title at "+note, student.name, "Votes")
	}
}

func TestACoursesLessonIsNotTakenForTheBuiltInOneOfItsName(t *testing.T) {
	const path = "/course/lesson-2.txt"
	course := Options{
		Library:     []scenarios.Scenario{scenarios.New("lesson-2", votesLesson)},
		Course:      "week",
		CoursePaths: map[string]string{"lesson-2": path},
	}
	h := &desktopHost{files: map[string]string{path: votesLesson}}
	teacher := h.launch(t, course)
	teacher.Apply(Paste{"#lesson-2&step=3"})
	teacher.settle()
	teacher.click("button/link")
	untouched := h.copied
	teacher.mustDo("crash s2")
	teacher.click("button/link")
	teacher.Close()

	for route, open := range map[string]func(r *rig){
		"a link":                 func(r *rig) { r.Apply(Paste{untouched}) },
		"a link after an action": func(r *rig) { r.Apply(Paste{h.copied}) },
		"the last run":           func(r *rig) { r.click("continue") },
	} {
		r := (&desktopHost{lastRun: h.lastRun}).launch(t, plainLaunch)
		open(r)
		r.settle()
		r.Close()
		expect.Equal(t, "the title after opening "+route, r.name, "Votes")
		expect.Equal(t, "the number of built-in lessons begun by "+route, len(r.progress.Lessons), 0)
	}

	again := h.launch(t, course)
	again.Apply(shelved(again.shelf[0]))
	again.settle()
	expect.Equal(t, "the last run's number in its own course", again.lessonNumber(), 1)
}

func TestACoursesLessonThatIsTooLongForALinkIsOfferedAsAFile(t *testing.T) {
	h := new(desktopHost)
	r := h.launchWithCourse(t)
	for i := range 300 {
		h.files["/course/votes.txt"] += fmt.Sprintf("at %dms note %x\n", 40+i, nextSeed(uint64(i)))
	}
	r.Apply(openFromLibrary{Scenario: &r.library.Lessons[0], step: 2})
	r.settle()
	r.click("button/link")
	expect.Contains(t, "the dialog", r.message.Text, "Send the run as a file", fmt.Sprintf("#%d.", r.view.Events))
}

func TestALocalPagesLinkIntoACourseSaysThatItNeedsTheCourse(t *testing.T) {
	r := open(t, wide).quizAt(0)
	r.click("button/link")
	expect.Contains(t, "the toast", r.screen.Toast().Text, "others need that course")
}

func TestOpeningACoursesLessonReadsItsFileAgain(t *testing.T) {
	h := new(desktopHost)
	r := h.launchWithCourse(t)
	openAfterEdit := func(text string) {
		h.files["/course/votes.txt"] = text
		r.Apply(openFromLibrary{Scenario: &r.library.Lessons[0]})
		r.settle()
	}
	for _, note := range []string{"First edit.", "Second edit."} {
		openAfterEdit(strings.Replace(votesLesson, "One.", note, 1))
		expect.Equal(t, "the note", r.guide.Caption().Text, note)
		expect.Equal(t, "the lesson's number after the "+note, r.lessonNumber(), 1)
	}

	before := r.travel
	openAfterEdit(votesLesson + "at 1s crsh s1\n")
	expect.Contains(t, "the error", r.node("dialog/text").Label, "votes.txt:7:", "crash")
	expect.Equal(t, "the run is the same after a mistake", r.travel == before, true)
}

func TestALinkInsideAMessageGetsAdviceAboutLinks(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Paste{"look at this: http://127.0.0.1:8777/#lesson-1 cool, no?"})
	expect.Contains(t, "the toast", r.screen.Toast().Text, "copy only the link")

	for _, fragment := range []string{"lesson-2", "open=lesson-2&step=3", "at=1s&s=servers%203"} {
		r.Apply(Paste{"http://127.0.0.1:8777/#" + fragment + " thanks, Ann"})
		expect.Contains(t, "the dialog for words after #"+fragment, r.message.Text, "copy only the link")
	}
}

func TestAnIframeFromThisComputerSaysThatOthersCannotPlayIt(t *testing.T) {
	r := open(t, laptop)
	r.Apply((*model).copyEmbedCode)
	expect.Contains(t, "the iframe", r.host.copied, "127.0.0.1")
	expect.Contains(t, "the toast", r.screen.Toast().Text, "others can't play it")
}

func TestOnlyTheWindowsKeyListMentionsCtrlO(t *testing.T) {
	window, page := new(desktopHost).launch(t, Options{}), open(t, laptop)
	page.desktop = false
	for r, want := range map[*rig]bool{window: true, page: false} {
		r.Apply(showDialog{onscreen.DialogKeys})
		r.tick(1)
		expect.Equal(t, "the list mentions Ctrl+O", strings.Contains(r.node("keys/footnote").Label, "Ctrl+O"), want)
	}
}

func TestALinkWithAMistakeKeepsTheRun(t *testing.T) {
	for _, fragment := range []string{"", "#top", "#at=soon", "#digest=0123abcd", "#s=servers%200", "#no-such-lesson"} {
		r := open(t, laptop)
		before := r.travel
		r.Apply(Paste{"http://127.0.0.1:8777/" + fragment})
		expect.Contains(t, "the dialog's title for "+fragment, r.message.Title, "was not opened")
		expect.Equal(t, "the run is the same after "+fragment, r.travel == before, true)
	}
}

func TestAFileAfterAHistoryOpensInItsOwnView(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Paste{"c1 0 4 put x 1\n"})
	r.Apply(Paste{"servers 3\n"})
	expect.Equal(t, "the view", r.screen.Tab(), onscreen.TabCluster)
	expect.Equal(t, "the toast", r.screen.Toast().Text, "Opened the pasted scenario.")
}

func TestTheWindowShowsProgressUntilTheBookOpens(t *testing.T) {
	h := &desktopHost{hasManual: true}
	r := h.launch(t, Options{})
	r.click("button/library")
	r.pressNodes("library/manual", "library/manual")
	r.tick(2 * TicksPerSecond)
	expect.DeepEqual(t, "the pages requested by two clicks", h.requested, []string{"index.html"})
	expect.Contains(t, "the progress after two seconds", r.node("dialog/text").Label, "2 s")

	r.Apply(BrowseEnded{Address: "http://127.0.0.1:1/manual/index.html", IsManual: true, Opened: true})
	expect.Equal(t, "the dialog once the browser has opened", nameOf(r.screen.Dialog()), nameOf(onscreen.DialogLibrary))
}

func TestTheAddressCanBeCopiedWithoutABrowser(t *testing.T) {
	const address = "http://127.0.0.1:1/manual/book.html"
	h := &desktopHost{hasManual: true}
	r := h.launch(t, Options{})
	r.chooseInMenu("Read the book")
	r.Apply(BrowseEnded{Address: address, IsManual: true})
	r.tick(1)
	r.click("dialog/ok")
	expect.Equal(t, "the clipboard", h.copied, address)

	r.chooseInMenu("Manual")
	r.Apply(BrowseEnded{IsManual: true, Err: errors.New("no free port")})
	r.ctrl("C")
	expect.Equal(t, "the clipboard after Ctrl+C on an error", h.copied, "no free port")
}

func TestAProgramWithoutAManualSaysWhereItIs(t *testing.T) {
	h := new(desktopHost)
	r := h.launch(t, Options{})
	r.click("button/library")
	r.click("library/manual")
	r.click("dialog/ok")
	expect.Contains(t, "the clipboard", h.copied, "raftarium web", "/manual/index.html")
}

func TestTheNextPlainLaunchContinuesTheLastRun(t *testing.T) {
	h := new(desktopHost)
	first := h.launch(t, plainLaunch).lead()
	expect.Equal(t, "the first launch offers a run", first.offersToContinue(), false)
	first.mustDo("crash s2")
	first.mustDo("crash s3")
	first.Close()

	idle := h.launch(t, plainLaunch).lead()
	idle.Close()
	expect.Equal(t, "a launch with a scenario offers the run", h.launch(t, Options{Scenario: fourServers()}).offersToContinue(), false)

	next := h.launch(t, plainLaunch)
	checkLayout(t, next)
	next.click("continue")
	next.settle()
	expect.Equal(t, "the continued run's digest", next.view.Digest, first.view.Digest)
	expect.Equal(t, "the continued run offers itself", next.offersToContinue(), false)
	next.ctrl("Z")
	next.wantActions("crash s2")
}

// shelvedActions reopens each run that the library lists, and returns its actions.
func (h *desktopHost) shelvedActions(t *testing.T) (runs []string) {
	t.Helper()
	for _, run := range h.launch(t, plainLaunch).shelf {
		r := new(desktopHost).launch(t, Options{})
		r.Apply(shelved(run))
		r.settle()
		runs = append(runs, strings.Join(r.lines(), ", "))
	}
	return runs
}

func TestActingInANewWindowKeepsTheEarlierRuns(t *testing.T) {
	h := new(desktopHost)
	act := func(r *rig, line string) {
		r.mustDo(line)
		r.tick(TicksPerSecond)
	}
	a, b := h.launch(t, plainLaunch), h.launch(t, plainLaunch)
	act(a, "crash s1")
	act(b, "crash s2")
	act(a, "crash s3")
	b.Close()
	a.Close()
	expect.DeepEqual(t, "the runs after two windows", h.shelvedActions(t), []string{"crash s1, crash s3", "crash s2"})

	continued := h.launch(t, plainLaunch)
	continued.click("continue")
	continued.settle()
	act(continued, "crash s4")
	continued.Close()
	expect.DeepEqual(t, "the runs after continuing one", h.shelvedActions(t), []string{"crash s1, crash s3, crash s4", "crash s2"})

	for _, line := range []string{"pause s1", "pause s2", "pause s3", "pause s4"} {
		act(h.launch(t, plainLaunch), line)
	}
	want := []string{"pause s4", "pause s3", "pause s2", "pause s1", "crash s1, crash s3, crash s4"}
	expect.DeepEqual(t, "the runs after four more windows", h.shelvedActions(t), want)
}

func TestTheContinueLinkNamesItsRun(t *testing.T) {
	h := new(desktopHost)
	first := h.launchWithFile(t, "/home/me/"+strings.Repeat("W", 28)+".txt", "servers 3\n")
	first.mustDo("crash s2")
	first.Close()

	next := h.launch(t, plainLaunch)
	expect.Contains(t, "the link", next.node("continue").Label, "Continue your last run: WWW")
	for width := float32(320); width < laptop.X; width += 40 {
		next.size = draw.Point{X: width, Y: laptop.Y}
		next.tick(2)
		checkLayout(t, next)
	}
}

func TestTheSampleOfSeveralRunsOpens(t *testing.T) {
	sample, err := os.ReadFile("testdata/last-runs.json")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	h := &desktopHost{lastRun: string(sample)}
	expect.DeepEqual(t, "the sample's runs", h.shelvedActions(t), []string{"crash s1, crash s3", "crash s2"})
}

func TestWorkIsKeptEvenIfTheWindowNeverCloses(t *testing.T) {
	for what, after := range map[string]func(r *rig){
		"a second has passed":      func(r *rig) { r.tick(TicksPerSecond) },
		"a lesson has replaced it": func(r *rig) { r.Apply(Paste{"#lesson-1"}) },
	} {
		h := new(desktopHost)
		r := h.launch(t, plainLaunch)
		r.mustDo("crash s2")
		after(r)
		expect.Equal(t, "the run is offered once "+what, h.launch(t, plainLaunch).offersToContinue(), true)
	}
}

func TestTheSampleOfALastRunOpens(t *testing.T) {
	sample, err := os.ReadFile("testdata/last-run.json")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	h := &desktopHost{lastRun: string(sample)}
	r := h.launch(t, plainLaunch)
	r.click("continue")
	r.settle()
	r.wantActions("crash s2")
	r.ctrl("S")
	expect.Equal(t, "the saved file's name", h.name, "my-saved.txt")

	for cut := 0; cut < len(sample)-2; cut += 40 {
		h.lastRun = string(sample[:cut])
		expect.Equal(t, "a damaged run is offered", h.launch(t, plainLaunch).offersToContinue(), false)
	}
}

func TestOpeningALessonKeepsItsBookmark(t *testing.T) {
	h := new(desktopHost)
	visit := func(address string) *rig {
		r := h.launch(t, Options{})
		r.OpenAddress(address, true)
		r.settle()
		r.tick(TicksPerSecond)
		r.Close()
		return r
	}
	visit("open=lesson-1").moveToStep(4)
	visit("open=lesson-1")

	r := visit("open=lesson-1")
	expect.Equal(t, "the stop at which the lesson opens", r.guide.Current(), 0)
	r.click("continue")
	r.settle()
	expect.Equal(t, "the stop after continuing", r.guide.Current(), 3)

	r.tick(TicksPerSecond)
	r.guide.JumpTo(0)
	r.settle()
	r.Close()
	expect.Equal(t, "the bookmark after going back", r.progress.Lessons["lesson-1"].Step, 4)
}

func TestTwoWindowsKeepEachOthersSettings(t *testing.T) {
	changes := map[string]func(r *rig){
		"theme":       func(r *rig) { r.pressNodes("button/theme") },
		"motion":      func(r *rig) { r.pressNodes("button/motion") },
		"large type":  func(r *rig) { r.Apply(setLarge{true}) },
		"speed":       func(r *rig) { r.Apply(setSpeed{playback.Fastest}) },
		"size":        func(r *rig) { r.SetWindow(800, 600) },
		"a fold":      func(r *rig) { r.toggleSection("network") },
		"other folds": func(r *rig) { r.toggleSection("clients") },
	}
	h, alone := new(desktopHost), new(desktopHost)
	windows := map[string]*rig{}
	for name := range changes {
		windows[name] = h.launch(t, Options{})
	}
	single := alone.launch(t, Options{})
	for name, change := range changes {
		change(windows[name])
		change(single)
		expect.Equal(t, "the stored settings after another window changes "+name, settings.Load(h), single.Settings())
	}
}

func TestARunIsSavedUnderItsFilesName(t *testing.T) {
	for file, want := range map[string]string{
		"my.txt":         "my-saved.txt",
		"week-2.raft":    "week-2-saved.txt",
		"my-saved.txt":   "my-saved.txt",
		"my-saved-2.txt": "my-saved.txt",
	} {
		h := new(desktopHost)
		r := h.launchWithFile(t, "/home/me/"+file, "servers 3\n")
		r.Apply(newSeed{5})
		r.ctrl("S")
		expect.Equal(t, "the name for a run from "+file, h.name, want)
	}
}

func TestStartAgainReadsTheFileAgain(t *testing.T) {
	const file = "/home/me/my.txt"
	lesson := func(note string) string { return "# Votes\n# topic: Course\nservers 3\nat 10ms note " + note + "\n" }
	for route, open := range map[string]func(h *desktopHost) *rig{
		"a drop": func(h *desktopHost) *rig { return h.launchWithFile(t, file, lesson("First.")) },
		"the command line": func(h *desktopHost) *rig {
			sc, err := script.Parse(strings.NewReader(lesson("First.")), "my.txt")
			if err != nil {
				t.Fatalf("parsing the lesson: %v", err)
			}
			r := h.launch(t, Options{Scenario: sc, Name: "my.txt", Text: sc.Source.Text})
			r.SetFile(file, sc.Source.Text)
			return r
		},
		"a course": func(h *desktopHost) *rig {
			course := []scenarios.Scenario{scenarios.New("my", lesson("First."))}
			r := h.launch(t, Options{Library: course, Course: "week", CoursePaths: map[string]string{"my": file}})
			r.Apply(Paste{"#my"})
			return r
		},
	} {
		t.Run(route, func(t *testing.T) {
			h := new(desktopHost)
			r := open(h)
			startAgain := func(text string) {
				h.files = map[string]string{file: text}
				r.screen.Uncover()
				r.key("Shift+Home")
				r.settle()
			}

			startAgain(strings.ReplaceAll(lesson("First."), "\n", "\r\n"))
			expect.Contains(t, "the toast if only the line ends differ", r.screen.Toast().Text, "The same run")

			startAgain(lesson("Second."))
			expect.Equal(t, "the note after an edit", r.guide.Caption().Text, "Second.")
			expect.Equal(t, "the lesson is part of a course", r.lessonNumber() == 1, route == "a course")

			before := r.travel
			startAgain(lesson("Third.") + "at 1s crsh s1\n")
			expect.Contains(t, "the error", r.node("dialog/text").Label, "my.txt:5:", "crash")
			expect.Equal(t, "the run is the same after a mistake", r.travel == before, true)

			startAgain(lesson("Fourth."))
			expect.Equal(t, "the note after the correction", r.guide.Caption().Text, "Fourth.")

			h.files = nil
			r.key("Shift+Home")
			expect.Contains(t, "the toast once the file is gone", r.screen.Toast().Text, "The same run")
		})
	}
}

func TestAScreenshotShowsTheCaption(t *testing.T) {
	r := open(t, laptop)
	r.Say("Saved as raftarium.png", false)
	r.key("F12")
	expect.Equal(t, "the toast in the picture", r.head.in.Toast.Text, "")
}

func TestTheWindowsTitleNamesTheRun(t *testing.T) {
	r := open(t, laptop)
	expect.Equal(t, "the title in free play", r.WindowTitle(), "raftarium")
	r.Apply(Open{Name: "my.txt", Text: "servers 3\n"})
	expect.Equal(t, "the title with a file", r.WindowTitle(), "my.txt · raftarium")
}

// afterPrefix returns the point in the open field that follows the given start of its text.
func (r *rig) afterPrefix(prefix string) draw.Point {
	return draw.Point{X: r.ctx.FocusedField.X(prefix) + 1, Y: r.node(fieldID).Rect.Center().Y}
}

func TestTheMouseEditsTheActionBox(t *testing.T) {
	r := open(t, laptop)
	r.key("/")
	r.typeText("crash s1 s3")
	r.clickAt(r.afterPrefix("crash s1"))
	r.typeText(" s2")
	expect.Equal(t, "the text after a click and typing", r.field.Text, "crash s1 s2 s3")

	r.drag(false, r.afterPrefix("crash s1 s2"), r.afterPrefix("crash s"), r.afterPrefix("crash"))
	r.ctrl("X")
	expect.Equal(t, "the clipboard after Ctrl+X", r.host.copied, " s1 s2")
	expect.Equal(t, "the text after Ctrl+X", r.field.Text, "crash s3")

	r.drag(true, r.afterPrefix("cr"))
	expect.Equal(t, "the selection after a click with Shift", r.field.SelectedText(), "ash")

	r.tick(TicksPerSecond)
	r.clickAt(r.afterPrefix("cra"))
	r.clickAgain(r.afterPrefix("cra"))
	r.ctrl("C")
	expect.Equal(t, "the clipboard after a double click and Ctrl+C", r.host.copied, "crash")

	r.host.fails = errors.New("no clipboard")
	r.ctrl("X")
	expect.Equal(t, "the text after a failed cut", r.field.Text, "crash s3")
	expect.Contains(t, "the field's error", r.field.Error, "no clipboard")
}

func TestALongTextStandsStillUnderAClick(t *testing.T) {
	r := open(t, laptop)
	r.key("/")
	text := strings.Repeat("é1234 ", 30)
	r.Apply(Paste{text})
	r.tick(1)
	prefix := strings.Repeat("é1234 ", 27)
	before := r.afterPrefix(prefix)
	r.clickAt(before)
	expect.Equal(t, "the caret", r.field.Caret(), len(prefix))
	expect.Equal(t, "the clicked character's position", r.afterPrefix(prefix), before)
}
