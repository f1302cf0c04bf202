// Package cpu measures processor time, for benchmarks and for the time limits of students' code. Other
// programs change it much less than real time.
package cpu
