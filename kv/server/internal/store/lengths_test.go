package store

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
)

// The encoding of a length changes at 128 and 16,384 bytes, and a block ends at blockSize. The
// real service allows keys of up to 1,024 bytes.
func TestTreeKeepsKeysAndValuesOfEachLength(t *testing.T) {
	type lengths struct{ key, value int }
	var all []lengths
	for n := 1; n <= blockSize+1; n++ {
		all = append(all, lengths{n, 1}, lengths{5, n})
	}
	edges := []int{127, 128, 129, 255, 256, 257, blockSize - 1, blockSize, blockSize + 1, 16383, 16384, 16385}
	for _, key := range edges {
		for _, value := range edges {
			all = append(all, lengths{key, value})
		}
	}
	m := modelled{model: map[string]string{}}
	var keys []string
	for i, n := range all {
		key := (fmt.Sprintf("%04d", i) + strings.Repeat("k", n.key))[:n.key]
		value := bytes.Repeat([]byte{byte(i)}, n.value) // some bytes look like lengths
		m.store.Put([]byte(key), value)
		m.model[key] = string(value)
		keys = append(keys, key)
	}
	for i := range maxRecent { // moves the last keys into the tree too
		key := fmt.Sprint("later", i)
		m.store.Put([]byte(key), []byte("v"))
		m.model[key] = "v"
	}
	m.check(t, "after the Puts")
	for i, key := range keys {
		if got := m.store.Get([]byte(key)); string(got) != m.model[key] {
			t.Fatalf("%d-byte key, %d-byte value: Get differs from the Put %s", all[i].key, all[i].value, difference(got, []byte(m.model[key])))
		}
		m.store.Append([]byte(key), []byte("!"))
		m.model[key] += "!"
	}
	m.check(t, "after the Appends")
}
