//go:build !race

package probe

const raceDetectorOn = false
