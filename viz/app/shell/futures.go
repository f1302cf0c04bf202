package shell

import (
	"slices"

	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// This file switches between futures, renames them and deletes them. While a lesson's question is open, the other
// futures are hidden, because they could show the answer.

// switchFuture makes a future the current one, at the same time.
func (m *model) switchFuture(to *travel.Future) {
	if to == m.travel.Current() {
		return
	}
	// The other future may show the answer to the open question.
	if m.guide.Questions.RevealedBy(to) {
		m.say(futuresHidden)
		return
	}
	m.tips.LeaveFuture()
	name := m.travel.Name(to)
	// The address is saved before the jump and a new entry is added after it, so that the browser's Back returns
	// here.
	m.pauseAndSaveAddress()
	m.player.Jump(func() { m.enterFuture(to) }, playback.Arrival{Arrived: m.addHistoryEntry})
	if !m.guide.Questions.HasOpen() { // the name may describe a later action
		m.say("Future: " + name)
	}
}

// enterFuture starts the seek to another future. Two futures side by side keep their time, even if the
// other one has ended earlier.
func (m *model) enterFuture(f *travel.Future) {
	now := m.view.Now
	m.travel.Switch(f)
	if m.screen.Tab() == onscreen.TabFutures && now > f.Until() {
		m.travel.SeekTime(now)
	}
}

// otherFuture returns a function that makes the intent for the next future (by 1) or the previous
// one (by -1), in rotation.
func otherFuture(by int) func(*model) intent {
	return func(m *model) intent {
		all := m.travel.Futures()
		if len(all) == 1 {
			return widget.Say{Text: "There is one future. Go back in time and act to start a second one."}
		}
		current := slices.Index(all, m.travel.Current())
		return widget.SwitchFuture{Future: all[(current+by+len(all))%len(all)]}
	}
}

// renameFuture asks for the name of a future.
func (m *model) renameFuture(future *travel.Future) {
	showDialog{onscreen.DialogRename}.apply(m)
	m.renamed = future
}

// askToDelete asks before it deletes a future, because nothing brings the future back.
func (m *model) askToDelete(future *travel.Future) {
	m.showMessage(widget.Message{
		Title:  "Delete this future?",
		Text:   m.travel.Name(future) + "\n\nUndo does not bring it back. The other futures stay.",
		Remedy: widget.Item{Label: "Delete", Intent: deleteFuture{future}},
	})
}

type deleteFuture struct{ future *travel.Future }

func (i deleteFuture) apply(m *model) {
	if err := m.player.DeleteFuture(i.future); err != nil {
		m.sayProblem(err.Error())
		return
	}
	m.guide.ForgetFuture(i.future)
	m.userChanges++
	m.say("The future is deleted.")
}

func (s *Shell) drawFutures() { dialog.DrawFutures(s.surface(), &s.model.dialogFrame, s.model.travel) }

// listFutures returns the intent that opens the list of futures.
func listFutures(m *model) intent {
	if m.guide.Questions.HasOpen() {
		return widget.Say{Text: futuresHidden}
	}
	return showDialog{onscreen.DialogFutures}
}
