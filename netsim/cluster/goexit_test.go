package cluster

import (
	"fmt"
	"runtime"
	"testing"

	"raftarium/internal/testutil/expect"
)

// noticed calls work in a new goroutine, and returns the error that NoticeGoexit reported, if any.
func noticed(work func()) (reported error) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() { _ = recover() }()
		defer NoticeGoexit(func(err error) { reported = err })
		work()
	}()
	<-done
	return reported
}

func nextLine() string {
	_, _, line, _ := runtime.Caller(1)
	return fmt.Sprintf("(goexit_test.go:%d, in ", line+1)
}

func TestNoticeNamesTheLineThatEndedTheGoroutine(t *testing.T) {
	var place string
	for name, work := range map[string]func(){
		"a direct call": func() {
			place = nextLine()
			runtime.Goexit()
		},
		"a call through package testing": func() {
			place = nextLine()
			new(testing.T).SkipNow()
		},
		"a call during a panic": func() {
			defer func() {
				place = nextLine()
				runtime.Goexit()
			}()
			panic("first")
		},
		"a call before a recovered panic": func() {
			defer func() {
				defer func() { _ = recover() }()
				panic("second")
			}()
			place = nextLine()
			runtime.Goexit()
		},
	} {
		err := noticed(work)
		expect.Contains(t, "the error for "+name, fmt.Sprint(err), "runtime.Goexit "+place)
	}
}

func TestNoticeIgnoresAReturnAndAPanic(t *testing.T) {
	expect.Equal(t, "the error after a return", noticed(func() {}), nil)
	expect.Equal(t, "the error during a panic", noticed(func() { panic("no") }), nil)
}
