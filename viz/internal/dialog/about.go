package dialog

import (
	"raftarium/internal/format/link"
	"raftarium/viz/internal/widget"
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

// ManualServer is a host that serves the manual itself, once a page is needed.
type ManualServer interface {
	// ServesManual reports whether the program has a manual to serve.
	ServesManual() bool
	// OpenManual starts to open a page such as "book.html" in a browser, without blocking.
	OpenManual(page string)
}

// HasManual reports whether the host can serve the manual, or knows its URL.
func HasManual(host any) bool {
	if server, ok := host.(ManualServer); ok {
		return server.ServesManual()
	}
	return manualURL(host) != ""
}

// OpenPaper asks the host to open the paper. It returns nil on success, or else a message showing the URL.
func OpenPaper(host any) widget.Intent {
	if browse(host, paperURL) {
		return nil
	}
	return NoBrowser(host, paperURL)
}

// OpenManual is like [OpenPaper], but opens a manual page such as "exercises.html" at the URL that the host knows.
func OpenManual(host any, page string) widget.Intent {
	if manual := manualURL(host); manual != "" && browse(host, manual+page) {
		return nil
	}
	text := "This program doesn't include the book and the manual. If you have the full raftarium program, run\n\n" +
		"raftarium web\n\nand then open\n\n" + link.DefaultPage + "manual/" + page
	return widget.Message{Title: "The book and the manual", Text: text, Remedy: copyButton(host, "Copy this text", text)}
}

// NoBrowser returns the message for a page that the host couldn't open.
func NoBrowser(host any, url string) widget.Message {
	text := "raftarium can't start a browser here. Open this address in your browser:\n\n" + url
	return widget.Message{Title: "Open the page yourself", Text: text, Remedy: copyButton(host, "Copy the address", url)}
}

// copyButton returns a button that copies text, or the zero Item if the host has no clipboard.
func copyButton(host any, label, text string) widget.Item {
	if _, ok := host.(interface{ Copy(text string) error }); !ok {
		return widget.Item{}
	}
	return widget.Item{Label: label, Intent: CopyText{text}}
}

// CopyText is an intent to put a dialog's text on the clipboard.
type CopyText struct{ Text string }
