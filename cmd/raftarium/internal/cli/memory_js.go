package cli

// adviseLargePages does nothing: WebAssembly memory is one contiguous block.
func adviseLargePages([]byte) {}

// systemLimits returns the size of WebAssembly's address space, 4 GiB.
func systemLimits() []memoryLimit { return []memoryLimit{{4 << 30, "WebAssembly"}} }

// addressSpace reports no limit, because we only check `ulimit -v` on Linux.
func addressSpace() (left, reserved uint64, limited bool) { return 0, 0, false }
