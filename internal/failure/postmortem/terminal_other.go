//go:build !windows

package postmortem

import "os"

// enableColors has nothing to do: terminals outside Windows already interpret ANSI escapes.
func enableColors(*os.File) bool { return true }
