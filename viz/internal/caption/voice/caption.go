package voice

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// MaxCaptionLength is the maximum length of a caption, in characters.
const MaxCaptionLength = 104

// Tone says whether a caption is good or bad news, which determines its colour.
type Tone uint8

// The caption tones.
const (
	Neutral Tone = iota
	Good
	Warning
	Violated // the run violates one of Raft's properties
)

// Caption is the text above the cluster view, with its styling and highlights.
type Caption struct {
	Text    string
	Tone    Tone
	Marks   []Mark        // sorted and non-overlapping; callers must not modify them
	Subject Subject       // what to highlight
	About   story.Subject // what the link explains
	Link    string        // a label such as "Explain C", or ""
	// Next is the proposed step, whose button the visualizer highlights. Text may end with it: "Press Heal."
	Next Step
	// Target is the server that Next applies to, if Text names one.
	Target raft.ID
	// Button is the button to show if Next is PressButton.
	Button Button
}

// Button is a step of a recipe that has no control in the action bar.
type Button struct {
	Label string // "Time out S2 and S3"
	// Actions isn't empty. A client's operation is always the only action, and the caller chooses an Append's value.
	Actions []script.Action
}

// News is a caption that reports an event during playback, without its proposed step.
type News struct {
	Text         string
	At           netsim.Time // when the event happened
	Server       raft.ID     // the server that it's about, or None
	IsLeadership bool        // the event is an election, a win or a step-down
}

// Mark is a span of a caption that holds a server's name or an Append's letter.
type Mark struct {
	From, To  int        // the span is Text[From:To]
	Server    raft.ID    // 0 for a letter
	Operation facts.OpID // zero for a server
	Term      raft.Term  // the term of the letter's entry, or 0 if no entry is meant
}

// Subject identifies the things on screen that a caption is about. Unused fields are zero.
type Subject struct {
	Server    raft.ID
	Operation facts.OpID
	Index     raft.Index // a column in the log table
	Term      raft.Term  // the term of the entry in that column
	// Copies out of Voters store the entry, as in the badge "3 of 5". They're only set for an entry that can't commit,
	// or for a commit whose caption gives the same numbers.
	Copies, Voters int
}

// withProposal returns c with its text replaced by the first combination of wording and proposal that fits. It tries
// every wording before moving on to the next proposal.
func (c Caption) withProposal(wordings []phrase, proposals []phrase) (_ Caption, fits bool) {
	for _, proposal := range proposals {
		for _, wording := range wordings {
			if whole := compose("%v %v", wording, proposal); whole.length() <= MaxCaptionLength {
				c.Text, c.Marks = whole.text, whole.marks
				return c, true
			}
		}
	}
	return c, false
}
