//go:build race

package probe

import "runtime"

// racing reports that the race detector is on. The probe then does not read the student's structs,
// and avoids synchronization that would hide races.
const racing = true

// unordered calls f and hides its synchronization from the race detector.
func unordered(f func()) {
	runtime.RaceDisable()
	f()
	runtime.RaceEnable()
}
