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
		go a.writeLoop()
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
			go c.writeLoop()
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

func TestOnlyAnIncompleteFrameIsProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		left, right := net.Pipe()
		c, calls := newConn(right), 0
		defer c.Close()
		c.OnProgress(func(int) { calls++ })
		frame := AppendFrame(nil, Bytes("abcd"))
		go func() {
			for _, part := range [][]byte{AppendFrame(nil, Bytes{}), frame, frame[:frameHeader+1], frame[frameHeader+1 : frameHeader+2], frame[frameHeader+2:]} {
				left.Write(part)
			}
		}()
		for _, want := range []int{0, 2} {
			if got, err := c.Receive(10); string(got) != "abcd" || calls != want {
				t.Errorf("%q, %v after %d calls, want %d", got, err, calls, want)
			}
		}
	})
}

func TestPageThatIsCutShortIsRefused(t *testing.T) {
	page := Page{}.Add("key", []byte("value"))
	for n := 1; n <= len(page); n++ {
		var got string
		err := page[:n].Each(func(key, value string) error { got = key + "=" + value; return nil })
		if whole := n == len(page); whole != (got == "key=value") || whole == errors.Is(err, ErrFrame) {
			t.Errorf("%d bytes: %q, %v", n, got, err)
		}
	}
}
