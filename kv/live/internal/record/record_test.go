package record

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/wire"
	"raftarium/kv/server"
	"raftarium/raft"
	"raftarium/raft/core"
)

var endNames = map[End]string{Cut: "cut", Stopped: "stopped", Full: "full"}

func play(b []byte, service kv.Server) (steps int, end End, err error) {
	r, err := NewReader(bytes.NewReader(b), core.New(), service)
	for ; err == nil; steps++ {
		if _, err = r.Next(); err == io.EOF {
			return steps, r.End, nil
		}
	}
	return steps, Cut, err
}

func sample(t testing.TB, name string) []byte {
	b, err := os.ReadFile("../driver/testdata/format1/records/" + name)
	livetest.NoError(t, "reading the sample record", err)
	return b
}

func TestRecordsOfFormat1(t *testing.T) {
	for name, want := range map[string]string{"00000001.rec": "hello, ", "00000002.rec": "hello, world"} {
		t.Run(name, func(t *testing.T) {
			service := server.New()
			_, end, err := play(sample(t, name), service)
			var st kv.ServerStatus
			service.Inspect(&st)
			livetest.NoError(t, "playing the record", err)
			expect.Equal(t, "record's ending", endNames[end], "stopped")
			if len(st.Keys) < 2 {
				t.Fatalf("the replayed store holds %q, want at least two keys", st.Keys)
			}
			expect.Equal(t, "replayed value", string(st.Keys[1].Value), want)
		})
	}
}

func TestStoredRecordsReplaySwapsAndASlowDisk(t *testing.T) {
	for path, want := range map[string]string{
		"../driver/testdata/format2/records/00000001.rec": "requests: 3, swaps: [true false true], slow: false",
		"testdata/slow-follower.rec":                      "requests: 0, swaps: [true false], slow: true",
	} {
		b, err := os.ReadFile(path)
		livetest.NoError(t, "reading the stored record", err)
		r, err := NewReader(bytes.NewReader(b), core.New(), server.New())
		livetest.NoError(t, fmt.Sprintf("opening %s", path), err)
		requests, swaps, slow := 0, []bool{}, false
		for s, err := r.Next(); err != io.EOF; s, err = r.Next() {
			livetest.NoError(t, "reading a step of "+path, err)
			if d, ok := s.Event.(*raft.Deliver); ok {
				slow = slow || d.DiskSlow
			} else if d, ok := s.ServerEvent.(*kv.ServerDeliver); ok && d.Req.Op.Kind == kv.CompareAndSwap {
				requests++
			} else if s.ServerEffects != nil {
				for _, p := range s.ServerEffects.Performed {
					if p.Kind == kv.CompareAndSwap {
						swaps = append(swaps, p.Swapped)
					}
				}
			}
		}
		expect.Equal(t, path+": replayed swaps and slow-disk flag", fmt.Sprintf("requests: %d, swaps: %v, slow: %v", requests, swaps, slow), want)
		expect.Equal(t, path+": ending", endNames[r.End], "stopped")
	}
}

func TestCutRecordIsReadableAndDamageIsReported(t *testing.T) {
	b := sample(t, "00000001.rec")
	for size := 100; size < len(b); size += 7 {
		if _, end, err := play(b[:size], server.New()); err != nil || end != Cut {
			t.Fatalf("record cut to %d of %d bytes: ending %q, error %v; want \"cut\" and no error", size, len(b), endNames[end], err)
		}
	}
	_, _, err := play(bytes.Replace(b, []byte("hello"), []byte("Hello"), 1), server.New())
	expect.Contains(t, "error from playing a record with a changed byte", fmt.Sprint(err), "checksum")
	_, _, err = play(b, silent{})
	expect.Contains(t, "error from playing a record on a service that does nothing", fmt.Sprint(err), "the effects differ")
}

type silent struct{ kv.Server }

func (silent) Step(kv.ServerEvent, *kv.ServerEffects) {}

