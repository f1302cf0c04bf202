package shell

import "strings"

// endedHelp names the controls that help after the end of a run.
const endedHelp = "Save keeps this run as a file, and New seed (N) starts another one. Its log stays short if you set the slider Snapshot, under More."

// ended is the answer to a control that lets time pass after the end of a run.
const ended = "The run has ended at its limit of memory. Start a new one."

// full reports whether the run has ended because it reached its limit of memory.
func (m *model) full() bool { return m.world.Full() != nil }

// checkFull stops time at the end of the run, and explains the end once.
func (m *model) checkFull() {
	err := m.world.Full()
	if err == nil {
		return
	}
	m.playing = false
	if m.toldFull {
		return
	}
	m.toldFull = true
	// The first sentence contains the reason and the limit. The rest is for the command line.
	reason, _, _ := strings.Cut(err.Error(), ". ")
	m.showError("The run has ended", strings.ToUpper(reason[:1])+reason[1:]+".\n\n"+endedHelp)
}

// refuse reports whether the run is full. If it is, refuse stops time and tells the user.
func (m *model) refuse() bool {
	if m.asking() {
		m.say(chooseFirst, false)
		return true
	}
	if !m.full() {
		return false
	}
	m.halt()
	m.say(ended, true)
	return true
}
