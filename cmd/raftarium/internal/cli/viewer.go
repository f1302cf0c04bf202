package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

// ShowRecording opens a recording in the window, or in the browser if the window can't be opened.
func ShowRecording(cmd *cobra.Command, file string, atFailure bool) error {
	root := cmd.Root()
	web, _, err := root.Find([]string{"web"})
	if err != nil {
		return err
	}
	for _, viewer := range []*cobra.Command{root, web} {
		if atFailure {
			if err := viewer.Flags().Set("at", "violation"); err != nil {
				return err
			}
		}
		if viewer == web {
			reason, _, _ := strings.Cut(err.Error(), "\n")
			fmt.Fprintf(cmd.ErrOrStderr(), "note: %s\nBuilding the page for a browser instead. Its address follows; press Ctrl+C to stop.\n", reason)
		}
		viewer.SetContext(cmd.Context())
		if err = viewer.RunE(viewer, []string{file}); err == nil || cmd.Context().Err() != nil {
			return nil
		}
	}
	return err
}
