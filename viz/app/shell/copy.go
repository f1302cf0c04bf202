package shell

import (
	"errors"

	"raftarium/viz/internal/widget"
)

// ErrCopyPending is the result of a [Linker] that learns only later whether a copy has succeeded.
// The host then applies [CopyEnded].
var ErrCopyPending = errors.New("the copy has not ended")

// CopyEnded reports the result of the last copy. Err is nil if the text is on the clipboard.
type CopyEnded struct{ Err error }

// copyReport contains the messages for both results of a copy.
type copyReport struct {
	success string
	failure string      // the title of the dialog
	remedy  widget.Item // its button
}

// copyText puts a text on the clipboard, and reports the result as soon as it is known.
func (m *model) copyText(host Linker, text string, report copyReport) {
	m.copying = &report
	err := host.Copy(text)
	if !errors.Is(err, ErrCopyPending) {
		CopyEnded{err}.apply(m)
	}
}

func (i CopyEnded) apply(m *model) {
	report := m.copying
	m.copying = nil
	switch {
	case report == nil:
	case i.Err != nil:
		offer(report.failure, i.Err.Error(), report.remedy.Label, report.remedy.Intent).apply(m)
	default:
		m.say(report.success, false)
	}
}
