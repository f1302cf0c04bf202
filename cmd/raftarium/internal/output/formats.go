package output

import (
	"encoding/binary"
	"hash/crc32"
	"io"
	"slices"

	"raftarium/internal/host/outfile"
)

// IsTrace recognizes a `--trace` file.
var IsTrace = outfile.Header(`{"id":1,"at":0,"kind":`, `"text":`)

// lessonSheetChecksum marks a `run --sheet` file.
var lessonSheetChecksum = outfile.Markup("worksheet")

const (
	pngSignature  = "\x89PNG\r\n\x1a\n"
	pngHeaderSize = 33                          // the signature and the IHDR chunk, which must come first
	pngLabel      = "tEXtSoftware\x00raftarium" // a chunk's type and data
)

// SaveImage writes a --picture file. It labels a PNG, because nothing else distinguishes it from a user's screenshot.
func SaveImage(name string, image []byte, notes io.Writer) error {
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
