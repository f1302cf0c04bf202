package shell

import (
	"fmt"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/about"
	"raftarium/viz/internal/address"
	"raftarium/viz/internal/bar"
	"raftarium/viz/internal/bugreport"
	"raftarium/viz/internal/caption"
	"raftarium/viz/internal/cards"
	"raftarium/viz/internal/charts"
	"raftarium/viz/internal/choices"
	"raftarium/viz/internal/exam"
	"raftarium/viz/internal/feed"
	"raftarium/viz/internal/filelist"
	"raftarium/viz/internal/futurelist"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/keylist"
	"raftarium/viz/internal/library"
	"raftarium/viz/internal/logeditor"
	"raftarium/viz/internal/more"
	"raftarium/viz/internal/operations"
	"raftarium/viz/internal/popup"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/rulelesson"
	"raftarium/viz/internal/rulelist"
	"raftarium/viz/internal/setup"
	"raftarium/viz/internal/storypanel"
	"raftarium/viz/internal/timeline"
	"raftarium/viz/internal/tips"
	"raftarium/viz/internal/topbar"
	"raftarium/viz/internal/turns"
	"raftarium/viz/internal/verdict"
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
	case widget.ShowStory:
		return showStory{i.About}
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

	case *feed.Visit:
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
	case library.OpenPaper, about.ReadPaper:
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

	case storypanel.Visit:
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

	case keylist.Perform:
		return closing{pressCommand(i.Command.ID)}

	case rulelist.Watch:
		return watchRule{i.Rule}
	case rulelist.OpenPuzzle:
		return openListed{i.Puzzle, savedStep}
	case rulelist.Preset:
		return acts(i)

	case verdict.Visit:
		return visit{event: i.Event}

	case futurelist.Switch:
		return closing{switchFuture{i.Future}}
	case futurelist.Rename:
		return renameFuture{i.Future}
	case futurelist.Delete:
		return deleteFuture{future: i.Future}

	case filelist.Open:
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

	case operations.Start:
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

	case caption.Next:
		return nextStop{}
	case caption.Previous:
		return previousStop{}
	case caption.GoToStop:
		return toStop(i)
	case caption.Predict:
		return predict(i)
	case caption.Hint:
		return showHint{}
	case caption.Leave:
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
