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

// ShortClock formats a time in at most seven characters: "0.51 s", "12:30", "3:02 h".
func ShortClock(d time.Duration) string {
	sixty := func(n time.Duration) string {
		return string(appendPadded(append(strconv.AppendInt(nil, int64(n/60), 10), ':'), int64(n%60), 2))
	}
	switch {
	case d < time.Minute:
		return strconv.FormatFloat(d.Truncate(10*time.Millisecond).Seconds(), 'f', 2, 64) + " s"
	case d < time.Hour:
		return sixty(d / time.Second)
	case d < 100*time.Hour:
		return sixty(d/time.Minute) + " h"
	}
	return strconv.Itoa(int(d/time.Hour)) + " h"
}

// appendPadded appends n with leading zeros up to a width.
func appendPadded(b []byte, n int64, width int) []byte {
	for p := int64(10); width > 1; width-- {
		if n < p {
			b = append(b, '0')
		}
		p *= 10
	}
	return strconv.AppendInt(b, n, 10)
}
