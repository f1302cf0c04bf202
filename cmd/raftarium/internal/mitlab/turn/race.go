//go:build race

package turn

import "runtime"

// Between hide and show, the race detector ignores the calling goroutine's synchronization.
func hide() { runtime.RaceDisable() }
func show() { runtime.RaceEnable() }
