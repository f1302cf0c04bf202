package shell

import (
	"strconv"
	"strings"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/rulelesson"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file fills the headline, which is the area above the cluster. It usually shows the caption: a sentence that
// describes the run at the playhead. A card, such as that of a violation or of a lesson's stop, can replace the
// caption. Below the caption is the foot line, with a notice at the left and links such as Undo at the right.
//
// The code also calls the plain caption the "sentence". A tip is a card that explains a surprise in free play.

// fillHeadline returns the contents of the headline for this layout, and marks their subjects in f. It sets the
// fields of s.head in their order, because the later ones depend on the earlier.
func (s *Shell) fillHeadline(f frame) *headline.In {
	m := &s.model
	h := &s.head
	h.source = m.newHeadlineSource()
	h.proposedID = m.proposedNode(h.source.Sentence)
	card := h.source.OnDevice(s.headlineCard(&h.source))
	for i := range card.Buttons {
		m.demotePrimary(&card.Buttons[i])
	}

	h.in = headline.In{
		Card:       card,
		Links:      s.links(h.in.Links[:0], card.ID, &h.source),
		Notice:     s.notice(),
		Note:       s.rulesNote(),
		Narrow:     window.Narrow(s.size),
		Landscape:  window.Landscape(s.size),
		Presenting: m.presenting,
		Scale:      window.Scale(s.size, m.presenting),
		HidesTitle: m.hidesTools(),
	}
	if m.screen.ShowsToastText() {
		toast := m.screen.Toast()
		h.in.Toast = headline.Toast{Text: toast.Text, Bad: toast.Bad}
	}
	h.cover = s.coverOf(&h.in)

	f.Options.Subject = s.markedSubject()
	f.Options.HighlightedID = s.highlightedID()
	scene.Mark(f, h.cover.Marks)
	return &h.in
}

// headlineCard returns the open card with the highest priority, or else the caption.
func (s *Shell) headlineCard(source *headline.Source) headline.Card {
	m := &s.model
	switch {
	case m.showsExamAnswer():
		return plainCard("Question", m.examAnswer.Answer.Question)
	case m.showsWrittenHistory(): // a history of client operations that the user has supplied
		return plainCard("History", m.charts.Written().Verdict())
	case m.showsFailure(): // the message of a failed test
		return s.failureCard()
	case m.player.Alarm && !m.explainsAlarm(): // a violation, unless a tip already describes it
		return s.alarmCard()
	case m.ruleLesson != nil:
		return s.ruleLessonCard()
	case m.showsBugReport:
		return s.bugReportCard()
	case m.tipNow().Exists(): // tipCard shows a tip only above the plain caption
		return source.SentenceCard(s.surface(), m.userChanges > 0)
	case source.ShowsStops():
		return source.StopCard(s.surface())
	case m.invitesExamQuestions():
		return plainCard("Your logs", exam.Invitation)
	}
	return source.SentenceCard(s.surface(), m.userChanges > 0)
}

// links appends the links of the headline's foot line to list, from the right. card is the ID of the card that the
// headline shows.
func (s *Shell) links(list []ui.Button, card string, source *headline.Source) []ui.Button {
	m := &s.model
	// value is a further description for screen readers.
	add := func(id string, i intent, label, value string) {
		list = append(list, ui.Button{ID: s.bindPress(id, i), Label: label, Value: value, Kind: ui.Link})
	}
	if m.presenting || m.hidesTools() {
		return list
	}
	if m.player.SeekIsLong() {
		add("seek/cancel", (*model).cancelSeek, "Cancel", "")
		return list
	}

	if m.inFailedRun() && card == headline.SentenceID {
		add("failure/show", (*model).toFailure, "Show the failure", "")
	}
	if m.view.Bug != "" {
		add("answer/banner", bugreport.OpenAnswer{}, "Answer", "")
		add("modified", bugreport.OpenList{}, "Bug "+m.view.Bug, "find the first wrong event, and the missing rule")
	}
	list = s.appendRulesLink(list, card, source)
	if toast := m.screen.Toast(); toast.OffersUndo() {
		add(undoID, (*model).undo, "Undo", toast.Line)
	}
	return list
}

// appendRulesLink appends a link about the rules of Raft that are off, if there are any. A preset is a named set
// of such rules. The link opens the list of rules, or turns the rule on again if the user has switched off only
// one.
func (s *Shell) appendRulesLink(list []ui.Button, card string, source *headline.Source) []ui.Button {
	m := &s.model
	name, isPreset := m.ruleSwitches().Name()
	presetOnPhone := isPreset && window.Narrow(s.size)
	noteNamesPreset := isPreset && card == headline.SentenceID // see rulesNote
	taskNeedsLine := presetOnPhone && m.guide.TaskOpen()
	if name == "" || noteNamesPreset || taskNeedsLine {
		return list
	}

	if off := m.ruleSwitches().OffByUser(); len(off) == 1 && !isPreset {
		return append(list, ui.Button{ID: s.bindPress("rules/on", script.With{Rules: off}), Label: "Turn " + off[0] + " on", Kind: ui.Link})
	}
	if presetOnPhone && source.ShowsStops() { // the verdict on an answer shares the line
		name = "Rules"
	}
	without := "without " + strings.Join(m.view.Without, ", ")
	return append(list, ui.Button{ID: s.bindPress(rulesID, (*model).showRulesOff), Label: name, Value: without, Kind: ui.Link})
}

// rulesNote returns the name of a preset without some rules, or the zero Node. It is no link, because
// the first screen has enough controls.
func (s *Shell) rulesNote() ui.Node {
	name, preset := s.model.ruleSwitches().Name()
	if name == "" || !preset || s.model.presenting {
		return ui.Node{}
	}
	return ui.Node{ID: rulesID, Label: "Rules: " + name}
}

// notice returns the text at the left of the foot line, or the zero Node. It shows the progress of a long jump, or
// warns that an action in the past starts a new future. The Value of the node is a shorter text, for a line that has
// no room for the Label.
func (s *Shell) notice() ui.Node {
	m := &s.model
	// The user follows the stops until they act outside a task, which starts a future that no stop describes.
	followsStops := m.guide.PausesAtStops() && (!m.guide.InUnscriptedFuture() || m.inTask())
	switch {
	case m.player.SeekIsLong():
		return ui.Node{ID: "seek/progress", Label: "Computing: " + strconv.Itoa(int(min(m.player.Progress(), 1)*100)) + " %"}
	case m.showsFailure() || m.presenting || !m.travel.Past() || m.player.Recording != nil || followsStops:
		return ui.Node{}
	case len(m.travel.Futures()) > 1:
		return ui.Node{ID: "past", Label: "You are in the past. An action here starts another future.", Value: "An action here starts another future."}
	}
	return ui.Node{ID: "past", Label: "You are in the past. An action here starts a second future.", Value: "An action here starts a second future."}
}

// markedSubject returns the servers and entries that the picture marks, because the headline speaks of them. The view
// Service marks them only in a lesson. A toast or a tip hides the caption, and so also its marks.
func (s *Shell) markedSubject() scene.Subject {
	serviceInLesson := s.model.screen.Tab() == onscreen.TabKeys && s.model.guide.PausesAtStops() // TabKeys is the view Service
	viewHasMarks := s.model.screen.Tab() == onscreen.TabCluster || serviceInLesson
	if !viewHasMarks || s.head.in.Toast.Text != "" || s.head.showsTip() {
		return scene.Subject{}
	}
	return s.head.in.Subject
}

// alarmCard returns the card of a violation: the property, the event, its meaning and the next steps.
func (s *Shell) alarmCard() headline.Card {
	m := &s.model
	v := m.player.Violation()
	c := headline.Card{ID: "violation", Caption: dialog.Alarm(v, m.player.Recording)}
	if m.screen.Tab() == onscreen.TabFutures { // two clusters with their logs need the room
		c.More = nil
	}
	c.Buttons = []ui.Button{widget.CloseButton(s.bindPress("violation/close", (*model).hideAlarm))}

	violation := m.player.AlarmIndex + 1 // explanations number the violations from 1
	explain := widget.ShowExplanation{About: story.Subject{Violation: violation}}
	why := ui.Button{ID: s.bindPress("violation/why", explain), Label: "Show the causes", Kind: ui.Primary}
	// In the lesson of a rule, the rule's switch is the main button, and the causes become a link.
	if m.ruleLesson != nil {
		c.Buttons = append(c.Buttons, m.ruleLesson.SwitchButton(s.surface(), m.view))
		why.Label = "Causes"
		why.Kind = ui.Link
	}
	// Violations counts only those up to the playhead. Without one, there are no causes to show.
	if m.player.Violations > 0 {
		chart := onscreen.TabSpace
		if v.Property == check.Linearizability {
			chart = onscreen.TabHistories
		}
		c.Buttons = append(c.Buttons, why)
		if !window.Landscape(s.size) { // Landscape is true only of a phone on its side
			c.Buttons = append(c.Buttons, causesButton(s.surface(), "violation/", violation, chart))
		}
	}
	return c
}

// causesButton returns a button that shows the causes of a violation in the view of a tab. prefix begins its ID, and
// violation counts from 1. The button's Value is a description, and not its label.
func causesButton(c widget.Surface, prefix string, violation int, tab onscreen.Tab) ui.Button {
	return ui.Button{ID: c.On(prefix+views[tab].name, showCauses{violation, tab}), Label: views[tab].label, Value: "shows the causes", Kind: ui.Link}
}

func (s *Shell) ruleLessonCard() headline.Card {
	m := &s.model
	in := rulelesson.In{View: m.view, Violation: m.player.Violation(), Ended: m.player.LessonVerdict() != nil}
	return m.ruleLesson.Card(s.surface(), in)
}

// failureCard returns the card with the message of the test, or with the news that it no longer applies.
func (s *Shell) failureCard() headline.Card {
	t := s.model.failed
	c := headline.Card{ID: failureID}
	c.Buttons = []ui.Button{widget.CloseButton(s.bindPress("failure/close", (*model).hideFailure))}
	if t.differs {
		c.Lead = "This is not the run in which the test " + t.Test + " failed"
		c.Title = c.Lead
		c.Tone = widget.Wrong
		c.Text = "With the present code, the same actions give another run. Run the test again to see whether it passes."
		c.More = []string{"If you have changed nothing, your code may not be deterministic."}
		if !s.desktop {
			c.More[0] += " If this page is older than your last change, reload it."
		}
		return c
	}

	c.Lead = "The test " + t.Test + " fails here"
	c.Title = c.Lead
	c.Tone = widget.Violated
	c.Text = asSentence(t.Message)
	if t.Advice != "" {
		c.More = []string{asSentence(t.Advice)}
	}
	c.Subject = scene.Subject{Server: t.Server, Index: t.Index, Failed: true}
	if t.Violation > 0 && !s.model.explanation.IsOpen() {
		causes := widget.ShowExplanation{About: story.Subject{Violation: t.Violation}}
		c.Buttons = append(c.Buttons, ui.Button{ID: s.bindPress("failure/why", causes), Label: "Show the causes", Kind: ui.Primary})
	}
	return c
}

// bugReportCard returns the card with the bug report.
func (s *Shell) bugReportCard() headline.Card {
	bug := s.model.view.Bug
	title := "Bug report for " + bug
	return headline.Card{
		ID:      "clue",
		Caption: widget.Caption{Title: title, Lead: title, Tone: widget.Wrong, Text: bugreport.Text(&s.model.code, bug)},
		Buttons: []ui.Button{widget.CloseButton(s.bindPress("clue/close", closeBugReport{}))},
	}
}

// highlightedID returns the ID of the button that the caption proposes. It returns "" while a task or a card has its
// own step. It reads s.head, so a layout must call fillHeadline first.
func (s *Shell) highlightedID() string {
	m := &s.model
	cardHasStep := m.showsCue() || s.head.hasPrimaryButton()
	examHidesSentence := m.showsExamAnswer() || m.invitesExamQuestions()
	if m.inTask() || cardHasStep || examHidesSentence || m.showsFailure() {
		return ""
	}
	return s.head.proposedID
}

// The buttons of the offer of the introduction.
const (
	introID      = "sentence/intro"
	closeOfferID = "welcome/close"
)

// offerShare returns the share of its height that the offer of the introduction has now, or 0. The strip leaves the
// room to a view that the user has opened, and on a phone also to a card. card is the ID of the headline's card.
func (s *Shell) offerShare(card string) float32 {
	m := &s.model
	if m.userChanges > 0 {
		m.introOfferEnded = true // a new run resets userChanges
	}
	narrow := window.Narrow(s.size)
	cardNeedsRoom := narrow && card != headline.SentenceID
	hasRoom := !cardNeedsRoom && m.screen.Tab() == onscreen.TabCluster && !m.isScripted() && !m.presenting
	wanted := hasRoom && !m.introOfferEnded && m.introIsDue()

	// A phone has the strip below its logs, where it moves nothing when it leaves.
	gradual := hasRoom && !narrow && !s.ctx.ReducedMotion
	return s.offerExit.Share(wanted, gradual)
}

func (s *Shell) drawOffer(r draw.Rect) {
	if r.Empty() {
		return
	}
	in := headline.WelcomeIn{Start: s.bindPress(introID, (*model).openNextLesson), Close: s.bindPress(closeOfferID, (*model).closeOffer), Narrow: s.areas.Narrow}
	in.Leaving = s.model.introOfferEnded
	if dialog.HasManual(s.model.host) {
		in.Book = s.bindPress("welcome/book", dialog.BookItem.Intent)
	}
	headline.DrawWelcome(s.surface(), r, in)
}
