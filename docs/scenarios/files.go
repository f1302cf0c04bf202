// Package scenarios embeds the built-in scenario files. Package internal/teach/scenarios reads and searches them.
package scenarios

import "embed"

// Files holds the scenario files.
//
//go:embed *.txt
var Files embed.FS
