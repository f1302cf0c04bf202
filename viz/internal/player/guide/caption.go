package guide

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
)

// Caption is the text for the playhead, with the stop that it describes. It has a short lead, such as "Predict", a text,
// and further lines in More. A stale caption describes an earlier instant than the playhead.
type Caption struct {
	widget.Caption
	Stop    int             // NoStop before the first
	Choices []script.Choice // of an open question
	Asked   int             // the stop of the question to which the caption replies
	Kind    Kind
}

// Kind is the source of a caption's text.
type Kind uint8

// The kinds of captions.
const (
	Other    Kind = iota
	Note          // a note at its instant, a question with its reply, or the praise for a task
	Task          // an open task
	Question      // an open question
	Watching      // a question whose result the run is about to show
	Between       // between two stops: the thing to watch, or the latest action of the script
)

// Variant is a caption that a stop can show. The caption depends on the user's answer. The layout reserves the room of
// the largest variant, so that the picture does not jump.
type Variant struct {
	Caption
	Acts bool // the user can act on the run while it shows
}
