package cpu

import (
	"syscall"
	"time"
)

// Time returns the processor time of this process, including the garbage collector.
func Time() time.Duration {
	const currentProcess = ^syscall.Handle(0)
	var creation, exit, kernel, user syscall.Filetime
	if err := syscall.GetProcessTimes(currentProcess, &creation, &exit, &kernel, &user); err != nil {
		panic(err)
	}
	return duration(kernel) + duration(user)
}

// duration converts a Filetime that is a length of time. Its method Nanoseconds is for dates.
func duration(t syscall.Filetime) time.Duration {
	const unit = 100 * time.Nanosecond
	return (time.Duration(t.HighDateTime)<<32 | time.Duration(t.LowDateTime)) * unit
}
