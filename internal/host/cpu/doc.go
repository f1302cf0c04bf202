// Package cpu measures CPU time, for benchmarks and for time limits on students' code. It's much less sensitive to
// other programs than wall-clock time.
package cpu
