package shell

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/turns"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
)

// The library lists the lessons, puzzles and other scenarios. If a teacher supplies their own, the shell has two:
// model.library is in use, and swapLibraries exchanges it with model.otherLibrary.

// titleOf returns a run's title: the heading if it's a shipped scenario, and otherwise name. It compares steps, because
// a user's file may share a shipped scenario's name, and a link may have no name at all.
func titleOf(name string, sc *script.Scenario) string {
	if sc == nil || len(sc.Steps) == 0 {
		return cmp.Or(name, freePlay)
	}

	// Look for a shipped scenario with identical steps and, if we have one, the same name.
	named, _ := scenarios.Find(name)
	for _, shipped := range scenarios.All() {
		if name != "" && shipped.Name != named.Name {
			continue
		}
		parsed, err := script.Parse(strings.NewReader(shipped.Text), name)
		if err == nil && script.SharedSteps(parsed.Steps, sc.Steps) == max(len(parsed.Steps), len(sc.Steps)) {
			return shipped.Heading()
		}
	}
	return cmp.Or(name, freePlay)
}

// openFromLibrary opens a library scenario at step, a 1-based stop number. With step 0, a lesson waits at its first
// stop and any other scenario plays up to it.
type openFromLibrary struct {
	*scenarios.Scenario
	step int
}

// Special values of openFromLibrary.step.
const (
	savedStep = -1          // resume from the saved progress
	lastStep  = math.MaxInt // the last stop, however many there are
)

func (i openFromLibrary) apply(m *model) {
	if i.Scenario = m.rereadCourseFile(i.Scenario); i.Scenario == nil {
		return
	}
	replacesActions := m.userChanges > 0 // read this before the new run resets it
	if !m.openInNewEntry(Open{Name: i.File(), Text: i.Text}, onscreen.FromLibrary) {
		return
	}
	m.name = i.Heading()
	m.origin = libraryOrigin(i.Scenario, false)
	m.screen.ShowTab(m.firstTab())

	// Only keep the toast if its Undo would restore a run that the user acted in.
	undoRestoresActions := replacesActions && m.screen.Toast().OffersUndo()
	if !undoRestoresActions || m.presenting || m.guide.InLesson() {
		m.screen.DismissToast()
	}
	m.startAtStep(i.step)
}

// swapLibraries switches between a teacher's library and the built-in one.
func (m *model) swapLibraries() {
	m.library, *m.otherLibrary = *m.otherLibrary, m.library
	m.progress = m.library.LoadProgress(m.host)
}

// useLibraryOfRun switches to the library containing the open run, which supplies its numbering, next lesson and
// progress. It reports whether it switched.
func (m *model) useLibraryOfRun() bool {
	swaps := m.otherLibrary != nil && m.origin.inLibrary && !m.library.Has(&m.origin.file) && m.otherLibrary.Has(&m.origin.file)
	if swaps {
		m.swapLibraries()
	}
	return swaps
}

// addressLibrary returns the library used to resolve names in links, which is the teacher's if there is one.
func (m *model) addressLibrary() *library.Library {
	if m.otherLibrary != nil && m.otherLibrary.Custom {
		return m.otherLibrary
	}
	return &m.library
}

// hasAddressName reports whether a link can refer to the run's file by name. A teacher's file shadows a built-in file
// of the same name.
func (m *model) hasAddressName() bool {
	if !m.origin.inLibrary || m.otherLibrary == nil {
		return m.origin.inLibrary
	}
	found, err := m.addressLibrary().Find(m.origin.file.Name)
	return err == nil && found.Text == m.origin.file.Text
}

