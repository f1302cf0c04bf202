//go:build platforms

package main

import (
	"errors"
	"runtime"
	"syscall"
	"testing"
)

// buildForLinux builds this program for a processor. It uses the settings of a release, so that both
// share the compiled packages.
func buildForLinux(t *testing.T, goarch string) string {
	t.Helper()
	return build(t, []string{"GOOS=linux", "GOARCH=" + goarch, "CGO_ENABLED=0", "GOFLAGS="}, "-trimpath")
}

func TestA32BitProcessorGivesTheSameDigests(t *testing.T) {
	if runtime.GOOS == "linux" && runtime.GOARCH == "amd64" {
		program := buildForLinux(t, "386")
		if _, err := output(t, program); !errors.Is(err, syscall.ENOEXEC) {
			wantNativeDigests(t, program)
			return
		}
		t.Log("this kernel runs no 386 programs, so arm stands in for it")
	}
	emulator := require(t, "qemu-arm", "RAFTARIUM_REQUIRE_EMULATOR")
	wantNativeDigests(t, emulator, buildForLinux(t, "arm"))
}

func TestArm64GivesTheSameDigests(t *testing.T) {
	emulator := require(t, "qemu-aarch64", "RAFTARIUM_REQUIRE_EMULATOR")
	wantNativeDigests(t, emulator, buildForLinux(t, "arm64"))
}
