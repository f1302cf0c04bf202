// Package shell is the interface without a device: the model of the user's state, the intents that
// change it, and the layout that shows it. It imports neither Ebitengine nor syscall/js, so that
// all of it is tested without a display.
//
// In each frame, a [Shell] receives the input of a tick and finds the target in the tree of the
// last layout. It turns the input into intents and applies them. Then it advances virtual time and
// lays itself out again. The window paints the draw list only if it differs from the last one.
//
// The parts are:
//
//   - the run: run.go, with clock.go and seek.go for time, act.go for actions, and futures.go
//   - the panels, each with its state, layout and input: see panel.go
//   - the dialogs: see dialog.go
//
// Every change of the cluster is a script.Action that goes through travel.Run.Act.
package shell
