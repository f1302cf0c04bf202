package shell

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/panel/stage"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// This file performs the user's actions, such as "crash s2", and takes them back. The action of a button, a key or a
// typed line ends in model.act, so the limits that a lesson sets on actions are checked there. The answer to an
// action is a toast: a short message that carries the link Undo.
//
// m.travel has the futures, m.player moves the playhead, and m.guide leads through the stops of a lesson. In a "task
// in turns", such as a puzzle, the user may make only the task's own moves.

// say shows a text in a toast, without the link Undo.
func (m *model) say(text string) { m.screen.ShowToast(popup.Toast{Text: text}) }

// sayProblem is like say, for a failure. The text has the colour of a warning, and stays longer.
func (m *model) sayProblem(text string) { m.screen.ShowToast(popup.Toast{Text: text, Bad: true}) }

// sayError shows an error in a toast, unless it is nil.
func (m *model) sayError(err error) {
	if err != nil {
		m.sayProblem(err.Error())
	}
}

// performAction performs an action. A non-empty group names a control: successive actions of the same
// control are undone together.
func (m *model) performAction(a script.Action, group string) {
	m.closeCardFor(a)
	_ = m.act(a, group) // the toast reports an error
}

// performActions performs several actions, which one Undo takes back. text is that of the toast, or "" for a summary
// of the actions. It stops at the first action that fails, and the earlier ones stay.
func (m *model) performActions(actions []script.Action, text string) {
	m.closeCard()

	// The toast counts the actions of its group for Undo. It is dismissed first, or the count would include those of
	// an earlier call.
	lines := make([]string, 0, len(actions))
	m.screen.DismissToast()
	for _, a := range actions {
		if m.act(a, "several") != nil {
			return
		}
		lines = append(lines, a.String())
	}

	if text == "" && len(lines) > 1 {
		text = "Done: " + lines[0] + ", and " + strconv.Itoa(len(lines)-1) + " more."
	}
	if text != "" && len(lines) > 0 {
		m.screen.Summarize(text, strings.Join(lines, "; "))
	}
}

// undo goes to the instant before the last action. The action stays in a future of its own. After
// the start of a new run, undo returns to the run before.
func (m *model) undo() {
	if m.inTurnBasedTask() {
		m.guide.TurnPlayer.UndoMove()
		return
	}

	toast := m.screen.Toast()
	if toast.Restore != nil { // the toast announces a new run, and offers the old one
		m.perform(toast.Restore)
		return
	}
	if m.player.Seeking() {
		return
	}
	if m.player.AtQuestion() && m.player.Refuses() { // Refuses tells the user to answer first
		return
	}

	old := m.travel.Current()
	if !m.travel.Undo() {
		m.say("There is no action to undo.")
		return
	}
	for range toast.Undo - 1 { // the toast may stand for a group of actions
		m.travel.Undo()
	}
	m.userChanges++
	m.tips.Close()
	// travel.Undo has already set the destination, so the jump needs no function that aims it.
	m.player.Jump(func() {}, playback.Arrival{})

	text := "Undone. The action stays in another future"
	if slices.Contains(m.travel.Futures(), old) {
		text = "Undone. Kept as a future: " + m.travel.Name(old)
	}
	m.say(text)
}

// act performs an action and reports it in a toast. Successive actions with the same non-empty group, such as the
// moves of a slider, are undone together. It refuses the action while a lesson asks a question or locks actions.
func (m *model) act(a script.Action, group string) error {
	// During a jump, the view shows some instant on the way. The action applies where the jump is halted.
	if m.player.Jumping() {
		m.player.Halt()
	}
	if m.player.AtQuestion() {
		m.sayProblem(playback.ChooseFirst)
		return errQuestion
	}
	if group == "" && m.guide.Staging.IsCued(a) { // the lesson asks for this very action, so its script performs it
		m.setSelected(scene.Thing{})
		m.screen.DismissToast()
		m.guide.Next()
		return nil
	}
	if m.actionsLocked() {
		m.perform(m.lockedHint())
		if m.inTurnBasedTask() {
			return errOnlyMoves
		}
		return errActionsLocked
	}

	// These steps must precede the action. ProtectStops makes it start a new future if it could disturb a stop, and
	// the three variables record the state that it changes.
	m.guide.ProtectStops()
	futureBefore := m.travel.Current()
	autoWasWaiting := m.speaker.Waits(m.player)
	noEffect := changesNothing(m.travel.Session(), m.view, a)

	perform := m.travel.Act
	// In a lesson or a lecture, the later faults of the scenario would look like effects of this action. ActAlone
	// leaves them out of the new future.
	if m.guide.EndsScript(a) {
		perform = m.travel.ActAlone
	}
	text, err := perform(a)
	m.player.Refresh()
	if err != nil {
		m.screen.ShowToast(popup.Toast{Text: names.Sentence(err.Error()), Line: a.String(), Bad: true})
		return err
	}

	m.userChanges++
	m.guide.Interrupt() // the run no longer plays to a stop
	startedFuture := m.travel.Current() != futureBefore
	if startedFuture && !m.inTask() && !m.guide.PausesAtStops() {
		text = "New future: " + text
	}
	m.screen.ShowToast(popup.Toast{Text: text, Line: a.String(), Group: group, Undo: 1, Silent: true})
	m.pause.acted(m.player.Playhead(), noEffect)
	m.followAction(a)
	m.logs.AwaitEntries()
	m.uncoverCluster()

	// At the speed Auto, time may stop after a partition, so that the user can send a request to the old leader before
	// it steps down. The next action ends that wait, unless a violation (Alarm) holds time, and may start a new one.
	m.speaker.CancelWait()
	if autoWasWaiting && !m.player.Alarm {
		m.player.Playing = true
	}
	if m.settings.Speed == playback.Auto && !m.guide.Active() {
		m.speaker.WaitAfter(m.player, a)
	}
	return nil
}

