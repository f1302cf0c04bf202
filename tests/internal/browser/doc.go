// Package browser operates the real page in a real browser. It serves the program in the same way
// as `raftarium web` and opens it in a headless Chromium. It operates mouse, touch screen and
// keyboard, and reads the state through window.raftarium. The tests press the real controls.
// tests/tools/pictures takes the pictures of the documentation with this package.
//
// A browser is slow, so test a rule of the interface in viz/app/shell. Add at most one case here, which
// shows that the page is connected to it.
//
// One short test each runs in Firefox and in WebKitGTK, with the mouse of a virtual display.
//
// No test waits for a fixed time. A gesture waits for some frames between its parts, because the
// program reads the input devices once per frame. Then the test polls for the effect of the
// gesture.
//
// The package needs the build tag "slow", because its library takes long to compile:
//
//	go test -tags slow ./tests/internal/browser
package browser
