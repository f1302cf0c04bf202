package cli

// This file recognizes each output flag's own files, which the flag may replace without keeping a copy.

import (
	"encoding/binary"
	"hash/crc32"
	"io"
	"slices"

	"raftarium/internal/host/outfile"
)

var isTrace = outfile.Header(`{"id":1,"at":0,"kind":`, `"text":`)

// huntChecksum marks a `hunt --out` file. Nothing else distinguishes that file from a scenario that the user has edited
// or saved from the visualizer.
const huntChecksum outfile.Checksum = "# Written by hunt, which may replace this file unless you edit it. Checksum: %08x"

var (
	lessonSheetChecksum   = outfile.Markup("worksheet")
	practiceSheetChecksum = outfile.Markup("practice sheet")
	historyPageChecksum   = outfile.Markup("history page")
)

const (
	pngSignature  = "\x89PNG\r\n\x1a\n"
	pngHeaderSize = 33                          // the signature and the IHDR chunk, which must come first
	pngLabel      = "tEXtSoftware\x00raftarium" // a chunk's type and data
)

// saveImage writes a --picture file. It labels a PNG, because nothing else distinguishes it from a user's screenshot.
func saveImage(name string, image []byte, notes io.Writer) error {
	isPNG := len(image) > pngHeaderSize && string(image[:len(pngSignature)]) == pngSignature
	if !isPNG {
		return outfile.Picture.Write(name, string(image), notes)
	}

	chunk := binary.BigEndian.AppendUint32(nil, uint32(len(pngLabel)-len("tEXt")))
	chunk = append(chunk, pngLabel...)
	chunk = binary.BigEndian.AppendUint32(chunk, crc32.ChecksumIEEE([]byte(pngLabel)))
	labelled := slices.Concat(image[:pngHeaderSize], chunk, image[pngHeaderSize:])

	isLabelled := outfile.Header(pngSignature, pngLabel)
	isOwn := func(contents string) bool { return isLabelled(contents) || contents == string(image) }
	return outfile.Write(name, labelled, isOwn, notes)
}

func saveLessonSheet(name string, page []byte, notes io.Writer) error {
	return lessonSheetChecksum.Write(name, string(page), notes)
}
