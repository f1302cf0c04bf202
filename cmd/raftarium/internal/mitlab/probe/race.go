//go:build race

package probe

// raceDetectorOn reports that the program was built with -race. The probe then does not read the student's
// structs, because the detector would report these reads. It also avoids synchronization that would hide races.
const raceDetectorOn = true
