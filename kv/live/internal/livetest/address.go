package livetest

import (
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"runtime"
	"sync/atomic"
	"testing"
)

var ports atomic.Uint32

func init() { ports.Store(rand.Uint32N(20000)) }

// Address returns a free loopback address. Its port is below the ephemeral range, so no
// outgoing connection takes it while its server is down. On Linux, each test process has
// its own IP address.
func Address(t testing.TB) string {
	host := "127.0.0.1"
	if pid := os.Getpid(); runtime.GOOS == "linux" {
		host = net.IPv4(127, byte(pid>>16+1), byte(pid>>8), byte(pid)).String()
	}
	for range 100 {
		address := fmt.Sprintf("%s:%d", host, 10000+ports.Add(1)%20000)
		if l, err := net.Listen("tcp", address); err == nil {
			l.Close()
			AwaitRelease(t, address)
			return address
		}
	}
	t.Fatal("no free port on", host)
	return ""
}

// AwaitRelease waits until a closed listener's address is free. A process started by a parallel test holds a copy of
// every open socket between fork and exec.
func AwaitRelease(t testing.TB, address string) {
	t.Helper()
	Await(t, "the release of "+address, func() bool {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			conn.Close()
		}
		return err != nil
	})
}
