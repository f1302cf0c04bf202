//go:build race

package probe

// raceDetectorOn is true if the program was built with -race. The probe then doesn't read the student's structs,
// because the detector would flag those reads. It also avoids synchronization that would hide races.
const raceDetectorOn = true
