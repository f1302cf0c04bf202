package cli

// This file recognizes each output flag's own files, which the flag may replace without keeping a copy.

import (
	"encoding/binary"
	"hash/crc32"
	"io"
	"slices"
	"strings"

	"raftarium/internal/outfile"
	"raftarium/netsim/cluster/script"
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

// isGeneratedScenario reports whether contents is a scenario exactly as we would format it. Users write scenarios too,
// so a single added comment makes the file theirs.
func isGeneratedScenario(contents string) bool {
	sc, err := script.Parse(strings.NewReader(contents), "")
	if err != nil {
		return false
	}
	var formatted strings.Builder
	_, err = sc.WriteTo(&formatted)
	return err == nil && formatted.String() == contents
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
