// Package subtests tells a test whether all of its subtests run.
package subtests

import (
	"flag"
	"strings"
)

// Filtered reports whether -run or -skip names subtests. A test that checks a total over its subtests should then omit
// that check, so that one seed can be rerun on its own.
func Filtered() bool {
	patterns := flag.Lookup("test.run").Value.String() + flag.Lookup("test.skip").Value.String()
	return strings.Contains(patterns, "/")
}
