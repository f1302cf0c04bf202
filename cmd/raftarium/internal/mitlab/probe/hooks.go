package probe

import (
	"io"
	"math/rand"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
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
		if n := readInt(reflect.ValueOf(value)); n != tape.Unknown {
			if other, ok := roles[n]; ok && other != role {
				role = tape.Unknown
			}
			roles[n] = role
		}
	}
}

// Enter assigns the calling goroutine to a Raft during a call of the service, such as Start.
func Enter(raft any, method string) (leave func()) {
	found, ok := byRaft.Load(raft)
	if !ok || raceDetectorOn && currentServer() == found {
		return func() {}
	}
	l := found.(*incarnation)
	defer locked()()
	if l.serviceCalls == 0 {
		l.lastProgress = now()
	}
	l.serviceCalls++
	call := l.beginCall(method)
	restore := l.adoptGoroutine()
	return func() {
		restore()
		defer locked()()
		l.serviceCalls, l.lastProgress = l.serviceCalls-1, now()
		l.endCall(call)
	}
}

// Writes precedes an assignment to a field.
func Writes(f job.Field) {
	if l := currentServer(); l != nil && !raceDetectorOn {
		l.noteWrite(f, caller(0))
	}
}

// Assigns precedes an assignment to any field, which may have a mapping.
func Assigns(name string) {
	for _, m := range thisJob.Fields {
		tracked := m.Field() < job.Tracked && m.Meaning != "entries"
		if l := currentServer(); tracked && l != nil && !raceDetectorOn && slices.Contains(m.Path(), name) {
			l.noteWrite(m.Field(), caller(0))
		}
	}
}

func (l *incarnation) noteWrite(f job.Field, at site) {
	defer locked()()
	l.writeSites[f] = at
	if f == job.Log && !l.reader.logAssigned {
		l.reader.logAssigned, l.firstLogWrite = true, at
	}
	l.mayHaveChanged.Store(true)
	wakeScheduler()
}

// Offer returns the function through which a value passes before it is sent on ch. The channel
// itself stays in place, because a relay would hide deadlocks.
func Offer[T any](ch chan<- T) func(T) T {
	l := currentServer()
	if l == nil || reflect.ValueOf(ch).UnsafePointer() != l.applyCh {
		return func(v T) T { return v }
	}
	at := caller(0)
	return func(v T) T {
		l.maybeStall(at, job.ApplySend)
		m := readApply(reflect.ValueOf(v))
		defer locked()()
		l.applySite = at
		serviceReceives := thisJob.Course || thisJob.Service // otherwise our driver receives and records it
		if serviceReceives && m.isCommand {
			l.lastSentIndex, highestApplied = m.index, max(highestApplied, m.index)
			l.recordOnApplyCh(tape.Event{Kind: tape.Apply, N: m.index, Text: m.command})
		} else if thisJob.Service && m.isSnapshot && m.index > 0 {
			l.recordOnApplyCh(snapshotRemark(l.globalID, m.snapshot))
			l.recordOnApplyCh(tape.Event{Kind: tape.Restore, N: m.index})
		}
		return v
	}
}

// recordOnApplyCh records an event on the applyCh. The caller holds mu.
func (l *incarnation) recordOnApplyCh(e tape.Event) {
	e.Server, e.Site = l.globalID, l.applySite.String()
	l.mayHaveChanged.Store(true)
	afterStep(func() {
		if l.isRecorded() {
			emit(e)
		}
	})
}

// Loop watches one execution of a for statement. A loop that polls without sleeping works in real
// time, but would stop virtual time. So it sleeps after many turns at one instant, and then after
// fewer and fewer.
type Loop struct {
	iterations, allowed int
	at                  time.Duration
}

// Turn is called after each iteration.
func (p *Loop) Turn() {
	const most, fewest = 4096, 2
	if t := now(); t != p.at || p.allowed == 0 {
		*p = Loop{at: t, allowed: most}
	}
	p.iterations++
	if p.iterations < p.allowed || !started.Load() {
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

// lastStamp is the last result of DistinctNow, in ns.
var lastStamp atomic.Int64

// DistinctNow replaces time.Now where a service reads its nanoseconds. These often serve as an ID,
// because a real clock moves between two readings.
func DistinctNow() time.Time {
	t := Now()
	lastStamp.Store(max(lastStamp.Load()+1, t.UnixNano()))
	return time.Unix(0, lastStamp.Load())
}

// Sleep replaces time.Sleep. Like a real sleep, it takes a little longer than requested: code
// relies on time.Since(start) > d afterwards.
func Sleep(d time.Duration) {
	time.Sleep(max(d, 50*time.Microsecond) + time.Microsecond)
	currentServer().blockIfPausedOrCrashed(false)
}

// AfterFunc replaces time.AfterFunc, whose goroutine would belong to no server.
func AfterFunc(d time.Duration, f func()) *time.Timer {
	l := currentServer()
	return time.AfterFunc(d, func() {
		l.adoptGoroutine()
		l.blockIfPausedOrCrashed(false)
		f()
	})
}

// GOMAXPROCS replaces runtime.GOMAXPROCS. Goroutines take turns, so more threads would only cost time.
func GOMAXPROCS(int) int { return 1 }

// Random replaces the Reader of crypto/rand.
var Random io.Reader = random{rand.New(rand.NewSource(int64(splitMix(thisJob.Seed))))}

type random struct{ source *rand.Rand }

func (r random) Read(b []byte) (int, error) {
	defer locked()()
	return r.source.Read(b)
}
