package shell

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file builds a violation's card, which covers the caption as a tip does. If one rule is to blame, it tells the harm
// and its cause; see model_harm.go. Otherwise it names the property, and says what happened and where to look.

// alarmID identifies a violation's card.
const alarmID = "violation"

// showsAlarm reports whether a violation's card is due. Like a tip, it waits while a toast has the caption's place.
func (m *model) showsAlarm() bool {
	return m.captionCover() == violationCover && !m.screen.ShowsToastText()
}

// silenceToastForAlarm keeps an older toast from delaying a new violation's card, unless that toast reports an error.
func (s *Shell) silenceToastForAlarm() {
	m := &s.model
	if m.player.Alarm && !s.head.hadAlarm && !m.screen.Toast().Bad {
		m.screen.SilenceToast()
	}
	s.head.hadAlarm = m.player.Alarm
}

// alarmCard returns a violation's card. in is the headline that it covers.
func (s *Shell) alarmCard(in *headline.In) cards.Card {
	m := &s.model
	card := cards.Card{ID: alarmID, Text: m.alarmText(), Violated: true, NeedsAllText: true}
	if in.Notice.ID == "past" {
		card.Reason += " " + in.Notice.Value
	}
	s.surface().SetTooltip(alarmID+"/text", m.alarmHelp())

	steps, chart := s.alarmButtons()
	if m.presenting { // the lecturer uses a remote control or the bar
		return card
	}
	card.Close = (*model).hideAlarm
	card.Buttons = steps
	if offersReplay := len(steps) > 1; !offersReplay || !m.blamesOneRule() { // otherwise, that is the only cure on offer
		for _, link := range in.Links {
			card.Buttons = append(card.Buttons, withFullName(link, in.Narrow))
		}
		card.Buttons = append(card.Buttons, chart...)
		card.Undo = in.Undo
	}
	for i := range card.Buttons {
		m.demotePrimary(&card.Buttons[i])
	}
	return card
}

// withFullName labels a footer's link with its name, unless the window is narrow.
func withFullName(link ui.Button, narrow bool) ui.Button {
	if !narrow {
		link.Label = cmp.Or(link.Name, link.Label)
	}
	return link
}

// alarmButtons binds the buttons of a violation's card, which scripts can press even if they aren't drawn. steps begins
// with the highlighted one, and chart holds the link to the causes in a chart.
func (s *Shell) alarmButtons() (steps, chart []ui.Button) {
	m := &s.model
	s.bindPress(alarmID+"/close", (*model).hideAlarm)
	if m.player.Violations == 0 { // it only counts up to the playhead, so there are no causes to show yet
		return nil, nil
	}

	v, violation := m.alarmViolation(), m.player.ViolationSubject(m.alarmIndex())
	tab := onscreen.TabSpaceTime
	if v.Property == check.Linearizability {
		tab = onscreen.TabHistories
	}
	chart = []ui.Button{causesButton(s.surface(), alarmID+"/", violation, tab)}

	why := ui.Button{ID: s.bindPress(alarmID+"/why", widget.ShowExplanation{About: violation}), Label: "Show the causes", Kind: ui.Primary}
	replay, found := m.ruleReplay(v)
	if !found {
		return []ui.Button{why}, chart
	}
	why.Kind = ui.Link
	return []ui.Button{s.replayButton(replay), why}, chart
}

// causesButton returns a button that shows a violation's causes in the given tab. Its ID starts with prefix.
func causesButton(c widget.Surface, prefix string, violation story.Subject, tab onscreen.Tab) ui.Button {
	return ui.Button{ID: c.On(prefix+views[tab].name, showCauses{violation, tab}), Label: views[tab].label, Value: "shows the causes", Kind: ui.Link}
}

// alarmText returns the words of a violation's card.
func (m *model) alarmText() entrytext.Text {
	var bold string
	var sentences []string
	if m.blamesOneRule() {
		a := m.account()
		bold = a.Headline
		sentences = m.explainHarm(a)
	} else {
		v := m.alarmViolation()
		c := dialog.Alarm(v, m.damage(), m.ruleSwitches(), m.player.Recording)
		bold = names.Sentence(c.Lead)
		sentences = append([]string{names.Sentence(c.Text)}, c.More...)
		if replay, found := m.ruleReplay(v); found && replay.Violation.Event < v.Event {
			sentences = append(sentences, describeFirstViolation(&replay.Violation))
		}
	}
	return entrytext.Text{Title: bold, Verdict: bold, Reason: strings.Join(m.withStepText(sentences), " ")}
}

// explainHarm returns the sentences below an experiment's headline: the cause, and then the violated property.
func (m *model) explainHarm(a damage.Account) (sentences []string) {
	suspects := m.suspects()
	switch name, clause := suspects[0].Rule.Name, cmp.Or(a.Cause, a.Threat); {
	case len(suspects) > 1:
		sentences = []string{dialog.Advice(&a.First, m.ruleSwitches())}
	case clause != "":
		sentences = []string{"With " + name + " off, " + clause + "."}
	default:
		sentences = []string{"The rule " + name + " was off: " + quoteRule(suspects[0].Rule)}
	}

	if a.Property != "" {
		sentences = append(sentences, "The run violates "+a.Property+".")
	}
	return sentences
}

// alarmHelp returns the tooltip of a card that blames one rule: the rule's wording, and the property's meaning. It's ""
// for other cards.
func (m *model) alarmHelp() string {
	if !m.blamesOneRule() {
		return ""
	}
	var parts []string
	if suspects := m.suspects(); len(suspects) == 1 { // otherwise the card quotes the rule
		parts = append(parts, "The rule "+suspects[0].Rule.Name+" says: "+quoteRule(suspects[0].Rule))
	}
	if a := m.account(); a.Property != "" {
		parts = append(parts, "The property "+a.Property+" says that "+a.Requirement+".")
	}
	return strings.Join(parts, " ")
}

func quoteRule(r raft.Rule) string { return "“" + cmp.Or(r.Brief, r.Summary) + "”" }

// describeFirstViolation tells the reader of a later violation's card that its replay is about first.
func describeFirstViolation(first *check.Violation) string {
	if culprit := damage.Culprit(first); culprit != raft.None {
		return words.Name(culprit) + " had the first violation, and the replay shows that one."
	}
	return "The replay shows the run's first violation, not this one."
}

// asAlarmCard gives a tip that stands in for a violation's card that card's tooltip and next steps. The tip keeps its own
// buttons if the run with the rule on already exists.
func (s *Shell) asAlarmCard(tip cards.Card) cards.Card {
	m := &s.model
	all := m.view.Verdict.Violations
	if len(all) == 0 {
		return tip
	}
	s.surface().SetTooltip(tip.ID+"/text", m.alarmHelp())
	if replay, found := m.ruleReplay(&all[len(all)-1]); found && !m.parentIsReplay(replay) {
		tip.Buttons, _ = s.alarmButtons()
		tip.Undo = ui.Button{}
	}
	return tip
}

// coversLink reports whether id is one of the caption's links, which a violation's card may hide.
func (s *Shell) coversLink(id string) bool {
	hasID := func(link ui.Button) bool { return link.ID == id }
	return id == undoID || slices.ContainsFunc(s.head.in.Links, hasID)
}