// startAtStep decides how a run starts once it's open, whether it came from the command line, a file, the library or a
// link without a position. For step, see openFromLibrary.
func (m *model) startAtStep(step int) {
	if m.failed != nil {
		m.visitFailure(nil)
		return
	}
	if rec := m.player.Recording; rec != nil && rec.FirstLeader > 0 { // it begins with no server running
		m.player.JumpToTime(rec.FirstLeader, playback.Arrival{})
		return
	}
	followsStops := step != 0 || m.guide.PausesAtStops()
	if followsStops {
		m.guide.FindStops(playback.MaxEvents)
	}

	stops := m.guide.Stops()
	switch {
	case !followsStops || !m.guide.Active():
		m.player.Playing = !m.opensPaused()
	case step == savedStep:
		m.guide.JumpTo(m.progress.Lessons[m.origin.file.Name].Resume(stops))
	case step > 0 || m.guide.InLesson():
		m.guide.JumpTo(min(max(step, 1), len(stops)) - 1) // the guide counts stops from 0
	default:
		m.guide.PlayTo(0)
	}
}

// startFreePlay opens the default run, as on first launch.
func (m *model) startFreePlay() {
	o := openRequest{scenario: setup.FreePlay(m.rules), name: freePlay, toast: popup.Toast{Text: "Started a new run with five servers."}}
	m.sayError(m.inNewHistoryEntry(func() error { return m.open(o) }))
	m.player.Playing = true
}

// searchForm is the library's search field. Enter opens the first match.
var searchForm = form{
	mode: "search",
	submit: func(m *model, text string) string {
		var found []scenarios.Scenario
		if strings.TrimSpace(text) != "" { // for a non-empty query, Search returns all matches as one topic
			found = m.library.Search(text)[0].Scenarios
		}
		if len(found) == 0 {
			return "No scenario matches. Type a question, or a word such as “vote”."
		}
		openFromLibrary{Scenario: &found[0]}.apply(m)
		return ""
	},
}

// The course is the library's sequence of lessons. The functions below save the user's progress and navigate from one
// lesson or puzzle to the next. Embeds don't offer that navigation.

// saveProgress stores what the user has achieved in the open lesson, if it's from the active library. A link can open
// any stop, and can even hold somebody's solution, so the place where it opens doesn't count. Embeds mustn't move the
// user's bookmarks, so they only record solved puzzles.
func (m *model) saveProgress() {
	stop := m.guide.Current()
	if !m.guide.InLesson() || m.nameInLibrary() == "" || stop == guide.NoStop || m.player.Seeking() {
		return
	}
	m.entry.visit(stop)

	moves, solved := m.guide.Solved()
	hasActed := m.userChanges > m.changesAtOpening
	solved = solved && hasActed
	if solvedPuzzle := solved && m.puzzleNumber() > 0; m.embedded && !solvedPuzzle {
		return
	}

	stops := m.guide.Stops()
	isUnfinished := stops[stop].Task && !solved
	switch {
	case m.guide.InCase(): // saveSolvedCase ticks it
		isUnfinished = true
	case !m.entry.hasLeft && !hasActed: // the lesson has only begun
		stop = 0
	}
	m.library.SaveProgress(m.host, &m.progress, m.origin.file.Name, stops, stop, isUnfinished, moves)
}

// savedStopAhead returns the index of the bookmarked stop if it's after the playhead, and otherwise 0.
func (m *model) savedStopAhead() int {
	if !m.guide.InLesson() || m.nameInLibrary() == "" {
		return 0
	}
	saved := m.progress.Lessons[m.origin.file.Name].Resume(m.guide.Stops())
	if saved <= m.guide.Current() {
		return 0
	}
	return saved
}

// adjacentLesson returns the next (by = 1) or previous (by = -1) lesson, or nil.
func (m *model) adjacentLesson(by int) *scenarios.Scenario {
	n := m.lessonNumber()
	if n == 0 || n+by < 1 || n+by > len(m.library.Lessons) || m.embedded { // n is 1-based; 0 means not a lesson
		return nil
	}
	return &m.library.Lessons[n+by-1]
}

