package cpu

import (
	"syscall"
	"time"
)

// Time returns this process's CPU time, including garbage collection.
func Time() time.Duration {
	const currentProcess = ^syscall.Handle(0)
	var creation, exit, kernel, user syscall.Filetime
	if err := syscall.GetProcessTimes(currentProcess, &creation, &exit, &kernel, &user); err != nil {
		panic(err)
	}
	return duration(kernel) + duration(user)
}

// duration converts a Filetime that represents an interval. Filetime.Nanoseconds only works for dates.
func duration(t syscall.Filetime) time.Duration {
	const unit = 100 * time.Nanosecond
	return (time.Duration(t.HighDateTime)<<32 | time.Duration(t.LowDateTime)) * unit
}
