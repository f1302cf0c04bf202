package webstart

import (
	"net"
	"os"
	"syscall"
	"testing"
)

// Windows has its own numbers for socket errors.
func TestARefusedAddressIsReportedWithARemedy(t *testing.T) {
	for name, c := range map[string]struct {
		reason syscall.Errno
		free   string
		want   string
	}{
		"in use":                {syscall.EADDRINUSE, "127.0.0.1:9", "the address 127.0.0.1:1 is in use, perhaps by another raftarium web, or by a raftarium window that has opened the book or the manual: stop that program, or use 127.0.0.1:9, which is free: --addr 127.0.0.1:9"},
		"Windows, in use":       {10048, "127.0.0.1:9", "the address 127.0.0.1:1 is in use, perhaps by another raftarium web, or by a raftarium window that has opened the book or the manual: stop that program, or use 127.0.0.1:9, which is free: --addr 127.0.0.1:9"},
		"Windows, no free port": {10048, "", "the address 127.0.0.1:1 is in use, perhaps by another raftarium web, or by a raftarium window that has opened the book or the manual: stop that program, or choose another port with --addr"},
		"reserved":              {syscall.EACCES, "127.0.0.1:9", "the system reserves the port of 127.0.0.1:1: use 127.0.0.1:9, which is free: --addr 127.0.0.1:9"},
		"Windows, reserved":     {10013, "127.0.0.1:9", "the system reserves the port of 127.0.0.1:1: use 127.0.0.1:9, which is free: --addr 127.0.0.1:9"},
		"Windows, not local":    {10049, "", "the address 127.0.0.1:1 does not belong to this machine: use 127.0.0.1:1, or 0.0.0.0:1 for all addresses of this machine"},
		"no known remedy":       {syscall.EMFILE, "", "cannot listen on 127.0.0.1:1: listen: bind: " + syscall.EMFILE.Error()},
	} {
		err := &net.OpError{Op: "listen", Err: os.NewSyscallError("bind", c.reason)}
		if got := explainListenError("127.0.0.1:1", c.free, err).Error(); got != c.want {
			t.Errorf("%s: the message for errno %d:\n got %s\nwant %s", name, c.reason, got, c.want)
		}
	}
}
