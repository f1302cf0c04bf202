package names

import (
	"strconv"
	"time"
)

// Clock formats a virtual time as minutes, seconds and milliseconds: "1:02.345".
func Clock(d time.Duration) string {
	ms := int64(d / time.Millisecond)
	var b [24]byte
	out := strconv.AppendInt(b[:0], ms/60_000, 10)
	out = append(out, ':')
	out = appendPadded(out, ms/1000%60, 2)
	out = append(out, '.')
	return string(appendPadded(out, ms%1000, 3))
}

// appendPadded appends n, zero-padded to width digits. n must not be negative.
func appendPadded(b []byte, n int64, width int) []byte {
	for p := int64(10); width > 1; width-- {
		if n < p {
			b = append(b, '0')
		}
		p *= 10
	}
	return strconv.AppendInt(b, n, 10)
}
