package shell

import (
	"fmt"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/dialog/logeditor"
	"raftarium/viz/internal/dialog/rulelist"
	"raftarium/viz/internal/frame/bar"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/frame/rulelesson"
	"raftarium/viz/internal/frame/topbar"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/panel/charts"
	"raftarium/viz/internal/panel/eventlog"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/panel/explanation"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/internal/panel/timeline"
	"raftarium/viz/internal/panel/tips"
	"raftarium/viz/internal/panel/turns"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
)

// translate turns the intent of a panel into the shell's own. It returns nil for nil.
func translate(i widget.Intent) intent {
	switch i := i.(type) {
	case nil:
		return nil
	case intent:
		return i
	case func():
		return panelChange(i)
	case script.Action:
		return act{Action: i}

	case widget.Say:
		return Say(i)
	case widget.Actions:
		return acts{Actions: i}
	case widget.Command:
		return pressCommand(i)
	case widget.ShowExplanation:
		return showExplanation{i.About}
	case widget.OpenFilter:
		return showDialog{dialogFilter}
	case widget.CloseDialog:
		return showDialog{}
	case widget.Closing:
		return closing{translate(i.Intent)}
	case widget.Message:
		return showMessage(i)
	case widget.Submit:
		return submit{}

	case bugreport.Open:
		return openBug{i.Name}
	case bugreport.OpenList:
		return findBugs{}
	case bugreport.OpenAnswer:
		return openAnswer{}

	case cards.Perform:
		return fromCard{translate(i.Intent)}
	case cards.Send:
		return sendFromCard(i)
	case cards.OpenOtherActions:
		return cardMenu{}
	case cards.OpenDetails:
		return cardDetails{}
	case cards.Close:
		return closeCard{}

	case charts.SetWindow:
		return setWindow(i)
	case charts.Scrub:
		return scrub(i)
	case charts.PressPlot:
		return pressPlot{}
	case charts.StoryIn:
		return storyIn(i)
	case charts.HideCauses:
		return hideCauses{}
	case charts.SkipQuestions:
		return leaveStops{}
	case charts.OpenMenu:
		return buttonMenu(i.Button, i.Title, func(*Shell) []widget.Item { return i.Items() })

	case choices.Freeze:
		return freeze{i.Message}
	case choices.OpenActionLines:
		return actionLinesMenu(i.Server)

	case exam.Ask:
		return askOutlook(i)
	case exam.ShowDemo:
		return showDemo{}
	case exam.Close:
		return closeOutlook{}
	case exam.NextQuestion:
		return nextQuestion{}
	case exam.StageQuestion:
		return stageQuestion{}

	case *eventlog.Visit:
		return visitNote(i.Note)

	case library.Open:
		return openListed{Scenario: i.Scenario}
	case library.Continue:
		return openListed{i.Lesson, savedStep}
	case library.Search:
		return showDialog{dialogSearch}
	case library.Practice:
		return nextQuestion{}
	case library.FreePlay:
		return closing{startFreePlay{}}
	case library.FindBug:
		return findBugs{}
	case library.OpenManual:
		return openManual{"index.html"}
	case library.OpenPaper, dialog.ReadPaper:
		return openPaper{}
	case library.OpenExercises:
		return openManual{"exercises.html"}
	case library.ChooseFile:
		return closing{chooseFile{}}

	case logeditor.Key:
		return editorKey(i)
	case logeditor.Clear:
		return clearLogs{}
	case logeditor.Start:
		return startFromLogs{}
	case logeditor.ShowOrigin:
		return showOrigin{}

	case explanation.Visit:
		return visit{event: i.Event}

	case tips.Close:
		return closeTip{}
	case tips.Fire:
		return andPlay{pressCommand("fire")}
	case tips.ShowValues:
		return showTab{tabKeys}
	case tips.CompareFutures:
		return compareFutures{}
	case tips.TimeOutWithout:
		return andPlay{acts{[]script.Action{script.Without{Rules: i.Rules}, i.Timeout}, rule.Figure2Only}}
	case tips.ReplayWithoutSessions:
		return withoutSessions(i)
	case tips.ReplayWithExtensions:
		return withExtensions(i.Problem)

	case turns.Play:
		return onGuide(func(g *guide.Guide) { g.Move(i.Move) })
	case turns.FinishTurn:
		return onGuide((*guide.Guide).FinishTurn)
	case turns.SwitchPicture:
		return onGuide((*guide.Guide).SwitchPicture)
	case turns.Undo:
		return undo{}
	case turns.StartAgain:
		return onGuide((*guide.Guide).StartAgain)
	case turns.Back:
		return previousStop{}
	case turns.Hint:
		return showHint{}
	case turns.PlaySolution:
		return onGuide((*guide.Guide).PlaySolution)
	case turns.PlayOnRealRaft:
		return onGuide((*guide.Guide).PlayOnRealRaft)

	case dialog.Perform:
		return closing{pressCommand(i.Command.ID)}

	case rulelist.Watch:
		return watchRule{i.Rule}
	case rulelist.OpenPuzzle:
		return openListed{i.Puzzle, savedStep}
	case rulelist.Preset:
		return acts(i)

	case dialog.Visit:
		return visit{event: i.Event}

	case dialog.SwitchFuture:
		return closing{switchFuture{i.Future}}
	case dialog.RenameFuture:
		return renameFuture{i.Future}
	case dialog.DeleteFuture:
		return deleteFuture{future: i.Future}

	case dialog.OpenFile:
		return openFile(i)

	case setup.Change:
		return changeSetup(i)

	case more.Move:
		return moveSlider(i)
	case more.Set:
		return act(i)
	case more.SetAppends:
		return setFire(i)
	case more.Fold:
		return fold(i)

	case choices.StartOperations:
		return operate(i)

	case timeline.BeginDrag:
		return beginDrag{}
	case timeline.EndDrag:
		return endDrag{}
	case timeline.Scrub:
		return scrub(i)
	case timeline.Switch:
		return switchFuture{i.Future}

	case popup.Choose:
		return fromMenu{translate(i.Intent)}

	case topbar.OpenMenu:
		return buttonMenu(topbar.MenuID, ours, (*Shell).programItems)
	case topbar.ListViews:
		return viewsMenu()
	case topbar.ShowView:
		return showTab{tab(i)}
	case topbar.ShowVerdict:
		return showVerdict{}
	case topbar.FreePlay:
		return leaveForFreePlay{}

	case bar.ListSpeeds:
		return speedMenu()
	case bar.AskTime:
		return showDialog{dialogTime}
	case bar.GoToEnd:
		return toRecordingEnd{}

	case headline.Next:
		return nextStop{}
	case headline.Previous:
		return previousStop{}
	case headline.GoToStop:
		return toStop(i)
	case headline.Predict:
		return predict(i)
	case headline.Hint:
		return showHint{}
	case headline.Leave:
		return leaveStops{}

	case rulelesson.Switch:
		return switchLesson{}
	case rulelesson.Close:
		return endLesson{}

	case address.Save:
		return saveText(i)
	case address.Copy:
		return copyText(i)
	case address.Fail:
		return fail(i)
	}
	panic(fmt.Sprintf("shell: translate has no case for the intent %T", i))
}

// panelChange is a function with which a panel changes its own state.
type panelChange func()

func (change panelChange) apply(*model) { change() }

// perform applies the intent of a panel, unless it is nil.
func (m *model) perform(i widget.Intent) {
	if i != nil {
		translate(i).apply(m)
	}
}

// request is like perform, for the input of a tick. It also asks for a new layout.
func (s *Shell) request(i widget.Intent) {
	if i != nil {
		s.Apply(translate(i))
	}
}
