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

// Like the course's labrpc, the probe passes each request and reply through gob, so the sender and receiver share no
// memory and unexported fields are dropped.

// gobStream copies values of one type. All messages of that type share it, because with a stream per message, most of a
// run would be spent compiling decoders. It is guarded by its own mutex.
type gobStream struct {
	sync.Mutex
	buffer  bytes.Buffer
	encoder *gob.Encoder // nil before the first message
	decoder *gob.Decoder
	// headerSize is the size of gob's type description. The course sends it with each message, and some of its tests
	// count the bytes.
	headerSize int
}

// streams maps a reflect.Type to its *gobStream.
var streams sync.Map

// clone returns a pointer to a gob-decoded copy of v, and the message size in bytes.
func clone(v reflect.Value) (copied reflect.Value, size int) {
	copied = reflect.New(pointee(v.Type()))
	return copied, transfer(v, copied)
}

// transfer copies a value through gob. The first argument is the source, and the second points to the destination. It
// returns the message size in bytes, and fails the run if gob rejects the value.
func transfer(from, to reflect.Value) (size int) {
	t := pointee(from.Type())
	stream, exists := streams.Load(t)
	if !exists {
		stream, _ = streams.LoadOrStore(t, new(gobStream))
		warnOfLowerCase(t, 0)
	}

	size, err := stream.(*gobStream).transfer(from, to)
	if err != nil {
		failAfterStep(job.Finding{
			Rule:  job.Contract,
			Text:  fmt.Sprintf("An RPC couldn't carry a value of type %v: %v.", t, err),
			Lines: []job.Line{{Site: thisJob.Tree.Site(job.Stack(string(debug.Stack())), reportedCalls)}},
		})
	}
	return size
}

// transfer passes one value through the stream and returns the message size in bytes.
func (s *gobStream) transfer(from, to reflect.Value) (size int, err error) {
	s.Lock()
	defer s.Unlock()
	if s.encoder == nil {
		s.open(pointee(from.Type()))
	}
	if err := s.encoder.EncodeValue(from); err != nil {
		return 0, err
	}
	size = s.headerSize + s.buffer.Len()
	return size, s.decoder.DecodeValue(to)
}

// open prepares the stream for type t. An encoded zero value is almost entirely type description, so its size
// approximates the header's.
func (s *gobStream) open(t reflect.Type) {
	if err := gob.NewEncoder(&s.buffer).EncodeValue(reflect.New(t)); err == nil {
		s.headerSize = s.buffer.Len()
	}
	s.buffer.Reset()
	s.encoder = gob.NewEncoder(&s.buffer)
	s.decoder = gob.NewDecoder(&s.buffer)
}

// warnOfLowerCase warns about unexported fields in message type t and its nested structs. depth starts at 0.
func warnOfLowerCase(t reflect.Type, depth int) {
	const deepest = 3
	t = pointee(t)
	if t.Kind() == reflect.Slice {
		t = pointee(t.Elem())
	}
	inLab := strings.Contains(t.PkgPath(), "/") // unlike time.Time, which encodes itself
	if t.Kind() != reflect.Struct || depth > deepest || !inLab {
		return
	}

	for f := range t.Fields() {
		if f.IsExported() {
			warnOfLowerCase(f.Type, depth+1)
			continue
		}
		mu.Lock()
		warn("lower-case field", "An RPC doesn't carry a field whose name starts with a lower-case letter, so the receiver sees its zero value.", t.Name()+"."+f.Name)
		mu.Unlock()
	}
}
