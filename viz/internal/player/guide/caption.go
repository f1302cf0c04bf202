package guide

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
)

// Caption is the text for the playhead, plus the stop it describes. It consists of a short lead such as "Predict", the
// main text, and extra lines in More. Stale means that it describes an earlier position.
type Caption struct {
	widget.Caption
	Stop    int             // NoStop before the first stop
	Choices []script.Choice // set for an open question
	Asked   int             // the question stop that the caption gives feedback on
	Kind    Kind
}

// Kind says where a caption's text comes from.
type Kind uint8

// The caption kinds.
const (
	Other    Kind = iota
	Note          // a note at its own time, feedback on an answer, or a task's success message
	Task          // an open task
	Question      // an open question
	Watching      // a question whose result the run is about to show
	Between       // between stops: what to watch for, or the script's latest action
)

// Variant is one of the captions that a stop may show, depending on the user's answer. The layout reserves space for
// the largest, so that the cluster view doesn't jump.
type Variant struct {
	Caption
	AllowsActions bool // the user can act on the run while this caption is shown
}
