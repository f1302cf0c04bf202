package shell

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/turns"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/widget"
	"raftarium/web/link"
)

// The library lists the lessons, the puzzles and the other scenarios. A teacher can supply a library of their own.
// The shell then has two: model.library is the one in use, model.otherLibrary is the other, and swapLibraries
// exchanges them.

// titleOf returns the title of a run: the heading of a shipped scenario, or else its name. A user's
// own file may have the name of a shipped one, but has other steps. A link may have no name.
func titleOf(name string, sc *script.Scenario) string {
	if sc == nil || len(sc.Steps) == 0 {
		return cmp.Or(name, freePlay)
	}

	// With a name, only the shipped scenario of that name can match; without one, any can. A match has exactly the
	// same steps.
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

// openFromLibrary opens a scenario of the library at a step. A step is the number of a stop, counted from 1. At step 0,
// a lesson waits at its first stop, and another scenario plays to it.
type openFromLibrary struct {
	*scenarios.Scenario
	step int
}

// Special values of openFromLibrary.step.
const (
	savedStep = -1          // the step of the saved progress
	lastStep  = math.MaxInt // the last stop, however many there are
)

func (i openFromLibrary) apply(m *model) {
	replacesActions := m.userChanges > 0 // of the old run, so it must be read before the new one opens
	if !m.openInNewEntry(Open{Name: i.File(), Text: i.Text}, onscreen.FromLibrary) {
		return
	}
	m.name = i.Heading()
	m.origin = libraryOrigin(i.Scenario, false)
	m.screen.ShowTab(m.firstTab())

	// The toast stays only if its Undo brings back a run in which the user has acted.
	undoRestoresActions := replacesActions && m.screen.Toast().OffersUndo()
	if !undoRestoresActions || m.presenting || m.guide.InLesson() {
		m.screen.DismissToast()
	}
	m.enterAt(i.step)
}

// swapLibraries changes between a teacher's library and the built-in one.
func (m *model) swapLibraries() {
	m.library, *m.otherLibrary = *m.otherLibrary, m.library
	m.course = m.library.LoadProgress(m.host)
}

// useLibraryOfRun returns to the library that has the open run, because its numbers, its next lesson and its
// progress come from there. It reports whether that is another library.
func (m *model) useLibraryOfRun() bool {
	swaps := m.otherLibrary != nil && m.origin.inLibrary && !m.library.Has(&m.origin.file) && m.otherLibrary.Has(&m.origin.file)
	if swaps {
		m.swapLibraries()
	}
	return swaps
}

// addressLibrary returns the library in which addresses find their names: the teacher's, if there is one.
func (m *model) addressLibrary() *library.Library {
	if m.otherLibrary != nil && m.otherLibrary.Custom {
		return m.otherLibrary
	}
	return &m.library
}

// hasAddressName reports whether the name of the run's file leads to that file. A teacher's file hides a
// built-in one of the same name.
func (m *model) hasAddressName() bool {
	if !m.origin.inLibrary || m.otherLibrary == nil {
		return m.origin.inLibrary
	}
	found, err := m.addressLibrary().Find(m.origin.file.Name)
	return err == nil && found.Text == m.origin.file.Text
}

// enterAt starts the open scenario at a step: see openFromLibrary.
func (m *model) enterAt(step int) {
	m.guide.FindStops(playback.MaxEvents)
	stops := m.guide.Stops()
	switch {
	case !m.guide.Active(): // the scenario has no stops to follow
		m.player.Playing = true
	case step == savedStep:
		m.guide.JumpTo(m.course.Lessons[m.origin.file.Name].Resume(stops))
	case step > 0 || m.guide.InLesson():
		m.guide.JumpTo(min(max(step, 1), len(stops)) - 1) // the guide counts stops from 0
	default:
		m.guide.PlayTo(0)
	}
}

// startFreePlay opens the run of a first start.
func (m *model) startFreePlay() {
	o := opening{scenario: setup.FreePlay(m.rules), name: freePlay, toast: popup.Toast{Text: "A new run with five servers."}}
	m.sayError(m.inNewHistoryEntry(func() error { return m.open(o) }))
	m.player.Playing = true
}

// searchForm is the search field of the library. Enter opens the first match.
var searchForm = form{
	mode: "search",
	submit: func(m *model, text string) string {
		var found []scenarios.Scenario
		if strings.TrimSpace(text) != "" { // only then does Search return one topic with all matches
			found = m.library.Search(text)[0].Scenarios
		}
		if len(found) == 0 {
			return "No scenario fits. Type a question, or a word such as vote."
		}
		openFromLibrary{Scenario: &found[0]}.apply(m)
		return ""
	},
}

// SetTour opens or closes the library, which leads a visitor to the first lesson.
type SetTour struct{ On bool }

func (i SetTour) apply(m *model) {
	switch {
	case i.On && len(m.library.Lessons) > 0:
		showDialog{onscreen.DialogLibrary}.apply(m)
	case !i.On && m.screen.Dialog() == onscreen.DialogLibrary:
		showDialog{onscreen.NoDialog}.apply(m)
	}
}

// The course is the sequence of lessons in the library. A lesson is a scenario with stops: instants at which the run
// pauses to show a note, a question or a task. This section saves the user's progress, and finds the way from one
// lesson or puzzle to the next. An embed, which is the visualizer inside another page, offers no such way.

// saveProgress stores the current stop of a lesson from the library in use. An embed must not move the user's
// bookmarks, so it stores only that they have solved a puzzle.
func (m *model) saveProgress() {
	if !m.guide.InLesson() || !m.origin.inLibrary || !m.library.Has(&m.origin.file) {
		return
	}
	moves, solved := m.guide.Solved()
	solvedPuzzle := solved && m.puzzleNumber() > 0
	if m.embedded && !solvedPuzzle {
		return
	}
	if stop := m.guide.Current(); stop != guide.NoStop {
		stops := m.guide.Stops()
		taskIsOpen := stops[stop].Task && !solved
		m.library.SaveProgress(m.host, &m.course, m.origin.file.Name, stops, stop, taskIsOpen, moves)
	}
}

// adjacentLesson returns the lesson after the open one (by 1) or before it (by -1), or nil.
func (m *model) adjacentLesson(by int) *scenarios.Scenario {
	n := m.library.LessonNumber(m.origin.file.Name)
	if n == 0 || n+by < 1 || n+by > len(m.library.Lessons) || m.embedded { // n counts from 1; 0 is no lesson
		return nil
	}
	return &m.library.Lessons[n+by-1]
}

// onwardButton returns the button that leads on from the current stop: to the next stop, puzzle or lesson, or else to
// the library. After the last stop of an embed, it returns the zero value.
func (m *model) onwardButton() widget.Item {
	next := m.guide.Following()
	puzzle := m.puzzleNumber() // from 1, so it is also the index of the next puzzle
	switch {
	case next != guide.NoStop:
		return widget.Item{Label: "Next", Intent: func() { m.guide.PlayTo(next) }}
	case m.embedded:
		return widget.Item{}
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

// chapter returns the link to the chapter of the book that goes with the open lesson or puzzle. It has no
// intent for another run, and none in a presentation.
func (m *model) chapter() widget.Item {
	lesson := m.origin.file.Name
	attempt := m.guide.Turns.Attempt()
	switch {
	case !m.isBuiltIn() || m.presenting:
		return widget.Item{}
	case m.puzzleNumber() > 0 && attempt != nil && attempt.Task.IsPuzzle():
		lesson, _ = scenarios.LessonFor(attempt.Task.Rules[0]) // a puzzle uses the chapter on its rule
	case !m.origin.file.Lesson():
		return widget.Item{}
	}
	return widget.Item{Label: "Read the chapter", Intent: widget.OpenManual{Page: lesson + ".html"}}
}

// continueCourse returns the intent of the command "Continue the course". It returns to the stops that the user
// has left, or else opens the next unfinished lesson. Within a lesson, it opens the library.
func continueCourse(m *model) intent {
	switch {
	case m.guide.Left() && m.ruleLesson == nil: // the card of a rule would cover the stops
		return (*model).resumeStops
	case m.guide.InLesson():
		return showDialog{onscreen.DialogLibrary}
	}
	if l := m.library.NextLesson(&m.course); l != nil {
		return openFromLibrary{Scenario: l, step: savedStep}
	}
	return showDialog{onscreen.DialogLibrary}
}

// stopsTitle returns the title of the card of the stops.
func (m *model) stopsTitle() string {
	if demo := m.guide.Demo(); demo != nil {
		return demo.Title
	}
	if n := m.library.LessonNumber(m.origin.file.Name); n > 0 {
		return "Lesson " + strconv.Itoa(n) + " of " + strconv.Itoa(len(m.library.Lessons)) + ": " + m.name
	}
	return m.name
}

// In a puzzle, one rule of Raft is off, and the user looks for the moves that break the cluster. layout_turns.go
// shows the play itself. This section adds the parts that come from the library: the puzzle's number, and the links
// after its end.

// isBuiltIn reports whether the open run is a file of our own library, and not of a teacher's.
func (m *model) isBuiltIn() bool {
	teachers := m.addressLibrary() // the teacher's library if Custom is set, and else our own
	return m.origin.inLibrary && !(teachers.Custom && teachers.Has(&m.origin.file))
}

// puzzleNumber returns the number of the open run among the built-in puzzles, or 0.
func (m *model) puzzleNumber() int {
	if !m.origin.inLibrary {
		return 0
	}
	return m.library.PuzzleNumber(m.origin.file.Name)
}

// runTitle returns the name of the run for the top bar.
func (m *model) runTitle() string {
	if n := m.puzzleNumber(); n > 0 {
		return "Puzzle " + strconv.Itoa(n) + ": " + m.name
	}
	return m.name
}

// addPuzzleLinks adds the source, the lesson and the address of a finished puzzle.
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

	name, _ := scenarios.LessonFor(in.Task.Rules[0])
	if n := m.library.LessonNumber(name); n > 0 && !m.library.Custom {
		in.Lesson = widget.Item{Label: "More in lesson " + strconv.Itoa(n), Intent: openFromLibrary{Scenario: &m.library.Lessons[n-1]}}
	}
	if host, ok := m.host.(Linker); ok {
		in.Share = widget.Item{Label: "Share this puzzle", Intent: sharePuzzle{host}}
	}
}

// sharePuzzle copies the address of the open puzzle, without the attempt.
type sharePuzzle struct{ host Linker }

func (i sharePuzzle) apply(m *model) {
	l := link.Start{Open: m.origin.file.Name}
	if !m.hasAddressName() {
		text, err := m.addressRun().Annotated(m.guide.WithoutAttempts(*m.player.Base), false)
		if err != nil {
			m.sayProblem("The puzzle cannot be written: " + err.Error())
			return
		}
		l = link.Start{Name: m.name, Scenario: text}
	}
	m.perform(address.CopyAddress(i.host.Address(l), "Copied the link to this puzzle, without your moves."))
}

// A new visitor sees a strip that offers the introduction, which is the first scenario of the course. The offer ends
// for this visit at the first action, and for good when the visitor closes it or has progress in a lesson.

// inIntro reports whether the open run is the introduction of the built-in library.
func (m *model) inIntro() bool {
	return m.origin.inLibrary && m.library.IsIntro(&m.origin.file)
}

// introIsDue reports whether the visitor has yet to begin the course.
func (m *model) introIsDue() bool {
	due := m.library.NextLesson(&m.course)
	return due != nil && m.library.IsIntro(due) && len(m.course.Lessons) == 0 // course.Lessons has the saved progress
}

// closeOffer ends the offer of the introduction, also for later visits.
func (m *model) closeOffer() {
	m.introOfferEnded = true
	m.host.Store(offerKey, "yes")
}

// openNextLesson opens the next unfinished lesson of the course, at the stop where the user left it.
func (m *model) openNextLesson() {
	if due := m.library.NextLesson(&m.course); due != nil {
		openFromLibrary{Scenario: due, step: savedStep}.apply(m)
	}
}

// leaveForFreePlay ends a lesson with a new run of free play. Its first caption shows at once.
func (m *model) leaveForFreePlay() {
	m.startFreePlay()
	m.screen.DismissToast()
}

// offerKey is the key under which the host stores that the visitor has closed the offer.
const offerKey = "welcomed"
