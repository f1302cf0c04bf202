package cli

// This file recognizes each output flag's own files, which the flag may replace without keeping a copy.

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"strings"

	"raftarium/internal/host/outfile"
)

var (
	isLessonSheet   = outfile.Header("<!doctype html>", "figure, .question, .answer {")
	isPracticeSheet = outfile.Header("<!doctype html>", "<title>Raft practice</title>")
	isTrace         = outfile.Header(`{"id":1,"at":0,"kind":`, `"text":`)
)

func isHistoryPage(contents string) bool {
	isDiagram := outfile.Header("<!doctype html>", "<title>Porcupine</title>")
	isEmpty := outfile.Header("<!DOCTYPE html>", "<title>No operations</title>")
	return isDiagram(contents) || isEmpty(contents)
}

// checksumComment starts the last line of a `hunt --out` file. Nothing else distinguishes that file from a scenario
// that the user has edited or saved from the visualizer.
const checksumComment = "# Written by hunt, which may replace this file unless you edit it. Checksum: "

// withChecksum appends a checksum comment to a scenario.
func withChecksum(scenario string) string {
	return fmt.Sprintf("%s\n%s%08x\n", scenario, checksumComment, crc32.ChecksumIEEE([]byte(scenario)))
}

// isUntouchedHuntResult reports whether contents is exactly as withChecksum returned it.
func isUntouchedHuntResult(contents string) bool {
	scenario, _, _ := strings.Cut(contents, "\n"+checksumComment)
	return contents == withChecksum(scenario)
}

const (
	pngSignature  = "\x89PNG\r\n\x1a\n"
	pngHeaderSize = 33                          // the signature and the IHDR chunk, which must come first
	pngLabel      = "tEXtSoftware\x00raftarium" // a chunk's type and data
)

// saveImage writes a --picture file. It labels a PNG, because nothing else distinguishes it from a user's screenshot.
func saveImage(name string, image []byte, notes io.Writer) error {
	isPNG := len(image) > pngHeaderSize && string(image[:len(pngSignature)]) == pngSignature
	if !isPNG {
		return outfile.Write(name, image, outfile.SVG, notes)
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
	return outfile.Write(name, page, isLessonSheet, notes)
}
