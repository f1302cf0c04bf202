package probe

import (
	"fmt"
	"io"
	"math/rand"
	"reflect"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/lab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The student's Raft, as Register describes it.
var (
	makeRaft, makePersister reflect.Value
	roles                   = map[int]int{} // by the value of the student's constant
)

// Register names the functions Make and MakePersister, and the constants for roles.
func Register(raft, persister any, constants map[string]any) {
	makeRaft, makePersister = reflect.ValueOf(raft), reflect.ValueOf(persister)
	for name, value := range constants {
		role, _ := job.RoleOf(name)
		if n := number(reflect.ValueOf(value)); n != tape.Unknown {
			if other, ok := roles[n]; ok && other != role {
				role = tape.Unknown
			}
			roles[n] = role
		}
	}
}

// Enter assigns the calling goroutine to a Raft during a call of the service, such as Start.
func Enter(raft any) (leave func()) {
	found, ok := byRaft.Load(raft)
	if !ok || running() == found {
		return func() {}
	}
	l := found.(*life)
	defer locked()()
	if l.entered++; l.entered == 1 {
		l.returned = now()
	}
	restore := l.enter()
	return func() {
		restore()
		defer locked()()
		l.entered, l.returned = l.entered-1, now()
	}
}

// Writes precedes an assignment to a field.
func Writes(f job.Field) {
	if l := running(); l != nil && !racing {
		at := caller(0)
		defer locked()()
		l.wrote[f] = at
		l.reader.rewritten = l.reader.rewritten || f == job.Log
		l.touched.Store(true)
		wake()
	}
}

// Offer returns the function through which a value passes before it is sent on ch. The channel
// itself stays in place, because a relay would hide deadlocks.
func Offer[T any](ch chan<- T) func(T) T {
	l := running()
	if l == nil || reflect.ValueOf(ch).UnsafePointer() != l.applyCh {
		return func(v T) T { return v }
	}
	at := caller(0)
	return func(v T) T {
		l.stall(at)
		m := readApply(reflect.ValueOf(v))
		defer locked()()
		if l.applySite = at; task.Course && m.isCommand {
			highestApplied = max(highestApplied, m.index)
			l.record(tape.Event{Kind: tape.Apply, N: m.index, Text: m.command})
		}
		return v
	}
}

// record records an event on the applyCh. The caller holds mu.
func (l *life) record(e tape.Event) {
	e.Server, e.Site = l.id, l.applySite.String()
	l.touched.Store(true)
	soon(func() {
		if l.visible() {
			emit(e)
		}
	})
}

// Loop watches one execution of a for statement. A loop that polls without sleeping works in real
// time, but would stop virtual time. So it sleeps after many turns at one instant, and then after
// fewer and fewer.
type Loop struct {
	turns, allowed int
	at             time.Duration
}

// Turn is called after each iteration.
func (p *Loop) Turn() {
	const most, fewest = 4096, 2
	if t := now(); t != p.at || p.allowed == 0 {
		*p = Loop{at: t, allowed: most}
	}
	if p.turns++; p.turns < p.allowed || !started.Load() {
		return
	}
	if p.allowed == fewest+1 {
		if at := caller(0).String(); at != "" {
			mu.Lock()
			warn("busy loop", "A loop never sleeps or blocks. It was slowed down, so that virtual time can pass.", at)
			mu.Unlock()
		}
	}
	Sleep(time.Millisecond)
	*p = Loop{at: now(), allowed: max(p.allowed*7/8, fewest)}
}

// Now replaces time.Now. During the initialization of packages, it returns the start of the run.
func Now() time.Time {
	if !started.Load() {
		return epoch
	}
	return time.Now()
}

// Sleep replaces time.Sleep. Like a real sleep, it takes a little longer than requested: code
// relies on time.Since(start) > d afterwards.
func Sleep(d time.Duration) {
	time.Sleep(max(d, 50*time.Microsecond) + time.Microsecond)
	running().gate()
}

// AfterFunc replaces time.AfterFunc, whose goroutine would belong to no server.
func AfterFunc(d time.Duration, f func()) *time.Timer {
	l := running()
	return time.AfterFunc(d, func() {
		l.enter()
		l.gate()
		f()
	})
}

// GOMAXPROCS replaces runtime.GOMAXPROCS. A run is repeatable only on one thread.
func GOMAXPROCS(int) int { return 1 }

// Random replaces the Reader of crypto/rand.
var Random io.Reader = random{rand.New(rand.NewSource(int64(mix(task.Seed))))}

type random struct{ source *rand.Rand }

func (r random) Read(b []byte) (int, error) {
	defer locked()()
	return r.source.Read(b)
}

// Output replaces the standard output, and that of package log.
var Output io.Writer = output{}

type output struct{}

// Limits of the recorded output, in bytes.
const maxOutput, maxLine = 16 << 20, 300

var printed int

func (output) Write(b []byte) (int, error) {
	l := running()
	defer locked()()
	server := tape.None
	if l.visible() {
		server = l.id
	} else if l != nil {
		return len(b), nil
	}
	if printed > maxOutput {
		warn("too much output", fmt.Sprintf("The output after the first %d MB of a run is dropped.", maxOutput>>20))
		return len(b), nil
	}
	for line := range strings.Lines(string(b[:min(len(b), 64<<10)])) {
		if line = strings.TrimSpace(line[:min(len(line), maxLine)]); line != "" {
			printed += max(len(line), 64)
			emit(tape.Event{Kind: tape.Print, Server: server, Text: strings.Clone(line)})
		}
	}
	return len(b), nil
}

// Print replaces fmt.Print.
func Print(a ...any) (int, error) { return fmt.Fprint(Output, a...) }

// Printf replaces fmt.Printf.
func Printf(format string, a ...any) (int, error) { return fmt.Fprintf(Output, format, a...) }

// Println replaces fmt.Println.
func Println(a ...any) (int, error) { return fmt.Fprintln(Output, a...) }

// Exit replaces os.Exit.
func Exit(status int) { exit(fmt.Sprintf("os.Exit(%d)", status)) }

// Fatal replaces log.Fatal.
func Fatal(a ...any) { exit("log.Fatal: " + fmt.Sprint(a...)) }

// Fatalf replaces log.Fatalf.
func Fatalf(format string, a ...any) { exit("log.Fatal: " + fmt.Sprintf(format, a...)) }

// Fatalln replaces log.Fatalln.
func Fatalln(a ...any) { exit("log.Fatal: " + fmt.Sprintln(a...)) }

func exit(how string) {
	how = strings.TrimSpace(how[:min(len(how), maxLine)])
	f := tape.Finding{Rule: job.CourseTest, Text: "The tester ends the process with " + how}
	if at := caller(1).String(); at != "" || !task.Course {
		f = tape.Finding{Rule: job.Exit, Text: "Your code ends the process with " + how, Lines: []string{at}}
	}
	abort(f)
}

// abort ends the run with a failure, after the scheduler has recorded the current step.
func abort(f tape.Finding) {
	server := tape.None
	if l := running(); l.visible() {
		server = l.id
	}
	mu.Lock()
	if !started.Load() {
		fail(server, f)
	}
	soon(func() { fail(server, f) })
	mu.Unlock()
	select {}
}
