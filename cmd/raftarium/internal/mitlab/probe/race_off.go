//go:build !race

package probe

const racing = false

func unordered(f func()) { f() }