// onwardButton returns the button that continues to the next stop, puzzle or lesson, or else to the library. At an
// embed's last stop it returns the zero value.
func (m *model) onwardButton() widget.Item {
	next := m.guide.Following()
	puzzle := m.puzzleNumber() // 1-based, so also the next puzzle's index
	switch {
	case next != guide.NoStop:
		return widget.Item{Label: "Next", Intent: func() { m.guide.PlayTo(next) }}
	case m.embedded:
		return widget.Item{}
	case m.demonstratedRule() != nil:
		return widget.Item{Label: "More rules", Intent: showRule{m.demonstratedRule().Name}}
	case m.inListedCase():
		return m.nextCaseButton()
	case m.inIntro():
		return widget.Item{Label: "Break Raft", Intent: openFromLibrary{Scenario: &m.library.Puzzles[0]}}
	case puzzle > 0 && puzzle < len(m.library.Puzzles):
		return widget.Item{Label: "Next puzzle", Intent: openFromLibrary{Scenario: &m.library.Puzzles[puzzle]}}
	case puzzle > 0:
		return widget.Item{Label: "All the rules", Intent: showDialog{onscreen.DialogPuzzleRules}}
	case m.adjacentLesson(1) != nil:
		return widget.Item{Label: "Next lesson", Intent: openFromLibrary{Scenario: m.adjacentLesson(1)}}
	}
	return widget.Item{Label: "Library", Intent: showDialog{onscreen.DialogLibrary}}
}

// chapterLink returns a link to the book chapter for the open built-in lesson or puzzle. It returns the zero value for
// other runs and in presentations.
func (m *model) chapterLink() widget.Item {
	lesson := m.origin.file.Name
	attempt := m.guide.Turns.Attempt()
	switch {
	case !m.isBuiltIn() || m.presenting:
		return widget.Item{}
	case m.puzzleNumber() > 0 && attempt != nil && attempt.Task.IsPuzzle():
		lesson = scenarios.PuzzleFor(attempt.Task.Rules[0]).Lesson // a puzzle uses the chapter on its rule
	case !m.origin.file.Lesson():
		return widget.Item{}
	}
	return widget.Item{Label: "Read the chapter", Intent: widget.OpenManual{Page: lesson + ".html"}}
}

// continueCourse returns the intent for "Continue the course". It resumes any stops that the user left, or else opens
// the next unfinished lesson. During a lesson, it opens the library.
func continueCourse(m *model) intent {
	switch {
	case m.demonstratedRule() != nil || m.guide.InCase(): // its stops aren't part of the course
	case m.guide.Left():
		return (*model).resumeStops
	case m.guide.InLesson():
		return showDialog{onscreen.DialogLibrary}
	}
	if l := m.library.NextLesson(&m.progress); l != nil {
		return openFromLibrary{Scenario: l, step: savedStep}
	}
	return showDialog{onscreen.DialogLibrary}
}

// stopsTitle returns the title shown on a stop's card.
func (m *model) stopsTitle() string {
	if demo := m.guide.Demo(); demo != nil {
		return demo.Title
	}
	if n := m.lessonNumber(); n > 0 {
		return "Lesson " + strconv.Itoa(n) + " of " + strconv.Itoa(len(m.library.Lessons)) + ": " + m.name
	}
	return m.name
}

// The functions below supply the parts of a puzzle that come from the library: its number, and the links shown when it
// ends. For the gameplay, see layout_turns.go.

// isBuiltIn reports whether the open run comes from our own library rather than a teacher's.
func (m *model) isBuiltIn() bool {
	teachers := m.addressLibrary() // actually our own library unless Custom is set
	return m.origin.inLibrary && !(teachers.Custom && teachers.Has(&m.origin.file))
}

// nameInLibrary returns the name of the open run's file in the active library, or "". A file from elsewhere has no place
// in the course, even if it's called lesson-1.txt.
func (m *model) nameInLibrary() string {
	if !m.origin.inLibrary || !m.library.Has(&m.origin.file) {
		return ""
	}
	return m.origin.file.Name
}

// lessonNumber returns the open run's 1-based number in the course, or 0.
func (m *model) lessonNumber() int { return m.library.LessonNumber(m.nameInLibrary()) }

