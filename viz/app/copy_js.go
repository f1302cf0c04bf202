package app

import (
	"errors"
	"syscall/js"

	"raftarium/viz/app/shell"
)

var errCopyRefused = errors.New("the browser does not allow it: try again, or pause the run and copy the address of the page")

// pageCopy has the state of the latest copy to the clipboard. A browser decides only later whether it
// allows a copy, so the page answers with a promise: see web/page/gesture.js.
type pageCopy struct {
	count  int              // the number of copies so far
	result *shell.CopyEnded // nil before the page's answer, and after the shell has got it
}

// Copy asks the page to copy a text. The shell gets the result in a later tick.
func (h *pageHost) Copy(text string) error {
	answer, ok := h.call("copy", text)
	if !ok {
		return errCopyRefused
	}
	h.copy = pageCopy{count: h.copy.count + 1}
	number := h.copy.count

	var ended js.Func
	ended = h.callback(func(_ js.Value, args []js.Value) any {
		ended.Release()
		if number != h.copy.count {
			return nil // a later copy has replaced this one
		}
		h.copy.result = &shell.CopyEnded{}
		if !args[0].Truthy() {
			h.copy.result.Err = errCopyRefused
		}
		return nil
	})
	answer.Call("then", ended)
	return shell.ErrCopyPending
}

// report gives the result of a copy to the shell, once.
func (c *pageCopy) report(s *shell.Shell) {
	if c.result != nil {
		s.Apply(*c.result)
		c.result = nil
	}
}
