package probe

import (
	"fmt"
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file implements the receiving side of labrpc, which looks up and calls RPC handlers.

// Service is an object with RPC handlers, such as a Raft.
type Service struct{ object reflect.Value }

// MakeService wraps object as a Service.
func MakeService(object any) *Service { return &Service{reflect.ValueOf(object)} }

// Server holds the handlers at one address. It is guarded by mu.
type Server struct {
	handlers map[string]reflect.Value // keyed by a name like "Raft.RequestVote"
	requests int                      // number of received requests
}

// MakeServer returns a server without services.
func MakeServer() *Server { return &Server{handlers: map[string]reflect.Value{}} }

// AddService registers the service's handlers.
func (s *Server) AddService(service *Service) {
	mu.Lock()
	defer mu.Unlock()
	t := service.object.Type()
	for i := range t.NumMethod() {
		method := t.Method(i)
		if !isHandler(method.Type) {
			continue
		}
		name := pointee(t).Name() + "." + method.Name
		s.handlers[name] = service.object.Method(i)
		// A site consists of return addresses, from which the runtime subtracts 1 to find the line.
		servers.handlerSites[name] = site{method.Func.Pointer() + 1}
	}
}

// isHandler applies the course's rule to a method type: a handler takes a receiver, the arguments and a pointer to the
// reply, and returns nothing.
func isHandler(method reflect.Type) bool {
	return method.NumIn() == 3 && method.NumOut() == 0 && method.In(2).Kind() == reflect.Pointer
}

// GetCount returns the number of received requests.
func (s *Server) GetCount() int {
	mu.Lock()
	defer mu.Unlock()
	return s.requests
}

// dispatch calls a handler, and returns its reply. args and the reply are pointers.
func (s *Server) dispatch(method string, args reflect.Value) reflect.Value {
	mu.Lock()
	handler, exists := s.handlers[method]
	mu.Unlock()
	if !exists {
		failAfterStep(job.Finding{Rule: job.Contract, Text: missingHandler(method)})
	}

	// The handler may take its arguments by value, or as another type that gob can convert them to.
	if wanted := handler.Type().In(0); wanted != args.Type() {
		converted := reflect.New(wanted)
		transfer(args, converted)
		args = converted.Elem()
	}
	reply := reflect.New(handler.Type().In(1).Elem())
	handler.Call([]reflect.Value{args, reply})
	return reply
}

// missingHandler explains why an RPC has no handler.
func missingHandler(method string) string {
	const rule = "A handler must be an exported method that takes the arguments and a pointer to the reply, and returns nothing."
	if thisJob.ChangedHandlers {
		return fmt.Sprintf("You changed which handlers labrpc accepts, so your code may work with go test. But `lab` uses its own labrpc, "+
			"which accepts only the handlers that the original labrpc accepts. It finds no handler for the RPC %q. %s", method, rule)
	}
	return fmt.Sprintf("The RPC %q has no handler. %s", method, rule)
}

// The 2026 tester runs each server as a process and calls it over sockets. The files in build/tester replace those
// processes and sockets, using the declarations below.

// Programs maps each server program to the function that starts its services. The key is the package name without its
// trailing 1, such as "kvraft" for kvraft1. Only init functions write the map.
var Programs = map[string]any{}

// SetDispatch makes s share another server's handlers.
func (s *Server) SetDispatch(to *Server) {
	mu.Lock()
	defer mu.Unlock()
	s.handlers = to.handlers
}

// Direct replaces a socket call. It bypasses the network, so the call doesn't appear on the tape. It returns false as
// soon as the given channel is closed, as if the process had been killed.
func (s *Server) Direct(method string, args, reply any, closed <-chan struct{}) bool {
	select {
	case <-closed:
		return false
	default:
	}

	copied, _ := clone(reflect.ValueOf(args))
	done := make(chan reflect.Value, 1)
	go func() {
		setProfilerLabel(nil) // the handler does not belong to the caller's server
		done <- s.dispatch(method, copied)
	}()
	select {
	case result := <-done:
		transfer(result, reflect.ValueOf(reply))
		return true
	case <-closed:
		return false
	}
}
