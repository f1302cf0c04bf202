// Package cpu measures processor time for benchmarks. Other programs change it less than real time.
package cpu
