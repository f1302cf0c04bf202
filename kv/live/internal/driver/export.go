//go:build !js

package driver

import (
	"strings"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
)

// pageSize limits the keys and values of a page, in bytes. A single entry may be larger.
const pageSize = 128 << 10

// export is the state that one connection reads. The loop only clones the service, so that a
// large store does not delay it.
type export struct {
	clones chan kv.Server // from the loop
	begun  bool
	rest   []kv.KeyValue
}

func (e *export) offer(service kv.Server) {
	select {
	case e.clones <- service.Clone():
	default: // the client has not read the previous one
	}
}

// nextPage answers a request of the kind NextPage.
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