// puzzleNumber returns the open run's 1-based number among the built-in puzzles, or 0.
func (m *model) puzzleNumber() int { return m.library.PuzzleNumber(m.nameInLibrary()) }

// runTitle returns the title for the top bar.
func (m *model) runTitle() string {
	if r := m.demonstratedRule(); r != nil && !rule.IsOff(m.view, r.Name) {
		return "With " + r.Name
	}
	if n := m.caseNumber(); n > 0 {
		return "Case " + strconv.Itoa(n) + ": " + m.name
	}
	if n := m.puzzleNumber(); n > 0 {
		return "Puzzle " + strconv.Itoa(n) + ": " + m.name
	}
	return m.name
}

// addPuzzleLinks adds a finished puzzle's paper reference, lesson link and share link to in.
func (m *model) addPuzzleLinks(in *turns.In) {
	var sections []string
	for _, rule := range m.rules {
		inPaper, _, _ := strings.Cut(rule.Section, "dissertation") // Section cites the paper first, if at all
		inPaper = strings.TrimRight(inPaper, "; ")
		if slices.Contains(in.Task.Rules, rule.Name) && inPaper != "" {
			sections = append(sections, inPaper)
		}
	}
	if sections != nil {
		in.Source = "Raft paper " + strings.Join(sections, ", ")
	}
	if m.embedded {
		return
	}

	name := scenarios.PuzzleFor(in.Task.Rules[0]).Lesson
	if n := m.library.LessonNumber(name); n > 0 && !m.library.Custom {
		in.Lesson = widget.Item{Label: "More in lesson " + strconv.Itoa(n), Intent: openFromLibrary{Scenario: &m.library.Lessons[n-1]}}
	}
	if host, ok := m.host.(Linker); ok {
		in.Share = widget.Item{Label: "Share this puzzle", Intent: sharePuzzle{host}}
	}
}

// sharePuzzle copies a link to the open puzzle, without the user's moves.
type sharePuzzle struct{ host Linker }

func (i sharePuzzle) apply(m *model) {
	l := link.Start{Open: m.origin.file.Name}
	if !m.addressRun().IsKnownByName() {
		text, err := m.addressRun().Annotated(m.guide.WithoutAttempts(*m.player.Base), false)
		if err != nil {
			m.sayProblem("The puzzle cannot be shared: " + err.Error())
			return
		}
		l = link.Start{Name: m.name, Scenario: text}
	}
	m.perform(address.CopyURL(i.host.Address(l), "Copied the link to this puzzle, without your moves."))
}

// New users see a welcome strip that offers the introduction, the course's first scenario. Their first action hides it
// for this visit. Closing it, finishing the introduction or starting a numbered lesson hides it for good.

// inIntro reports whether the open run is the built-in introduction.
func (m *model) inIntro() bool {
	return m.nameInLibrary() != "" && m.library.IsIntro(&m.origin.file)
}

// introIsDue reports whether the user has neither finished the introduction nor gone on to the lessons.
func (m *model) introIsDue() bool {
	due := m.library.NextLesson(&m.progress)
	return due != nil && m.library.IsIntro(due)
}

// dismissWelcome hides the welcome strip for good.
func (m *model) dismissWelcome() {
	m.welcomeEnded = true
	m.host.Store(welcomeKey, "yes")
}

// openNextLesson opens the next unfinished lesson where the user left off.
func (m *model) openNextLesson() {
	if due := m.library.NextLesson(&m.progress); due != nil {
		openFromLibrary{Scenario: due, step: savedStep}.apply(m)
	}
}

// leaveForFreePlay leaves the lesson for a new free-play run, dismissing the toast so that the first caption shows
// immediately.
func (m *model) leaveForFreePlay() {
	m.startFreePlay()
	m.screen.DismissToast()
}

// welcomeKey is the storage key that records that the welcome strip was dismissed.
const welcomeKey = "welcomed"
