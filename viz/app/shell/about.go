package shell

import "raftarium/viz/internal/dialog"

// openPaper opens the paper in a browser, or else shows its address.
type openPaper struct{}

func (openPaper) apply(m *model) { m.perform(dialog.OpenPaper(m.host)) }

// openManual opens a page of the manual, such as "exercises.html", or else says where it is.
type openManual struct{ page string }

func (i openManual) apply(m *model) { m.perform(dialog.OpenManual(m.host, i.page)) }
