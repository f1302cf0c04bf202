//go:build !js

package cluster

// DefaultMemory is the memory limit of an interactive run, in bytes.
const DefaultMemory = 2<<30 - 1
