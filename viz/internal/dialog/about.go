package dialog

import (
	"raftarium/viz/internal/widget"
	"raftarium/web/link"
)

// This file has the dialog About, and opens the web pages that the program links to. The host is the
// platform that runs the interface: a browser or a desktop window. Not every host can open a page or knows
// where the manual is, so the functions here test for those methods, and otherwise show the address as
// text.

// paperAddress is the extended version of the Raft paper, to which all section numbers refer.
const paperAddress = "https://raft.github.io/raft.pdf"

const aboutText = `Raft is a consensus algorithm. It keeps the copies of a service on several servers in agreement, so that the service works while a majority of them is up and connected.

raftarium runs complete Raft servers, and a key-value store on top of them, in a simulated network. Checkers watch every event. Nothing that you do here leaves your device.

Diego Ongaro and John Ousterhout describe Raft in "In Search of an Understandable Consensus Algorithm". Sections such as §5.4 refer to that paper.

raftarium is free software under the MIT licence.`

var paperItem = widget.Item{Label: "Read the Raft paper", Intent: widget.OpenPaper{}}

// BookItem is the link or menu entry that opens the book. Offer it only if [HasManual].
var BookItem = widget.Item{Label: "Read the book", Intent: widget.OpenManual{Page: "book.html"}}

// About is the dialog About.
var About = widget.Message{Title: "About raftarium", Text: aboutText, Prose: true, Remedy: paperItem}

// browser is a host that can show a web page beside the program.
type browser interface {
	Browse(address string) error
}

// browse reports whether the host has opened a web page.
func browse(host any, address string) bool {
	b, ok := host.(browser)
	return ok && b.Browse(address) == nil
}

// manualFolder returns the address of the manual's folder, or "" if the host has none.
func manualFolder(host any) string {
	if h, ok := host.(interface{ Manual() string }); ok {
		return h.Manual()
	}
	return ""
}

// HasManual reports whether the host knows the address of the manual.
func HasManual(host any) bool { return manualFolder(host) != "" }

// OpenPaper lets the host open the paper. If it cannot, the result is a message with the address.
func OpenPaper(host any) widget.Intent {
	if browse(host, paperAddress) {
		return nil
	}
	return widget.Message{Title: "The Raft paper", Text: "No browser can be opened from here. The paper is at\n\n" + paperAddress}
}

// OpenManual is like [OpenPaper], for a page of the manual such as "exercises.html".
func OpenManual(host any, page string) widget.Intent {
	if HasManual(host) && browse(host, manualFolder(host)+page) {
		return nil
	}
	const hint = "The manual is part of the web site. If you have the complete raftarium, run \"raftarium web\", and open\n\n"
	return widget.Message{Title: "The manual", Text: hint + link.DefaultPage + "manual/" + page}
}
