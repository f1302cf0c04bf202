// Package shell is the interface without a device: it connects the player, the panels and the
// commands. It imports neither Ebitengine nor syscall/js, so that all of it is tested without a
// display.
//
// In each tick, a [Shell] receives the input and finds the target in the tree of the last layout.
// It turns the input into intents and applies them. Then it advances virtual time. After the ticks
// of a frame, it lays itself out again. The window paints the draw list only if it differs from the
// last one.
//
// The panels are packages in viz/internal, and know nothing of the shell: see package widget there.
// The shell's own parts are:
//
//   - the model and its run: model.go and run.go, with owner.go for the calls from the player
//   - the input: pointer.go, keyboard.go and commands.go, with intents.go, which applies the intents of panels
//   - the layout: layout.go, and a file for each panel that fills its input, such as bar.go or drawer.go
//   - the table of dialogs: dialog.go, with form.go for those that take a text
//   - the opening of links, files and new runs: opening.go, which address.go, scenario.go and restart.go call
//
// Package onscreen decides which toast, menu, dialog, drawer and tab are open.
//
// Every change of the cluster is a script.Action that goes through travel.Run.Act.
package shell
