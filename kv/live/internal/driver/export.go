//go:build !js

package driver

import (
	"strings"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
)

// pageSize limits an export page, in bytes. A single entry may exceed it.
const pageSize = 128 << 10

// export tracks one connection's progress through a copy of the store. The loop only clones the service, so a large
// store doesn't hold it up.
type export struct {
	clones chan kv.Server // sent by the loop
	begun  bool
	rest   []kv.KeyValue
}

// passClone hands a clone of service from the loop to the connection's goroutine, without blocking.
func (e *export) passClone(service kv.Server) {
	select {
	case e.clones <- service.Clone():
	default: // the client hasn't read the previous clone
	}
}

// nextPage handles a NextPage request.
func (e *export) nextPage(r *request) response {
	if len(e.clones) > 0 {
		var st kv.ServerStatus
		(<-e.clones).Inspect(&st)
		e.begun, e.rest = true, st.Keys
	}
	if !e.begun {
		return r.response(wire.Invalid, "no export has begun")
	}
	var page wire.Page
	for ; len(e.rest) > 0; e.rest = e.rest[1:] {
		next := &e.rest[0]
		if len(next.Value) == 0 || !strings.HasPrefix(next.Key, r.Key) {
			continue
		}
		if len(page) > 0 && len(page)+len(next.Key)+len(next.Value) > pageSize {
			break
		}
		page = page.Add(next.Key, next.Value)
	}
	response := r.response(kv.OK, "")
	response.Value = page
	return response
}
