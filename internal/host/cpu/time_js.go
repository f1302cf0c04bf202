package cpu

import (
	"syscall/js"
	"time"
)

// Time returns the Node.js process's CPU time.
func Time() time.Duration {
	use := js.Global().Get("process").Call("cpuUsage")
	return time.Duration(use.Get("user").Float()+use.Get("system").Float()) * time.Microsecond
}
