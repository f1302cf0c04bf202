package wire

import (
	"errors"
	"fmt"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"raftarium/internal/testutil/expect"
)

// synctest also fails if a goroutine outlives its connection.
func TestOnlyASilentPeerTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		left, right := net.Pipe()
		a, b := newConn(left), newConn(right)
		go a.writeLoop()
		time.AfterFunc(5*idleTimeout, func() { a.Send(Bytes("late")) })
		if got, err := b.Receive(10); string(got) != "late" {
			t.Errorf("Receive after pings = %q, %v; want \"late\"", got, err)
		}
		begun := time.Now()
		if _, err := a.Receive(10); !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("Receive from a silent peer returned %v, want a timeout", err)
		}
		if took := time.Since(begun); took > idleTimeout {
			t.Errorf("Receive from a silent peer took %v, want at most %v", took, idleTimeout)
		}
		a.Close()
	})
}

func TestCloseEndsTheWriter(t *testing.T) {
	for _, frames := range []int{0, 1, 3 * queueLength} {
		t.Run(fmt.Sprint(frames, " frames queued"), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				socket, _ := net.Pipe()
				c := newConn(socket)
				go c.writeLoop()
				for range frames {
					c.Send(make(Bytes, 1000))
				}
				synctest.Wait()
				c.Close()
				expect.Equal(t, "Send succeeds after Close", c.Send(Bytes("x")), false)
			})
		})
	}
}

func TestOnProgressIsCalledOnlyForPartialFrames(t *testing.T) {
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
			got, err := c.Receive(10)
			if string(got) != "abcd" {
				t.Errorf("frame in %d parts: Receive = %q, %v; want \"abcd\"", want+1, got, err)
			}
			expect.Equal(t, fmt.Sprintf("frame in %d parts: OnProgress calls", want+1), calls, want)
		}
	})
}

func TestPageThatIsCutShortIsRefused(t *testing.T) {
	page := Page{}.Add("key", []byte("value"))
	for n := 1; n <= len(page); n++ {
		var got string
		err := page[:n].Each(func(key, value string) error { got = key + "=" + value; return nil })
		where := fmt.Sprintf("a page's first %d of %d bytes (read %q, error %v): ", n, len(page), got, err)
		expect.Equal(t, where+"the pair was read", got == "key=value", n == len(page))
		expect.Equal(t, where+"the error is ErrFrame", errors.Is(err, ErrFrame), n < len(page))
	}
}
