package netsim

import (
	"math/bits"
	"strings"
	"time"
)

// Drift is a clock's rate error, in parts per million. It is positive for a fast clock, negative for a slow one, and 0
// for an exact one.
type Drift int32

// The valid range for a Drift, from a tenth of true speed to ten times true speed.
const (
	MinDrift Drift = -900_000
	MaxDrift Drift = 9_000_000
)

// ParseDrift parses a drift from -90% to +900%, with at most four decimals, such as
// "+10%", "-0.5%" or "0%".
func ParseDrift(s string) (d Drift, ok bool) {
	if s == "0" {
		return 0, true
	}
	number, hasUnit := strings.CutSuffix(s, "%")
	if !hasUnit {
		return 0, false
	}

	sign := int64(1)
	if rest, slow := strings.CutPrefix(number, "-"); slow {
		sign, number = -1, rest
	} else {
		number = strings.TrimPrefix(number, "+")
	}

	magnitude, ok := parseDecimal(number, percentDecimals)
	perMillion := sign * magnitude
	if !ok || perMillion < int64(MinDrift) || perMillion > int64(MaxDrift) {
		return 0, false
	}
	return Drift(perMillion), true
}

// String formats the drift as a signed percentage, such as "+10%", which ParseDrift accepts.
func (d Drift) String() string {
	switch {
	case d < 0:
		return "-" + Ratio(-int64(d)).String()
	case d > 0:
		return "+" + Ratio(d).String()
	}
	return "0%"
}

// True converts a non-negative duration measured on a drifting clock to true time. For example, a 300 ms timer takes
// 200 ms on a clock at +50%. The result is rounded down, but is at least 1 ns if counted is positive.
func (d Drift) True(counted time.Duration) time.Duration {
	return scaled(counted, uint64(Always), d.speed())
}

// speed returns the clock's rate in parts per million of the true rate.
func (d Drift) speed() uint64 { return uint64(int64(Always) + int64(d)) }

// scaled returns d*num/den, saturating instead of overflowing. A positive d yields at least 1 ns.
func scaled(d time.Duration, num, den uint64) time.Duration {
	if d <= 0 || num == den {
		return d
	}
	hi, lo := bits.Mul64(uint64(d), num)
	if hi >= den { // the quotient needs more than 64 bits
		return time.Duration(never)
	}
	q, _ := bits.Div64(hi, lo, den)
	if q > uint64(never) {
		return time.Duration(never)
	}
	return max(time.Duration(q), 1)
}
