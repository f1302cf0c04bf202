//go:build unix

package livetest_test

import (
	"net"
	"os/exec"
	"sync"
	"testing"

	"raftarium/kv/live/internal/livetest"
)

func TestAddressesAreFreeWhileProcessesStart(t *testing.T) {
	var starter sync.WaitGroup
	done := make(chan struct{})
	starter.Go(func() {
		defer close(done)
		for range 100 {
			if err := exec.Command("true").Run(); err != nil {
				t.Errorf("running the command true: %v", err)
			}
		}
	})
	defer starter.Wait()
	for {
		address := livetest.Address(t)
		for _, after := range []string{"Address returned it", "AwaitRelease"} { // a start and a restart
			l, err := net.Listen("tcp", address)
			livetest.NoError(t, "listening on an address that should be free after "+after, err)
			l.Close()
			livetest.AwaitRelease(t, address)
		}
		select {
		case <-done:
			return
		default:
		}
	}
}
