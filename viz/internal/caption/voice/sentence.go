package voice

import (
	"raftarium/kv"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

// Longest is the maximum length of a sentence, in characters.
const Longest = 104

// Tone says whether a caption is good or bad news, which decides on its colour.
type Tone uint8

// The tones.
const (
	Neutral Tone = iota
	Good
	Warning
	Violated // the run violates a property of Raft
)

// Sentence is the caption above the picture of the cluster.
type Sentence struct {
	Text    string
	Tone    Tone
	Marks   []Mark        // in the order of Text, without overlaps; the caller must not change them
	Subject Subject       // the things that the picture highlights
	About   story.Subject // the subject of the explanation that the link opens
	Link    string        // a label such as "Explain C", or ""
	// Next is the proposed step, whose button the visualizer highlights. Text may end with it: "Press Heal."
	Next Step
	// Target is the server whose button takes the step, if Text names one.
	Target raft.ID
}

// Mark is a part of a sentence that names a server, or an Append by its letter.
type Mark struct {
	From, To  int       // the part is Text[From:To]
	Server    raft.ID   // 0 for a letter
	Operation Operation // zero for a server
	Term      raft.Term // of the letter's log entry; 0 if the sentence is not about an entry
}

// Operation identifies an operation of a client.
type Operation struct {
	Client kv.ClientID
	Seq    uint64
}

// Subject has the things in the picture that a caption is about. Each field is zero if there is none.
type Subject struct {
	Server    raft.ID
	Operation Operation
	Index     raft.Index // of the logs, which show it as a column
	Term      raft.Term  // of the entry in that column
	// Copies is the number of the voters that store the entry, and Voters is the number of all: "3 of 5".
	// Only an entry that cannot commit has them, and a commit whose sentence has the same numbers.
	Copies, Voters int
}

// withProposal returns s with the text of a wording and a proposal. It takes the first proposal that fits together
// with any wording, and then the first such wording.
func (s Sentence) withProposal(wordings []phrase, proposals []phrase) (_ Sentence, fits bool) {
	for _, proposal := range proposals {
		for _, wording := range wordings {
			if whole := compose("%v %v", wording, proposal); whole.length() <= Longest {
				s.Text, s.Marks = whole.text, whole.marks
				return s, true
			}
		}
	}
	return s, false
}
