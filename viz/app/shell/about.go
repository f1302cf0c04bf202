package shell

import "raftarium/web/link"

// paperAddress is the extended version of the Raft paper, to which all section numbers refer.
const paperAddress = "https://raft.github.io/raft.pdf"

const aboutText = `Raft is a consensus algorithm. It keeps the copies of a service on several servers in agreement, so that the service works while a majority of them is up and connected.

raftarium runs complete Raft servers, and a key-value store on top of them, in a simulated network. Checkers watch every event. Nothing that you do here leaves your device.

Diego Ongaro and John Ousterhout describe Raft in "In Search of an Understandable Consensus Algorithm". Sections such as §5.4 refer to that paper.

raftarium is free software under the MIT licence.`

// browser is a [Host] that can show a web page beside the program.
type browser interface {
	Browse(address string) error
}

var paperItem = menuItem{Label: "Read the Raft paper", Intent: openPaper{}}

// showAbout says what Raft and raftarium are.
type showAbout struct{}

func (showAbout) apply(m *model) {
	m.offer("About raftarium", aboutText, paperItem.Label, paperItem.Intent)
	m.prose = true
}

// openPaper opens the paper in a browser, or else shows its address.
type openPaper struct{}

func (openPaper) apply(m *model) {
	if h, ok := m.host.(browser); ok && h.Browse(paperAddress) == nil {
		return
	}
	m.showError("The Raft paper", "No browser can be opened from here. The paper is at\n\n"+paperAddress)
}

// manualAddress returns the address of the manual's folder, or "" if the host has none.
func (m *model) manualAddress() string {
	if h, ok := m.host.(interface{ Manual() string }); ok {
		return h.Manual()
	}
	return ""
}

// openManual opens a page of the manual, such as "exercises.html", or else says where it is.
type openManual struct{ page string }

func (i openManual) apply(m *model) {
	folder := m.manualAddress()
	if h, ok := m.host.(browser); ok && folder != "" && h.Browse(folder+i.page) == nil {
		return
	}
	m.showError("The manual", "The manual is part of the web site. Run \"raftarium web\", and open\n\n"+link.DefaultPage+"manual/"+i.page)
}
