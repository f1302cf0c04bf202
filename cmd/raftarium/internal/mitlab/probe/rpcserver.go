package probe

import (
	"fmt"
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file has the receiving side of labrpc, which finds and calls the handler of an RPC.

// Service is an object with RPC handlers, such as a Raft.
type Service struct{ object reflect.Value }

// MakeService returns the service of an object.
func MakeService(object any) *Service { return &Service{reflect.ValueOf(object)} }

// Server has the handlers at one address. It is guarded by mu.
type Server struct {
	handlers map[string]reflect.Value // by a name like "Raft.RequestVote"
	requests int                      // number of received requests
}

// MakeServer returns a server without services.
func MakeServer() *Server { return &Server{handlers: map[string]reflect.Value{}} }

// AddService adds the handlers of a service.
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

// isHandler applies the course's rule for handlers to the type of a method: it takes a receiver, the
// arguments and a pointer to the reply, and has no result.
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
	const rule = "A handler is an exported method with an argument, a pointer to the reply, and no result."
	if thisJob.ChangedHandlers {
		return fmt.Sprintf("You have changed the handlers that labrpc accepts, so go test may run your code. But lab replaces labrpc, "+
			"and its replacement keeps the course's rule, which the RPC %q does not meet. %s", method, rule)
	}
	return fmt.Sprintf("The RPC %q has no handler. %s", method, rule)
}

// The tester of 2026 starts a process for each server and calls it through sockets. The files in
// build/tester replace these processes and sockets, and use the declarations below.

// Programs has the function that starts the services of each server program. The key is the name of its
// package without a final 1, such as "kvraft" for kvraft1. Only init functions write the map.
var Programs = map[string]any{}

// SetDispatch lets s use the handlers of another server.
func (s *Server) SetDispatch(to *Server) {
	mu.Lock()
	defer mu.Unlock()
	s.handlers = to.handlers
}

// Direct replaces a call through a socket. It calls a handler without the network, so the tape does not
// show the call. It returns false as soon as the channel closed is closed, as for a killed process.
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
