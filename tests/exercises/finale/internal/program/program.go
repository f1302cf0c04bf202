// Package program implements the finale's commands, which main.go lists. They parse arguments and print messages,
// leaving the real work to package driver. The largest is `test` (crashtest.go), which kills servers under load and
// then checks for lost or duplicated writes.
package program

import "raftarium/tests/exercises/lab"

// exercise names the finale. Its hunt uses exercise 7's features, which every student has by now.
var exercise = lab.Exercise{Name: "finale", Number: 7}
