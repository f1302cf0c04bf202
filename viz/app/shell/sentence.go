package shell

import "raftarium/netsim/cluster/story"

// sentence is the text above the stage.
type sentence struct {
	text  string
	tone  tone
	about story.Subject // the target of the link
	link  string        // a label such as "Story of C", or ""
}

// sentenceNow returns the sentence at the playhead.
func (m *model) sentenceNow() sentence {
	if past, _ := m.notes(); len(past) > 0 {
		return sentence{text: past[len(past)-1].Text + "."}
	}
	return sentence{text: "All servers start as followers. The first election timer that runs out starts an election."}
}

// waits reports whether Auto holds time until the user acts or presses Play.
func (m *model) waits() bool { return false }
