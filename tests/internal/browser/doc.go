// Package browser drives the real page in a real browser. [Serve] serves it as `raftarium web` does, [Start] launches a
// headless Chromium, and a [Page] sends mouse, touch and keyboard input to the real controls and reads the state
// through window.raftarium. tests/tools/pictures also uses it to take the documentation's screenshots.
//
// Browsers are slow, so test UI behaviour in viz/app/shell. Add at most one case here, to show that the page is wired
// up to it.
//
// The tests run in parallel, and each borrows a whole browser from a pool. Most use open, whose page draws no pixels and
// gets a program that is already compiled. The few that use openPlain load the page exactly as a user does.
//
// Firefox and WebKitGTK each get one short test, using the mouse on a virtual display.
//
// Tests never sleep for a fixed time. A gesture waits a few frames between its steps, because the program reads input
// once per frame, and the test then polls for the effect.
//
// The package needs the "slow" build tag, because chromedp takes a long time to compile:
//
//	go test -tags slow ./tests/internal/browser
package browser