func TestRecordsAreBounded(t *testing.T) {
	dir := t.TempDir()
	for n := 1; n <= 6; n++ {
		w, err := Create(dir, Header{}, 1000)
		livetest.NoError(t, fmt.Sprintf("creating record %d", n), err)
		w.Add(Step{ServerEvent: &kv.ServerStart{ID: 1}, ServerEffects: new(kv.ServerEffects)})
		w.Add(Step{Event: &raft.Start{ID: 1, Servers: []raft.ID{1, 2}}})
		for range 100 {
			w.Add(Step{Event: &raft.Saved{}})
		}
		expect.Contains(t, "error from flushing 102 steps into a 1000-byte record", fmt.Sprint(w.Flush()), "size limit")
		paths, err := Files(dir)
		if err != nil {
			t.Fatalf("listing the files after record %d: %v", n, err)
		}
		if len(paths) != min(n, 4) {
			t.Fatalf("after record %d, the files are %q, want the newest %d", n, paths, min(n, 4))
		}
		expect.Equal(t, "newest file's number", fileNumber(paths[len(paths)-1]), n)
		b, err := os.ReadFile(paths[len(paths)-1])
		livetest.NoError(t, "reading the newest record", err)
		steps, end, err := play(b, server.New())
		if len(b) > 1000 {
			t.Fatalf("record %v has %v bytes, want at most 1000", n, len(b))
		}
		if steps < 10 {
			t.Fatalf("record %v has %v steps (error %v), want at least 10", n, steps, err)
		}
		if end != Full {
			t.Fatalf("record %d ends as %q (error %v), want \"full\"", n, endNames[end], err)
		}
		livetest.NoError(t, "padding the record to the file limit", os.Truncate(paths[len(paths)-1], FileLimit))
	}
}

func TestProcessWithoutAnEffectLeavesNoRecord(t *testing.T) {
	dir := t.TempDir()
	killed, err := Create(dir, Header{}, FileLimit)
	livetest.NoError(t, "creating the killed process's record", err)
	killed.file.Close()
	w, err := Create(dir, Header{}, FileLimit)
	livetest.NoError(t, "creating the next process's record", err)
	livetest.NoError(t, "closing the record", w.Close())
	files, err := os.ReadDir(filepath.Join(dir, Folder))
	livetest.NoError(t, "listing the records", err)
	if expect.Len(t, "records after a killed and a stopped process", files, 1) {
		expect.Equal(t, "the remaining record's number", fileNumber(files[0].Name()), 1)
	}
}

func TestSnapshotDoesNotStayInTheBuffer(t *testing.T) {
	w, err := Create(t.TempDir(), Header{}, FileLimit)
	livetest.NoError(t, "creating the record", err)
	defer w.Close()
	w.Add(Step{Event: &raft.Compact{State: make([]byte, 2*maxBuffer)}})
	livetest.NoError(t, "flushing the snapshot", w.Flush())
	if cap(w.buf) > maxBuffer {
		t.Errorf("after Flush, the buffer has %d bytes, want at most %d", cap(w.buf), maxBuffer)
	}
}

// The input is one step, in a valid frame after the steps of the sample.
func FuzzStep(f *testing.F) {
	b := bytes.TrimSuffix(sample(f, "00000001.rec"), appendEnd(nil, Stopped))
	valid, _, err := play(b, server.New())
	livetest.NoError(f, "playing the sample", err)
	for in := bytes.NewReader(b[len(Magic):]); in.Len() > 0; {
		step, err := wire.ReadFrame(in, nil, FileLimit)
		livetest.NoError(f, "reading a frame of the sample", err)
		f.Add(step)
	}
	f.Fuzz(func(t *testing.T, step []byte) {
		if steps, _, err := play(wire.AppendFrame(bytes.Clone(b), wire.Bytes(step)), server.New()); steps < valid {
			t.Errorf("with %x appended, %v steps were read (error %v), want at least the %v earlier ones", step, steps, err, valid)
		}
	})
}
