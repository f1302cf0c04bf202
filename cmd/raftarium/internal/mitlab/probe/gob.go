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

// Like the course's labrpc, the probe passes each request and reply through gob. So the sender and the
// receiver share no memory, and unexported fields do not arrive.

// gobStream copies values of one type. All messages of that type share it, because a new stream for each
// message would spend most of a run on compiling decoders. Its own mutex guards it.
type gobStream struct {
	sync.Mutex
	buffer  bytes.Buffer
	encoder *gob.Encoder // nil before the first message
	decoder *gob.Decoder
	// headerSize is the size of the type's description. The course sends it with each message, and some
	// of its tests count the bytes.
	headerSize int
}

// streams maps a reflect.Type to its *gobStream.
var streams sync.Map

// clone returns a pointer to the value that a receiver decodes from v, and the size of the message in bytes.
func clone(v reflect.Value) (copied reflect.Value, size int) {
	copied = reflect.New(pointee(v.Type()))
	return copied, transfer(v, copied)
}

// transfer encodes from, and decodes it into the pointer to. It returns the size of the message in bytes.
// It ends the run if gob cannot carry the value.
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
			Text:  fmt.Sprintf("An RPC cannot carry a %v: %v.", t, err),
			Lines: []job.Line{{Site: thisJob.Tree.Site(job.Stack(string(debug.Stack())), reportedCalls)}},
		})
	}
	return size
}

// transfer passes one value through the stream, and returns the size of the message in bytes.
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

// open prepares the stream for values of a type. An encoded zero value consists almost only of the type's
// description, so its size serves as that of the header.
func (s *gobStream) open(t reflect.Type) {
	if err := gob.NewEncoder(&s.buffer).EncodeValue(reflect.New(t)); err == nil {
		s.headerSize = s.buffer.Len()
	}
	s.buffer.Reset()
	s.encoder = gob.NewEncoder(&s.buffer)
	s.decoder = gob.NewDecoder(&s.buffer)
}

// warnOfLowerCase warns of each unexported field in the type of a message, and in the structs within it.
// depth is the level of nesting, from 0.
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
		warn("lower-case field", "An RPC does not carry fields with lower-case names. They arrive as zero.", t.Name()+"."+f.Name)
		mu.Unlock()
	}
}
