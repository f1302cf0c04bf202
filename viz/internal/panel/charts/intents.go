package charts

import (
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// The intents of the charts.
type (
	// SetWindow shows a range of time: see [Panel.SetWindow].
	SetWindow scene.Window
	// PressPlot opens the explanation of [Panel.Picked].
	PressPlot struct{}
	// ExplainIn makes a future the current one, and opens an explanation in it.
	ExplainIn struct {
		Future *travel.Future
		About  story.Subject
	}
	// HideCauses ends the emphasis on the causes of a violation.
	HideCauses struct{}
	// SkipQuestions leaves the lesson whose questions hide the other futures.
	SkipQuestions struct{}
	// OpenMenu opens a menu beside a button. It calls Items in each layout.
	OpenMenu struct {
		Button, Title string
		Items         func() []widget.Item
	}
)
