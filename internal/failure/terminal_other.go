//go:build !windows

package failure

import "os"

// enableColors has nothing to do: terminals outside Windows already interpret ANSI escapes.
func enableColors(*os.File) bool { return true }
