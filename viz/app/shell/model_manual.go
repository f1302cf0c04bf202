package shell

import (
	"strconv"

	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/widget"
)

// This file opens the book and the manual. A page links to them, but a desktop first has to start a server. That may
// take seconds, during which a dialog counts the time and the run goes on.

// manualWait is the state of a request that a [ManualServer] hasn't finished.
type manualWait struct {
	ticks       int
	fromLibrary bool // the progress dialog replaced the library
	shown       bool // model.message is the progress dialog
}

const (
	// progressDelay is how many ticks a request may take before its progress is shown. A running server needs fewer.
	progressDelay = TicksPerSecond / 4
	progressTitle = "Opening your browser…"
)

// openManual opens a page such as "book.html".
func (m *model) openManual(page string) {
	server, ok := m.host.(ManualServer)
	if !ok || !server.ServesManual() {
		m.perform(dialog.OpenManual(m.host, page))
		return
	}
	if m.manualWait == nil { // otherwise, an impatient user would get several tabs
		m.manualWait = new(manualWait)
		server.OpenManual(page)
	} else {
		m.showManualProgress()
	}
}

// tickManualWait updates the progress dialog, and reports whether it changed.
func (m *model) tickManualWait() bool {
	w := m.manualWait
	if w == nil {
		return false
	}
	w.ticks++
	switch {
	case w.ticks == progressDelay:
		m.showManualProgress()
	case w.ticks%TicksPerSecond == 0 && m.showsManualProgress():
		m.message = w.message()
	default:
		return false
	}
	return true
}

func (w *manualWait) message() widget.Message {
	text := "raftarium is preparing the book and the manual. They stay available until you close this window."
	return widget.Message{Title: progressTitle, Text: text + "\n\nTime so far: " + strconv.Itoa(w.ticks/TicksPerSecond) + " s", Prose: true}
}

// showManualProgress opens the progress dialog, unless the user is busy in a dialog other than the library.
func (m *model) showManualProgress() {
	if m.screen.Dialog() != onscreen.NoDialog && !m.screen.ShowsLibrary() {
		return
	}
	m.manualWait.fromLibrary = m.screen.ShowsLibrary()
	m.showMessage(m.manualWait.message())
	m.manualWait.shown = true
}

func (m *model) showsManualProgress() bool {
	return m.screen.Dialog() == onscreen.DialogMessage && m.manualWait != nil && m.manualWait.shown
}

// BrowseEnded reports the result of opening a web page in the background.
type BrowseEnded struct {
	Address  string
	IsManual bool  // it ends a call of [ManualServer].OpenManual
	Err      error // why the manual can't be served
	Opened   bool  // a browser has started
}

func (i BrowseEnded) apply(m *model) {
	if i.IsManual {
		m.endManualWait()
	}
	switch {
	case i.Err != nil:
		m.showError("The page was not opened", i.Err.Error())
	case !i.Opened:
		m.showMessage(dialog.NoBrowser(m.host, i.Address))
	default:
		m.say("Opened in your browser: " + i.Address)
	}
}

// endManualWait removes the progress dialog, and returns to the library if that was open.
func (m *model) endManualWait() {
	if m.showsManualProgress() {
		m.screen.CloseDialog()
		if m.manualWait.fromLibrary {
			m.screen.ShowDialog(onscreen.DialogLibrary)
		}
	}
	m.manualWait = nil
}

// copyDialogText copies text from a dialog. If that fails, another dialog offers to save it.
func (m *model) copyDialogText(text string) {
	save := widget.Item{Label: "Save the text as a file", Intent: address.Save{Name: "raftarium-message.txt", Text: text + "\n"}}
	m.copyText(address.Copy{Text: text, Success: "Copied the text.", Failure: "The text was not copied", Remedy: save})
}
