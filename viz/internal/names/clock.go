package names

import (
	"strconv"
	"time"
)

// Clock formats a virtual time as minutes, seconds and milliseconds: "1:02.345".
func Clock(d time.Duration) string {
	var b [24]byte
	minutes := strconv.AppendInt(b[:0], int64(d/time.Minute), 10)
	return string(time.Time{}.Add(d).AppendFormat(minutes, ":05.000"))
}
