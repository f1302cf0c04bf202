// Package desktop tests the real window. It starts the program under an X server, usually a private Xvfb, sends mouse
// and keyboard input through XTEST, and reads the state from the file named by RAFTARIUM_STATE.
//
// The tests run in parallel, each window on its own display. Only one test lets its window draw pixels, because that is
// slow without a GPU.
//
// Tests poll for a gesture's effect rather than sleeping for a fixed time.
package desktop
