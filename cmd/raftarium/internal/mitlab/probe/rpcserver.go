package probe

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"runtime/debug"
	"strings"
	"sync"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Service is an object with RPC handlers.
type Service struct{ object reflect.Value }

// MakeService returns the service of an object.
func MakeService(object any) *Service { return &Service{reflect.ValueOf(object)} }

// Server has the handlers at one address.
type Server struct {
	handlers map[string]reflect.Value
	calls    int
}

// MakeServer returns a server without services.
func MakeServer() *Server { return &Server{handlers: map[string]reflect.Value{}} }

// AddService adds the handlers of a service.
func (s *Server) AddService(v *Service) {
	defer locked()()
	t := v.object.Type()
	for i := range t.NumMethod() {
		if m := t.Method(i); m.Type.NumIn() == 3 && m.Type.NumOut() == 0 && m.Type.In(2).Kind() == reflect.Pointer {
			name := pointee(t).Name() + "." + m.Name
			s.handlers[name], handlerSites[name] = v.object.Method(i), site{m.Func.Pointer() + 1} // a site has return addresses
		}
	}
}

// GetCount returns the number of received requests.
func (s *Server) GetCount() int { defer locked()(); return s.calls }

// dispatch calls a handler. args and the result are pointers.
func (s *Server) dispatch(method string, args reflect.Value) reflect.Value {
	mu.Lock()
	h, ok := s.handlers[method]
	mu.Unlock()
	if !ok {
		failAfterStep(job.Finding{Rule: job.Contract, Text: missingHandler(method)})
	}
	if want := h.Type().In(0); want != args.Type() {
		converted := reflect.New(want)
		transfer(args, converted)
		args = converted.Elem()
	}
	reply := reflect.New(h.Type().In(1).Elem())
	h.Call([]reflect.Value{args, reply})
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

// gobStream passes values of one type through gob. A new stream for each message would spend most of
// a run on compiling decoders.
type gobStream struct {
	sync.Mutex
	buffer     bytes.Buffer
	encoder    *gob.Encoder
	decoder    *gob.Decoder
	headerSize int // size of the type's description, which the course sends with each message
}

var streams sync.Map

// clone returns a pointer to the value that a receiver decodes, and the size of the message.
func clone(v reflect.Value) (reflect.Value, int) {
	c := reflect.New(pointee(v.Type()))
	return c, transfer(v, c)
}

func transfer(from, to reflect.Value) (size int) {
	t := pointee(from.Type())
	known, ok := streams.Load(t)
	if !ok {
		known, _ = streams.LoadOrStore(t, new(gobStream))
		warnOfLowerCase(t, 0)
	}
	size, err := known.(*gobStream).transfer(from, to)
	if err != nil {
		failAfterStep(job.Finding{
			Rule: job.Contract, Text: fmt.Sprintf("An RPC cannot carry a %v: %v.", t, err),
			Lines: []job.Line{{Site: thisJob.Tree.Site(job.Stack(string(debug.Stack())), 2)}},
		})
	}
	return size
}

func (s *gobStream) transfer(from, to reflect.Value) (size int, err error) {
	s.Lock()
	defer s.Unlock()
	if s.encoder == nil {
		if gob.NewEncoder(&s.buffer).EncodeValue(reflect.New(pointee(from.Type()))) == nil {
			s.headerSize = s.buffer.Len()
		}
		s.buffer.Reset()
		s.encoder, s.decoder = gob.NewEncoder(&s.buffer), gob.NewDecoder(&s.buffer)
	}
	if err := s.encoder.EncodeValue(from); err != nil {
		return 0, err
	}
	size = s.headerSize + s.buffer.Len()
	return size, s.decoder.DecodeValue(to)
}

func warnOfLowerCase(t reflect.Type, depth int) {
	if t = pointee(t); t.Kind() == reflect.Slice {
		t = pointee(t.Elem())
	}
	if t.Kind() != reflect.Struct || depth > 3 || !strings.Contains(t.PkgPath(), "/") {
		return
	}
	for f := range t.Fields() {
		if f.IsExported() {
			warnOfLowerCase(f.Type, depth+1)
			continue
		}
		mu.Lock()
		warn("lower-case field", "An RPC does not carry fields with lower-case names. They arrive as zero.", t.Name()+"."+f.Name)
		mu.Unlock()
	}
}

// The tester of 2026 starts a process for each server and calls it through sockets. The files in
// build/tester replace both with the functions below.

// Programs has the function that starts the services of each program, by the name of its package
// without a final 1.
var Programs = map[string]any{}

// SetDispatch lets s use the handlers of another server.
func (s *Server) SetDispatch(to *Server) { defer locked()(); s.handlers = to.handlers }

// Forward is the tester's way from a process to the network. Here, servers have real ends.
func (e *ClientEnd) Forward(method string, _ []byte) ([]byte, bool) {
	Refuse("The tester forwards " + method + " from another process.")
	return nil, false
}

// Direct calls a handler without the network. It returns false when closed is closed.
func (s *Server) Direct(method string, args, reply any, closed <-chan struct{}) bool {
	select {
	case <-closed:
		return false
	default:
	}
	copied, _ := clone(reflect.ValueOf(args))
	done := make(chan reflect.Value, 1)
	go func() {
		setProfilerLabel(nil)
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

// Refuse ends a run that cannot be judged.
func Refuse(reason string) { failAfterStep(job.Finding{Rule: job.Unsupported, Text: reason}) }