// actLine performs a typed action. The caller reports the error.
func (m *model) actLine(line string) error {
	a, err := script.ParseAction(line)
	if err != nil {
		return err
	}
	err = m.act(a, "")
	if err != nil {
		m.screen.DismissToast()
	}
	return err
}

var errOnlyMoves = errors.New("this task has its own moves: press one of their buttons, or leave the lesson")

var errActionsLocked = errors.New("this part of the lesson has no experiments: press Next, or leave the lesson")

var errQuestion = errors.New("a question is open: choose an answer first, or leave the lesson")

// This section starts the operations of clients, such as Append and Get. Package choices picks the client and the
// value.

// operation returns the function for a row of the table of commands. choose makes the intent from the present
// state.
func operation(choose func(choices.OperationIn) widget.Intent) func(*model) intent {
	return func(m *model) intent {
		return choose(choices.OperationIn{Targets: m.choices(), World: m.player.World, Key: m.operations.Key()})
	}
}

// startOperations starts operations of clients. If only a jump or Undo has paused the run, it also lets time run,
// because the user sees no effect until the requests travel.
func (m *model) startOperations(a script.Action) {
	m.closeCardFor(a)
	err := m.act(a, "") // the toast reports an error
	if err == nil {
		m.resumeAfterRewind()
	}
}

// nextKey selects the next key for the operation buttons.
func (m *model) nextKey() { m.operations.NextKey() }

// An action shows its effect only while time runs. This section decides what follows an action in a paused run. If
// time stopped only because of a jump or of Undo, a client's operation starts it again. If the user has paused it, it
// stays paused, and the button Play is highlighted.

// resumeAfterRewind lets time run again if it stopped only as a side effect of a jump or of Undo.
func (m *model) resumeAfterRewind() {
	if m.pause.isSideEffect(m.played) && !timeIsBlocked(m.player) {
		m.player.Playing = true
	}
}

// awaitsPlay reports whether the last action shows its effect only when the user presses Play.
func (m *model) awaitsPlay() bool {
	p := m.player
	if p.Playing || p.Seeking() || !m.pause.delaysEffect(p.Playhead()) {
		return false
	}
	praise, _ := m.guide.Task() // after a solved task, the next step is the next stop
	return !timeIsBlocked(m.player) && !m.speaker.Waits(p) && praise == ""
}

// The stage is the area with the servers, the clients and their messages. A tool, such as the lasso, is "armed" from
// the press of its button until the user has applied or cancelled it.

// The intents of the stage's tools.
type (
	// setTool arms a tool, or disarms it if it is armed.
	setTool struct{ Tool stage.Tool }
	// chooseServer adds a server to the choice of the armed tool, or removes it.
	chooseServer struct{ Server raft.ID }
	// finishTool applies the armed tool to the chosen servers.
	finishTool struct{}
)

func (i setTool) apply(m *model) {
	m.stage.Toggle(i.Tool, m.selected)
	if m.toolArmed() {
		m.screen.MakeRoomForTool(m.isPhone)
	}
}

func (i chooseServer) apply(m *model) { m.perform(m.stage.Choose(m.view, i.Server)) }
func (finishTool) apply(m *model)     { m.perform(m.stage.Finish(m.view)) }

func (m *model) toolArmed() bool { return m.stage.Tool() != stage.NoTool }

// The user can switch single rules of Raft off, to see what each prevents. A preset is a named set of rules that are
// off. The extensions are the rules beyond Figure 2 of the paper, such as pre-vote.

// ruleSwitches returns the state of the rules at the playhead.
func (m *model) ruleSwitches() rule.Switches {
	return rule.Switches{Rules: m.rules, View: m.view, Base: m.player.Base}
}

// showRulesOff opens the list of rules at a rule that is off. For a preset, the list stays at its top.
func (m *model) showRulesOff() {
	showDialog{onscreen.DialogRules}.apply(m)
	if _, preset := m.ruleSwitches().Name(); !preset {
		m.ruleToShow = m.ruleSwitches().FirstOff()
	}
}

// nextReads returns the intent that selects the next method for Gets. A lease needs leader stickiness,
// so it comes with the extensions.
func nextReads(m *model) intent {
	reads := script.Reads{By: m.choices().NextReads()}
	if reads.By != kv.ReadsByLease || !rule.IsOff(m.view, rule.Stickiness) {
		return reads
	}
	off := slices.DeleteFunc(rule.Extensions(m.rules), func(name string) bool { return !rule.IsOff(m.view, name) })
	const text = "Gets by lease. A lease needs leader stickiness, so the extensions are now on: "
	return announcedActions{actions: []script.Action{script.With{Rules: off}, reads}, text: text + strings.Join(off, ", ") + "."}
}

// announcedActions performs actions, and shows their text in the place of the caption.
type announcedActions struct {
	actions []script.Action
	text    string
}

func (i announcedActions) apply(m *model) {
	m.performActions(i.actions, i.text)
	m.screen.Announce(m.screen.Toast().Text)
}
