//go:build !js

package app

import "raftarium/viz/app/shell"

// browser opens web pages for a desktop window. It works in the background, so that no frame waits for a server or a
// browser to start.
type browser struct {
	browse func(address string) error                    // see Options.Browse
	manual func(page string) (address string, err error) // see Options.Manual
	ended  chan shell.BrowseEnded
}

// maxPendingPages is how many results can wait for the next frame.
const maxPendingPages = 16

func newBrowser(o *Options) browser {
	return browser{browse: o.Browse, manual: o.Manual, ended: make(chan shell.BrowseEnded, maxPendingPages)}
}

// Browse starts to open a web page. It returns nil, because [browser.report] delivers any failure.
func (b *browser) Browse(address string) error {
	go func() { b.ended <- shell.BrowseEnded{Address: address, Opened: b.open(address)} }()
	return nil
}

// ServesManual reports whether the program has a manual.
func (b *browser) ServesManual() bool { return b.manual != nil }

// OpenManual starts to open a page of the manual.
func (b *browser) OpenManual(page string) {
	go func() {
		address, err := b.manual(page)
		b.ended <- shell.BrowseEnded{Address: address, IsManual: true, Err: err, Opened: err == nil && b.open(address)}
	}()
}

// open asks the user's browser to open address, and reports whether it succeeded.
func (b *browser) open(address string) bool { return b.browse != nil && b.browse(address) == nil }

// report passes any pending result to the shell.
func (b *browser) report(s *shell.Shell) {
	select {
	case result := <-b.ended:
		s.Apply(result)
	default:
	}
}
