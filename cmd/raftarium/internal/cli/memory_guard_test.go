package cli

import (
	"testing"
)

func TestALargeAllocationIsRefusedWithoutFreeAddressSpace(t *testing.T) {
	const mb = 1 << 20
	for _, c := range []struct {
		name        string
		left, bytes uint64
		fits        bool
	}{
		{"the heap can grow", 700 * mb, 300 * mb, true},
		{"garbage has taken the addresses", 200 * mb, 300 * mb, false},
		{"there is no room for temporary copies", 400 * mb, 300 * mb, false},
		{"small blocks fit between the objects", 0, 10 * mb, true},
		{"the blocks exceed the limit", 2000 * mb, 700 * mb, false},
	} {
		guard := MemoryGuard{
			limit:         memoryLimit{1000 * mb, "the test"},
			used:          func() uint64 { return 100 * mb },
			addressesLeft: func() uint64 { return c.left },
		}
		if err := guard.CheckAlloc(c.bytes); OutOfMemory(err) == c.fits {
			t.Errorf("%s: %d MB fit, with 100 of 1000 MB used and %d MB of addresses left: got %t (error %v), want %t",
				c.name, c.bytes/mb, c.left/mb, !c.fits, err, c.fits)
		}
	}
}
