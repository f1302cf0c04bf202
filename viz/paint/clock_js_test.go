package paint

import (
	"syscall/js"
	"time"
)

// processorTime returns the processor time of Node.js.
func processorTime() time.Duration {
	use := js.Global().Get("process").Call("cpuUsage")
	return time.Duration(use.Get("user").Float()+use.Get("system").Float()) * time.Microsecond
}
