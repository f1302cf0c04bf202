// Package desktop tests the real window. It starts the program under an X server, usually its own
// Xvfb. It operates the mouse and the keyboard through XTEST, and reads the state from the file
// that RAFTARIUM_STATE names.
//
// No test waits for a fixed time. Each polls for the effect of a gesture.
package desktop
