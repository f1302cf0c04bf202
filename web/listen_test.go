package web

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strings"
	"testing"

	"raftarium/internal/host/webstart"
	"raftarium/internal/testutil/expect"
)

func TestListenOnABusyPortSuggestsAnother(t *testing.T) {
	ln, err := webstart.Listen(t.Context(), "0")
	if err != nil {
		t.Fatalf("listening on port 0: %v", err)
	}
	defer ln.Close()
	if !IsLoopback(ln) {
		t.Errorf("a port alone listens on %v, want a loopback address", ln.Addr())
	}
	_, err = webstart.Listen(t.Context(), ln.Addr().String())
	expect.Contains(t, "the error of the second Listen", fmt.Sprint(err), ln.Addr().String()+" is in use", "--addr 127.0.0.1:")
}

func TestInvalidAddressesAreRefused(t *testing.T) {
	for addr, want := range map[string]string{
		":8777":           "every network",
		"nonsense":        "host:port",
		"127.0.0.1:99999": "no port",
		"127.0.0.1:http":  "no port",
		"":                "host:port",
		"99999":           "host:port",
	} {
		_, err := webstart.Listen(t.Context(), addr)
		var bad *webstart.AddrError
		if !errors.As(err, &bad) {
			t.Errorf("Listen(%q) returned %T (%v), want an *AddrError", addr, err, err)
		}
		expect.Contains(t, fmt.Sprintf("the error of Listen(%q)", addr), fmt.Sprint(err), want)
	}
}

// Nobody can connect to the address 0.0.0.0 or [::].
func TestAListenerOnAllInterfacesHasAddressesToOpen(t *testing.T) {
	own := []netip.Addr{netip.MustParseAddr("192.0.2.7"), netip.MustParseAddr("2001:db8::7")}
	for at, want := range map[string][]string{
		"0.0.0.0:8777": {"http://192.0.2.7:8777/"},
		"[::]:8777":    {"http://192.0.2.7:8777/", "http://[2001:db8::7]:8777/"},
	} {
		local, others := urlsOnAllInterfaces(netip.MustParseAddrPort(at), own)
		expect.Equal(t, at+": local URL", local, "http://127.0.0.1:8777/")
		expect.DeepEqual(t, at+": URLs for other machines", others, want)
	}
	for _, addr := range []string{"0.0.0.0:0", "[::]:0", "127.0.0.1:0", "localhost:0"} {
		ln, err := webstart.Listen(t.Context(), addr)
		if err != nil {
			t.Fatalf("listening on %s: %v", addr, err)
		}
		local, others := Addresses(ln)
		_, port, _ := net.SplitHostPort(ln.Addr().String())
		expect.Equal(t, addr+": local URL", local, "http://127.0.0.1:"+port+"/")
		if IsLoopback(ln) && len(others) > 0 {
			t.Errorf("%v: got the URLs %q for other machines, want none for a loopback listener", addr, others)
		}
		for _, one := range others {
			for _, unreachable := range []string{"0.0.0.0", "[::]", "127."} {
				if strings.Contains(one, unreachable) {
					t.Errorf("%v: got %v for other machines, want no %q in it, which they can't reach", addr, one, unreachable)
				}
			}
		}
		ln.Close()
	}
}
