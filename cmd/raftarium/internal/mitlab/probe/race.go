//go:build race

package probe

// raceDetectorOn reports that the race detector is on. The probe then does not read the student's structs,
// and avoids synchronization that would hide races.
const raceDetectorOn = true
