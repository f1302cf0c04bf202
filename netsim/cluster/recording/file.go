// Package recording reads, writes and plays back the recordings of `raftarium lab` and
// `raftarium replay`.
//
// A recording is a text file, so that it passes through mail, links and the page like a scenario.
// Its first line is "raftarium recording" and the version of the format. The other lines are
// base64 of a zlib stream, which contains events in the encoding of package tape. Version 2 adds
// the kinds of events from tape.Call on. Version 3 adds compare-and-swap. A run has the
// oldest version that can hold it.
//
// A recording plays in the ordinary simulation, so all views work on it. [Read] converts its events into
// a scenario and into machines that decide nothing: each player repeats the recorded steps of one server
// or client, and tells the world the recorded latency of each message. Crashes and changes of links
// become actions of the scenario.
//
// A run of real processes has exact messages and states. A run of a lab has only the fields that could be
// read from the student's code, so the builder infers some of the others from the messages.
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

	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script/plain"
)

const (
	magic = "raftarium recording "
	// maxTape is the size limit of the uncompressed events, in bytes.
	maxTape = 64 << 20
	// usualRatio is a little above the usual compression ratio of a tape.
	usualRatio = 8
)

// headSize is the number of bytes in which the first line of a recording must begin.
const headSize = 4096

// Is reports whether a text is a recording. It may be in any encoding of package plain, and be
// quoted in a mail or a chat message.
func Is(text string) bool { return unwrap(text[:min(len(text), headSize)]) != "" }

// unwrap decodes a text and returns it from the first line of its recording on, or "".
func unwrap(text string) string {
	if head, _, _ := strings.Cut(text, "\n"); strings.HasPrefix(head, magic) && !strings.Contains(head, "\r") {
		return text
	}
	text = strings.ReplaceAll(plain.Text([]byte(text)), "\u00a0", " ")
	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimLeftFunc(line, isDecoration), magic) {
			return strings.TrimLeftFunc(text, isDecoration)
		}
		text = text[len(line):]
	}
	return ""
}

// isDecoration reports whether mail and chat programs put a character around lines.
func isDecoration(r rune) bool {
	return r == '>' || r == '`' || unicode.IsSpace(r) || unicode.Is(unicode.Cf, r)
}

// Encode returns the file for a list of events. The first Remark is its title.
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
	z.Write(data) // writes to a buffer do not fail
	z.Close()

	const bytesPerLine = 57 // 76 characters of base64, as in a mail
	file := []byte(magic + strconv.Itoa(version) + "\n")
	for line := range slices.Chunk(packed.Bytes(), bytesPerLine) {
		file = append(base64.StdEncoding.AppendEncode(file, line), '\n')
	}
	return file
}

// versionOf returns the version in the first line of an unwrapped text.
func versionOf(text string) string {
	head, _, _ := strings.Cut(text, "\n")
	_, version, _ := strings.Cut(strings.TrimFunc(head, isDecoration), magic)
	return version
}

// unpack returns the tape in a file.
func unpack(text string) ([]byte, error) {
	_, body, _ := strings.Cut(text, "\n")
	if v := versionOf(text); v != "1" && v != "2" && v != "3" {
		return nil, fmt.Errorf("it has version %.10q, but this raftarium reads the versions 1 to 3", v)
	}

	packed, err := base64.StdEncoding.DecodeString(strings.TrimSpace(body))
	if err != nil {
		// Other text may follow the data. The zlib stream has its own end and checksum.
		packed, _ = base64.StdEncoding.DecodeString(strings.Join(strings.FieldsFunc(body, isDecoration), ""))
	}

	z, err := zlib.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, tape.ErrDamaged
	}
	data := bytes.NewBuffer(make([]byte, 0, min(usualRatio*len(packed), maxTape)))
	if _, err := data.ReadFrom(io.LimitReader(z, maxTape+1)); err != nil {
		return nil, tape.ErrDamaged
	}
	if data.Len() > maxTape {
		return nil, errTooLarge
	}
	return data.Bytes(), nil
}
