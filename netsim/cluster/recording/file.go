// Package recording reads, writes and plays back the recordings made by `raftarium lab` and `raftarium replay`.
//
// A recording is a text file, so like a scenario it can be emailed, put in a link or opened in the browser. Its first
// line is "raftarium recording" followed by the format version. The rest is a tape (see package tape), compressed with
// zlib and encoded as base64. Version 2 added the event kinds from tape.Call onwards, and version 3 added
// compare-and-swap. [Encode] uses the oldest version that can represent the run.
//
// Recordings are played in the ordinary simulation, so every view works on them. [Read] converts the events into a
// scenario and a set of players: machines that simply repeat the recorded steps of one server or client, and tell the
// world each message's latency. Crashes and network changes become scenario actions. Start reading at builder.go, which
// does the conversion, and then player.go.
//
// A "real run" comes from real server processes, and records exact messages and states. A "lab run" records only the
// fields that could be read from a student's code, so the builder infers some of the others from the messages.
package recording

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftarium/internal/plaintext"
	"raftarium/netsim/cluster/recording/tape"
)

const (
	magic = "raftarium recording "
	// maxTape is the maximum size of an uncompressed tape, in bytes.
	maxTape = 64 << 20
	// typicalRatio slightly overestimates a tape's compression ratio, for sizing the buffer.
	typicalRatio = 8
)

// headSize is how many bytes Is searches for a recording's first line.
const headSize = 4096

// Is reports whether text is a recording. It may use any encoding that package plaintext supports, and may be quoted in an
// email or chat message.
func Is(text string) bool { return unwrap(text[:min(len(text), headSize)]) != "" }

// unwrap decodes text and strips everything before the recording's first line. It returns "" if there is no such line.
func unwrap(text string) string {
	if head, _, _ := strings.Cut(text, "\n"); strings.HasPrefix(head, magic) && !strings.Contains(head, "\r") {
		return text
	}
	text = strings.ReplaceAll(plaintext.Text([]byte(text)), "\u00a0", " ")
	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimLeftFunc(line, isDecoration), magic) {
			return strings.TrimLeftFunc(text, isDecoration)
		}
		text = text[len(line):]
	}
	return ""
}

// isDecoration reports whether r is a character that email and chat programs add around lines.
func isDecoration(r rune) bool {
	return r == '>' || r == '`' || unicode.IsSpace(r) || unicode.Is(unicode.Cf, r)
}

// Encode returns a recording file containing events. The first Remark becomes its title.
func Encode(events []tape.Event) []byte {
	var e tape.Encoder
	var data []byte
	version := 1
	for i := range events {
		if events[i].Kind >= tape.Call {
			version = max(version, 2)
		}
		if o := events[i].Op; o != nil && (o.Method == tape.CompareAndSwap || o.Status == tape.Mismatch) {
			version = 3
		}
		data = e.Append(data, &events[i])
	}

	var packed bytes.Buffer
	z := zlib.NewWriter(&packed)
	z.Write(data) // writing to a buffer can't fail
	z.Close()

	const bytesPerLine = 57 // 76 base64 characters, as in email
	file := []byte(magic + strconv.Itoa(version) + "\n")
	for line := range slices.Chunk(packed.Bytes(), bytesPerLine) {
		file = append(base64.StdEncoding.AppendEncode(file, line), '\n')
	}
	return file
}

// versionOf returns the format version of an unwrapped recording.
func versionOf(text string) string {
	head, _, _ := strings.Cut(text, "\n")
	_, version, _ := strings.Cut(strings.TrimFunc(head, isDecoration), magic)
	return version
}

// unpack decodes and decompresses an unwrapped recording, and returns its tape.
func unpack(text string) ([]byte, error) {
	_, body, _ := strings.Cut(text, "\n")
	if v := versionOf(text); v != "1" && v != "2" && v != "3" {
		return nil, fmt.Errorf("it has version %.10q, but this raftarium reads only versions 1 to 3", v)
	}

	packed, err := base64.StdEncoding.DecodeString(strings.TrimSpace(body))
	if err != nil {
		// Ignore errors, because unrelated text may follow. The zlib stream has its own terminator and checksum.
		packed, _ = base64.StdEncoding.DecodeString(strings.Join(strings.FieldsFunc(body, isDecoration), ""))
	}

	z, err := zlib.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, tape.ErrDamaged
	}
	data := bytes.NewBuffer(make([]byte, 0, min(typicalRatio*len(packed), maxTape)))
	if _, err := data.ReadFrom(io.LimitReader(z, maxTape+1)); err != nil {
		return nil, tape.ErrDamaged
	}
	if data.Len() > maxTape {
		return nil, errTooLarge
	}
	return data.Bytes(), nil
}
