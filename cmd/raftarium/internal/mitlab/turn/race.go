//go:build race

package turn

import "runtime"

// Between hide and show, the race detector ignores the synchronization of the calling goroutine.
func hide() { runtime.RaceDisable() }
func show() { runtime.RaceEnable() }
