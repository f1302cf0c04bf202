package shell

import (
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/internal/caption/disruption"
	"raftarium/viz/internal/caption/speaker"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/topbar"
	"raftarium/viz/internal/panel/tips"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file decides what the caption says and proposes, and when a tip takes its place.

// currentCaption returns the caption at the playhead.
func (m *model) currentCaption() voice.Sentence { return m.speaker.Sentence(m.speakerIn()) }

// speakerIn returns the input of the speaker, which chooses the caption. Only free play proposes the next action.
func (m *model) speakerIn() speaker.In {
	return speaker.In{
		Player:         m.player,
		Foreign:        isForeign(&m.code),
		ProposesSteps:  !m.isScripted() && !m.presenting,
		AwaitsPlay:     m.proposesPlay(),
		CaptionCovered: m.captionIsCovered(),
		FollowsRetry:   m.tips.FollowsLostReply() && m.tipNow().Exists(),
		Controls:       m.proposedControls(),
	}
}

// isForeign reports whether the Raft, the server or the client is the user's own implementation.
func isForeign(c *cluster.Code) bool {
	return c.Raft.Name != programName || c.Server.Name != programName || c.Client.Name != programName
}

// captionIsCovered reports whether a stop, the card of a rule or a tip has the place of the caption.
func (m *model) captionIsCovered() bool {
	followsStops := m.guide.Active() && !m.guide.InUnscriptedFuture()
	return followsStops || m.ruleLesson != nil || m.tipNow().Exists()
}

// newHeadlineSource returns the state from which the card above the stage is made.
func (m *model) newHeadlineSource() headline.Source {
	in := headline.Source{
		Guide:      m.guide,
		View:       m.view,
		World:      m.player.World,
		Base:       m.player.Base,
		File:       &m.origin.file,
		Sentence:   m.currentCaption(),
		Narrow:     m.isPhone,
		Touch:      m.mayLackKeyboard(),
		Presenting: m.presenting,
		Embedded:   m.embedded,
		HidesTools: m.hidesTools(),
		HidesRoles: m.hiddenParts().Has(script.PartRoles),
		ShowsCue:   m.showsCue(),
		AtQuestion: m.player.AtQuestion(),
	}
	// The guide is active if the scenario has stops, and the user has not left them.
	if !m.guide.Active() {
		return in
	}
	in.Title = m.stopsTitle()
	if m.guide.Following() == guide.NoStop { // no stop follows, so the card leads on beyond this lesson
		in.Onward = m.onwardButton()
		in.Chapter = m.chapter()
	}
	return in
}

// In free play, the caption proposes a next step, such as "Crash leader". This section gives the caption the labels
// that the buttons have on this screen, and highlights the proposed button. Only one button is highlighted at a time,
// so the proposal yields to a task or a card that has its own.

// proposesPlay reports whether the caption must propose Play. A presentation does so only while the speed Auto
// waits for the user, because any other pause is the lecturer's choice.
func (m *model) proposesPlay() bool {
	if m.presenting {
		return m.speaker.Waits(m.player)
	}
	return m.awaitsPlay()
}

// proposedControls returns the words with which the caption names the controls.
func (m *model) proposedControls() voice.Controls {
	c := voice.Controls{Fire: m.bar.FireLabel(m.choices()), Crash: "Crash leader", LoseReply: choices.LoseLabel, NoKeys: m.mayLackKeyboard()}
	c.TimeOut = m.mayOfferTimeout()
	if m.bar.Short() {
		c.Crash = "Crash"
		c.LoseReply = "More, then " + choices.LoseLabel
	}
	if m.library.NextLesson(&m.course) != nil && !m.embedded {
		c.Lesson = "Lessons for a guided path"
		if m.isPhone {
			c.Lesson = "the menu at the top, then Lessons"
		}
	}
	return c
}

// mayOfferTimeout reports whether the user sees both the caption and the cluster, and may act there.
func (m *model) mayOfferTimeout() bool {
	cardHidesSentence := m.captionIsCovered() || m.inTask() || m.showsExamAnswer() || m.invitesExamQuestions() || m.player.Alarm
	return m.screen.Tab() == onscreen.TabCluster && !cardHidesSentence
}

// proposedNode returns the ID of the control for the step that the caption proposes, or "". Play highlights itself,
// and the card of a server has its own buttons.
func (m *model) proposedNode(caption voice.Sentence) string {
	switch caption.Next {
	case voice.Fire:
		return command("fire").node
	case voice.Partition:
		return command("partition").node
	case voice.Heal:
		return command("heal").node
	case voice.Crash:
		// The caption proposes to crash the leader. If another server is selected, the button would crash that one.
		if id := m.target().Server; id == raft.None || id == m.choices().Leader() {
			return command("crash").node
		}
	case voice.Restart:
		if caption.Target != raft.None {
			return scene.RestartID(caption.Target)
		}
	case voice.TimeOut:
		return timeoutID
	case voice.LoseReply:
		if m.bar.Short() && m.screen.Drawer() != onscreen.DrawerMore { // a narrow bar moves this button to More
			return command("more").node
		}
		return command("lose").node
	case voice.Lesson:
		if m.isPhone {
			return topbar.MenuID
		}
		return topbar.LessonsID
	case voice.RepairNetwork:
		return command("more").node
	case voice.FreeDisks: // this action must be typed, and without a keyboard the way to its dialog leads through More
		if !m.mayLackKeyboard() {
			return ""
		}
		if m.screen.Drawer() == onscreen.DrawerMore {
			return command("command").node
		}
		return command("more").node
	}
	return ""
}

// demotePrimary makes a primary button an ordinary one while Play or the card of a client is highlighted. The
// screen has only one primary button at a time.
func (m *model) demotePrimary(b *ui.Button) {
	if b.Kind == ui.Primary && (m.awaitsPlay() || m.cardHasFields()) {
		b.Kind = ui.Button{}.Kind // the default kind
	}
}

// A tip is a card in the place of the caption that follows an experiment in free play. For example, after "Lose the
// next reply" it explains how the session table recognizes the retry. Package tips chooses the text. This section
// says when a tip may show: not in a lesson, a task, a presentation or a run with a seeded bug.

// tipsIn returns the input of the tips.
func (m *model) tipsIn() tips.In {
	teaches := m.inTask() || m.guide.InLesson() || m.player.AtQuestion() || m.ruleLesson != nil
	return tips.In{
		View:        m.view,
		World:       m.player.World,
		Notes:       m.pastNotes,
		Rules:       m.rules,
		Suppressed:  teaches || m.presenting || m.view.Bug != "",
		ShowsValues: m.screen.Tab() == onscreen.TabKeys,
		Futures:     len(m.travel.Futures()),
		FireLabel:   m.choices().FireLabel(),
		Lesson:      m.lessonOffer(),
	}
}

// tipNow returns the tip at the playhead. It may be the zero value.
func (m *model) tipNow() tips.Tip {
	if !m.tips.IsOpen() { // a shortcut, because each tick calls this function
		return tips.Tip{}
	}
	return m.tips.Now(m.tipsIn())
}

// followAction lets the tips follow an action.
func (m *model) followAction(a script.Action) {
	if line := m.tips.FollowAction(m.tipsIn(), a); line != "" {
		m.screen.Announce(line)
	}
	if _, losesReply := a.(script.LoseReply); losesReply && m.isPhone {
		m.screen.CloseDrawer() // the tip refers to the logs
	}
}

// offerExtensions opens a tip when the user's actions have first led to a problem that an extension of Raft, such
// as pre-vote, prevents.
func (m *model) offerExtensions() {
	problem, found := m.tips.Watch(m.view, m.player.World)
	// Only the user's own experiment gets this tip. A scenario with stops has its own explanations. The tip offers a
	// replay with the extension, and a replay cannot repeat random faults.
	if found && m.userChanges > 0 && !m.guide.Active() && len(m.player.Base.Config.Faults) == 0 {
		m.tips.Offer(m.tipsIn(), problem)
	}
}

// lessonOffer returns the button that opens the due lesson from free play, or the zero value.
func (m *model) lessonOffer() widget.Item {
	due := m.library.NextLesson(&m.course)
	if due == nil || m.embedded || m.isScripted() {
		return widget.Item{}
	}
	if m.library.IsIntro(due) {
		return widget.Item{Label: "Go to the intro", Intent: (*model).openNextLesson}
	}
	return widget.Item{Label: "Go to lesson " + strconv.Itoa(m.library.LessonNumber(due.Name)), Intent: (*model).openNextLesson}
}

// explainsAlarm reports whether the tip describes the violation that stopped the run. That is so if the violation is
// the event in which a write took effect again after its reply was lost.
func (m *model) explainsAlarm() bool {
	return m.tipNow().Violated && m.player.Violation().Event == m.player.World.LostReply().Repeated
}

// closeTip closes the card of a tip. It also dismisses the alarm, which is the card of a violation.
func (m *model) closeTip() {
	m.tips.Close()
	m.player.Alarm = false
}

// A tip is a card that explains a surprise in free play, and offers to repeat the run with one difference: without
// the session table, or with the extensions of Raft such as pre-vote. This section starts that repetition as a new
// future, so that the user can compare both.

// replayWithoutSessions starts a future in which the session table is off, and plays the retry. The future
// begins at the loss of the reply. If the user has acted between that and the retry, it begins after the last such
// action, so that the table is the only difference between the two futures.
func (m *model) replayWithoutSessions(i tips.ReplayWithoutSessions) {
	// Lost is the event in which the reply was lost, and Recognized the one in which the session table recognized the
	// retry.
	start := i.Lost
	for _, step := range m.player.World.Performed() {
		if step.Event < i.Recognized {
			start = max(start, step.Event)
		}
	}

	m.pauseAndSaveAddress()
	m.player.JumpToEvent(start, playback.Arrival{Arrived: func() {
		if m.act(script.Without{Rules: []string{rule.SessionTable}}, "") == nil {
			m.tips.FollowLostReply(i.Since)
			m.player.Playing = true
			m.screen.DismissToast()
			m.charts.CompareWith(m.travel.Current().Parent())
			nameFutures(m.travel)
		}
		m.addHistoryEntry()
	}})
}

// nameFutures names the current future, which lacks the session table. It also names the parent, if that is the only
// other future and has no name.
func nameFutures(r *travel.Run) {
	f := r.Current()
	_ = r.Rename(f, "without the session table") // both names are valid
	if sc := r.Scenario(); len(r.Futures()) == 2 && sc.Futures[0].Name == "" {
		_ = r.Rename(f.Parent(), "with the session table")
	}
}

// replayWithExtensions starts a future in which the extensions are on just before a problem begins. It
// repeats the later actions at their times.
func (m *model) replayWithExtensions(p disruption.Problem) {
	later := repeatedSteps(m.player.World.Scenario().Steps, &p)
	m.pauseAndSaveAddress()
	m.player.JumpToEvent(p.Since, playback.Arrival{Arrived: func() {
		m.startReplay(p, later)
		m.addHistoryEntry()
	}})
}

// repeatedSteps returns the user's actions from the start of a problem to its end, for another future. It leaves
// out notes, and drops of single messages.
func repeatedSteps(steps []script.Step, p *disruption.Problem) (later []script.Step) {
	for _, st := range steps {
		_, drops := script.Final(st.Action).(script.Drop) // the message would have another ID in the new future
		if st.Event >= p.Since && st.At <= p.At && !drops && !script.Commentary(script.Final(st.Action)) {
			later = append(later, script.Step{At: st.At, Action: st.Action})
		}
	}
	return later
}

// startReplay starts the future with the extensions at the playhead, and plays it.
func (m *model) startReplay(p disruption.Problem, later []script.Step) {
	on := script.Step{Action: script.With{Rules: rule.Extensions(m.rules)}}
	err := m.travel.Show(&cluster.Demo{Steps: append([]script.Step{on}, later...)})
	m.player.Refresh()
	if err != nil {
		m.sayProblem(err.Error())
		return
	}

	m.userChanges++
	m.screen.DismissToast()
	_ = m.travel.Rename(m.travel.Current(), "with the extensions") // a second replay keeps its automatic name
	m.charts.CompareWith(m.travel.Current().Parent())
	m.tips.FollowReplay(m.view.Events, p)
	m.speaker.CancelWait()
	m.player.Playing = true

	// A server may have been cut off for minutes, so the replay skips to one election timeout before p.At, the time
	// at which the problem showed. It skips nothing for a DeafLeader, which keeps its followers but gets replies from
	// no majority.
	if start := p.At.Add(-m.view.Timing.ElectionMax); p.Kind != disruption.DeafLeader && start > m.view.Now {
		m.player.JumpToTime(start, playback.Arrival{Plays: true})
	}
}

// compareFutures closes the tip, and shows the futures with and without the session table.
func (m *model) compareFutures() {
	m.closeTip()
	showTab{onscreen.TabFutures}.apply(m)
}
