//go:build js && viz

package command

import (
	"fmt"
	"os"

	"raftarium/viz/app"
)

// Main runs the visualizer in a browser. The page's URL specifies the run and its start time.
func Main(p Program) {
	if err := app.Run(app.Options{Code: p.Code}); err != nil {
		// The page's loader displays this message.
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
