// Package app is the visualizer: a window, or a page of a browser, in which a cluster runs and can
// be broken. Package shell contains the whole interface and needs no display. This package reads
// the input devices, paints, and connects the shell to the platform.
//
// A program that imports this package links Ebitengine, which cannot run under Node.js.
package app

import (
	"errors"
	"fmt"
	"time"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	_ "raftarium/viz/text/system" // captions in any script
)

// Options configure the visualizer.
type Options struct {
	// Code is the Raft, server and client code to run.
	Code cluster.Code
	// Scenario is the run to open. If it is nil, a new cluster of five servers opens; in a browser,
	// the run in the address of the page opens.
	Scenario *script.Scenario
	// Name is the name of the run: its file name.
	Name string
	// At is the virtual time at which the run opens, paused. 0 opens it at the start, running.
	At time.Duration
	// Address is the part of a link after its "#". If it is not "", it replaces Scenario and At.
	Address string
	// Library replaces the built-in scenarios if it is not nil.
	Library []scenarios.Scenario
	// Course identifies Library in the saved progress. If it is "", the first scenario does.
	Course string
	// Dir is the directory for scenario files and pictures on a desktop. "" is the working
	// directory.
	Dir string
	// State names a file for tests that press the real controls of the window. The state of the run
	// and the nodes of the interface are written to it as JSON, ten times a second. "" writes
	// nothing.
	State string
	// Browse opens a web page on a desktop. If it is nil or fails, the window shows the address.
	Browse func(address string) error
	// Done closes the window when it is closed. If it is nil, only the user closes the window.
	Done <-chan struct{}
	// Width and Height are the size of the window in points, for tests and pictures. 0, 0 restores
	// the last size.
	Width, Height int
}

// ErrNoDisplay reports that there is no display for a window, or that a graphics library is
// missing.
var ErrNoDisplay = errors.New("no display")

// Run opens the visualizer and returns when it is closed. The error is an [ErrNoDisplay] if there
// is no display.
func Run(o Options) error {
	g, err := newGame(o)
	if err != nil {
		return err
	}
	return g.run()
}

// displayError wraps an error of Ebitengine in [ErrNoDisplay].
func displayError(err error) error {
	return fmt.Errorf("%w: %v", ErrNoDisplay, err)
}
