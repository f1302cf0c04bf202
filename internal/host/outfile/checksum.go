package outfile

import (
	"fmt"
	"hash/crc32"
	"io"
)

// Checksum marks a text file as unedited, with a last line that is a comment. It's a format string for that line, and
// takes the checksum as eight digits.
type Checksum string

// Markup returns the Checksum for an HTML or SVG file. kind, such as "worksheet", keeps one flag from taking another
// flag's output for its own.
func Markup(kind string) Checksum {
	return Checksum("<!-- raftarium may replace this " + kind + " unless you edit it. Checksum: %08x -->")
}

// Picture marks the SVG files of all commands.
var Picture = Markup("picture")

// Append returns text followed by its checksum.
func (c Checksum) Append(text string) string {
	return text + "\n" + fmt.Sprintf(string(c), crc32.ChecksumIEEE([]byte(text))) + "\n"
}

// IsIntact reports whether contents is exactly as Append returned it.
func (c Checksum) IsIntact(contents string) bool {
	end := len(contents) - len(c.Append(""))
	return end >= 0 && contents == c.Append(contents[:end])
}

// Write writes text and its checksum to a file. It first backs up an existing file, unless that is intact or holds
// just the same text.
func (c Checksum) Write(name, text string, notes io.Writer) error {
	isOwn := func(contents string) bool { return contents == text || c.IsIntact(contents) }
	return Write(name, []byte(c.Append(text)), isOwn, notes)
}
