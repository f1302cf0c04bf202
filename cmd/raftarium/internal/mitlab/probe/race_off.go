//go:build !race

package probe

// raceDetectorOn is described in race.go.
const raceDetectorOn = false
