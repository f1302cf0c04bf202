package cli

// adviseLargePages does nothing: WebAssembly memory is one contiguous block.
func adviseLargePages([]byte) {}

// systemLimits returns the size of WebAssembly's address space, 4 GiB.
func systemLimits() []memoryLimit { return []memoryLimit{{4 << 30, "WebAssembly"}} }

// addressSpace reports no limit, because only Linux is asked for `ulimit -v`.
func addressSpace() (left, reserved uint64, limited bool) { return 0, 0, false }
