// Package program contains the commands of the finale. They parse the arguments and print the
// messages, and package driver does the work.
package program

import "raftarium/tests/exercises/lab"

// exercise gives the finale its name. Its hunt uses the features of exercise 7, which every
// student has at this point.
var exercise = lab.Exercise{Name: "finale", Number: 7}
