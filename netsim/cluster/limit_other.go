//go:build !js

package cluster

// defaultMemory is the memory limit of an interactive run, in bytes.
const defaultMemory = 2<<30 - 1
