//go:build !unix

package webstart

// killGoCommands does nothing here. Ctrl+C reaches every process in a console, and in other cases each compiler exits
// once it finishes its package.
func killGoCommands() {}
