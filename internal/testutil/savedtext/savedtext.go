// Package savedtext encodes a text in the ways that editors and shells save it, for tests of the code that reads it.
package savedtext

import (
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

// Readable returns text in every supported encoding with every line ending, by name. The lines of text must end in LF.
func Readable(text string) map[string]string {
	files := map[string]string{}
	for name, ending := range map[string]string{"LF": "\n", "CRLF": "\r\n", "CR": "\r"} {
		text := strings.ReplaceAll(text, "\n", ending)
		files["UTF-8, "+name] = text
		files["UTF-8 with a mark, "+name] = "\ufeff" + text
		files["UTF-16LE, "+name] = inUTF16(binary.LittleEndian, "\ufeff"+text)
		files["UTF-16BE, "+name] = inUTF16(binary.BigEndian, "\ufeff"+text)
	}
	return files
}

// Ambiguous returns text in encodings that must be refused, by name. The text must contain an "é", and otherwise be
// ASCII.
func Ambiguous(text string) map[string]string {
	return map[string]string{
		"Windows-1252":            strings.ReplaceAll(text, "é", "\xe9"),
		"UTF-16LE without a mark": inUTF16(binary.LittleEndian, text),
		"UTF-16BE without a mark": inUTF16(binary.BigEndian, text),
	}
}

func inUTF16(order binary.AppendByteOrder, text string) string {
	var data []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return string(data)
}
