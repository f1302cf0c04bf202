package dialog

import (
	"raftarium/viz/internal/widget"
	"raftarium/web/link"
)

// This file implements the About dialog and opens external links. The host is the platform that runs the interface: a
// browser or a desktop window. Not every host can open a page or locate the manual, so these functions check for the
// optional methods and fall back to showing the URL.

// paperURL points to the extended version of the Raft paper, which all our section numbers refer to.
const paperURL = "https://raft.github.io/raft.pdf"

const aboutText = `Raft is a consensus algorithm. It keeps several servers in agreement, so that their service works as long as a majority of them are running and connected.

raftarium runs complete Raft servers, and a key-value store on top of them, in a simulated network. Checkers watch every event. Nothing that you do here leaves your device.

Diego Ongaro and John Ousterhout describe Raft in "In Search of an Understandable Consensus Algorithm". Sections such as §5.4 refer to that paper.

raftarium is free software under the MIT licence.`

var paperItem = widget.Item{Label: "Read the Raft paper", Intent: widget.OpenPaper{}}

// BookItem is the link or menu item that opens the book. Show it only if [HasManual] is true.
var BookItem = widget.Item{Label: "Read the book", Intent: widget.OpenManual{Page: "book.html"}}

// About is the About dialog.
var About = widget.Message{Title: "About raftarium", Text: aboutText, Prose: true, Remedy: paperItem}

// browser is a host that can open web pages.
type browser interface {
	Browse(address string) error
}

// browse asks the host to open url, and reports whether it succeeded.
func browse(host any, url string) bool {
	b, ok := host.(browser)
	return ok && b.Browse(url) == nil
}

// manualURL returns the manual's base URL, or "" if the host doesn't know it.
func manualURL(host any) string {
	if h, ok := host.(interface{ Manual() string }); ok {
		return h.Manual()
	}
	return ""
}

// HasManual reports whether the host knows the manual's URL.
func HasManual(host any) bool { return manualURL(host) != "" }

// OpenPaper asks the host to open the paper. It returns nil on success, or else a message showing the URL.
func OpenPaper(host any) widget.Intent {
	if browse(host, paperURL) {
		return nil
	}
	return widget.Message{Title: "The Raft paper", Text: "raftarium can't open a browser here. The paper is at\n\n" + paperURL}
}

// OpenManual is like [OpenPaper], but opens a manual page such as "exercises.html".
func OpenManual(host any, page string) widget.Intent {
	if HasManual(host) && browse(host, manualURL(host)+page) {
		return nil
	}
	const hint = "The manual is part of the website. If you have the full raftarium program, run \"raftarium web\", and open\n\n"
	return widget.Message{Title: "The manual", Text: hint + link.DefaultPage + "manual/" + page}
}
