package app

import "syscall/js"

// A page in which nothing moves needs no frames, and should use no battery. So the game stops the frames
// while the shell is idle, and each call from JavaScript starts them again.

// sleep stops or continues the frames of the page: see web/page/sleep.js. It reports whether the page
// sleeps now.
func (h *pageHost) sleep(on bool) bool {
	_, canSleep := h.call("sleep", on)
	return on && canSleep
}

// callback returns a function for JavaScript that wakes the page. Use it in place of js.FuncOf, because
// the effect of a call needs a frame.
func (h *pageHost) callback(f func(this js.Value, args []js.Value) any) js.Func {
	return js.FuncOf(func(this js.Value, args []js.Value) any {
		h.sleep(false)
		return f(this, args)
	})
}
