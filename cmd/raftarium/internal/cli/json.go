package cli

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"io"

	"raftarium/internal/failure"
)

// PrintJSON writes v as indented JSON, with control characters escaped.
func PrintJSON(w io.Writer, v any) error {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return fmt.Errorf("writing JSON: %w", err)
	}
	_, err = fmt.Fprintln(w, failure.Sanitize(string(text)))
	return err
}
