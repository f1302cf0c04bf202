package web

import (
	"errors"
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"
)

func TestAnAddressInUseIsNamedWithAFreeOne(t *testing.T) {
	ln, err := Listen(t.Context(), "0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	if !IsLoopback(ln) {
		t.Errorf("a port alone listens on %v", ln.Addr())
	}
	_, err = Listen(t.Context(), ln.Addr().String())
	if err == nil || !strings.Contains(err.Error(), ln.Addr().String()+" is in use") || !strings.Contains(err.Error(), "--addr 127.0.0.1:") {
		t.Errorf("err = %v", err)
	}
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
		_, err := Listen(t.Context(), addr)
		var bad *AddrError
		if !errors.As(err, &bad) || !strings.Contains(err.Error(), want) {
			t.Errorf("Listen(%q): %v, want %q", addr, err, want)
		}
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
		if local != "http://127.0.0.1:8777/" || !slices.Equal(others, want) {
			t.Errorf("%s: %s and %q, want %q", at, local, others, want)
		}
	}
	for _, addr := range []string{"0.0.0.0:0", "[::]:0", "127.0.0.1:0", "localhost:0"} {
		ln, err := Listen(t.Context(), addr)
		if err != nil {
			t.Fatal(err)
		}
		local, others := Addresses(ln)
		_, port, _ := net.SplitHostPort(ln.Addr().String())
		if local != "http://127.0.0.1:"+port+"/" || IsLoopback(ln) && len(others) > 0 {
			t.Errorf("%s: %s and %q", addr, local, others)
		}
		for _, one := range others {
			if strings.Contains(one, "0.0.0.0") || strings.Contains(one, "[::]") || strings.Contains(one, "127.") {
				t.Errorf("%s: other machines cannot open %s", addr, one)
			}
		}
		ln.Close()
	}
}
