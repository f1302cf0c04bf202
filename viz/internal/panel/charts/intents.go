package charts

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// The intents of the charts.
type (
	// SetWindow shows a range of time: see [Panel.SetWindow].
	SetWindow scene.Window
	// Scrub moves the playhead to a time.
	Scrub netsim.Time
	// PressPlot opens the explanation of [Panel.Picked].
	PressPlot struct{}
	// StoryIn makes a future the current one, and opens an explanation in it.
	StoryIn struct {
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
