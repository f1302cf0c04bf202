package cluster

import (
	"encoding/binary"
	"fmt"
)

// callMachine runs call, which invokes the named machine method. It returns a description of any panic, or "".
func callMachine(method string, call func()) (failure string) {
	defer func() {
		if r := recover(); r != nil {
			failure = fmt.Sprintf("panic in %s: %v", method, r)
		}
	}()
	call()
	return ""
}

// appendFramed appends a machine's state with a length prefix.
func appendFramed(b []byte, m interface{ AppendState([]byte) []byte }) []byte {
	const lengthSize = 4
	start := len(b)
	b = append(b, 0, 0, 0, 0) // placeholder for the length
	state := b
	failure := callMachine("AppendState", func() { state = m.AppendState(b) })
	if failure != "" {
		state = append(b, failure...)
	}
	binary.LittleEndian.PutUint32(state[start:], uint32(len(state)-start-lengthSize))
	return state
}
