package wire

import (
	"errors"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"
)

// synctest also fails if a goroutine outlives its connection.
func TestOnlyASilentPeerTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		left, right := net.Pipe()
		a, b := newConn(left), newConn(right)
		go a.write()
		time.AfterFunc(5*idleTimeout, func() { a.Send(Bytes("late")) })
		if got, err := b.Receive(10); string(got) != "late" {
			t.Errorf("after pings: %q, %v", got, err)
		}
		begun := time.Now()
		if _, err := a.Receive(10); !errors.Is(err, os.ErrDeadlineExceeded) || time.Since(begun) > idleTimeout {
			t.Errorf("without pings: %v after %v", err, time.Since(begun))
		}
		a.Close()
	})
}

func TestCloseEndsTheWriter(t *testing.T) {
	for _, frames := range []int{0, 1, 3 * queueLength} {
		synctest.Test(t, func(t *testing.T) {
			socket, _ := net.Pipe()
			c := newConn(socket)
			go c.write()
			for range frames {
				c.Send(make(Bytes, 1000))
			}
			synctest.Wait()
			if c.Close(); c.Send(Bytes("x")) {
				t.Error("a closed connection accepts a frame")
			}
		})
	}
}
