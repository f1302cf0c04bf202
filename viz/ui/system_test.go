package ui

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestAMacsTrackpadScrollsAsFarAsItsFingersMove(t *testing.T) {
	const points, shift = 30, true
	expect.Equal(t, "the distance on a Mac", mac.Wheel(0, -points*0.1, !shift), pt(0, points))
	expect.Equal(t, "a notch on Linux", System("linux").Wheel(0, -1, !shift), pt(0, WheelNotch))
	expect.Equal(t, "a notch with Shift on Windows", System("windows").Wheel(0, -1, shift), pt(WheelNotch, 0))
}

func TestControlClickOpensAMenuOnlyOnAMac(t *testing.T) {
	for _, system := range []System{mac, "linux", "windows"} {
		for _, controlHeld := range []bool{false, true} {
			var tracker Tracker
			press := Devices{Left: true, LeftPressed: true}
			system.ApplyControlClick(&press, controlHeld)
			opensMenu := tracker.Step(press).Menu
			clicks := tracker.Step(Devices{LeftRelease: true}).Click

			when := fmt.Sprintf("on %s, with Control held: %v, the left button", system, controlHeld)
			want := system == mac && controlHeld
			expect.Equal(t, when+" opens a menu", opensMenu, want)
			expect.Equal(t, when+" clicks", clicks, !want)
		}
	}
}

func TestOnlyAMacHasShortcutsWithMeta(t *testing.T) {
	expect.Equal(t, "Command+V", mac.WithMeta(Key{Name: "V"}), Key{Name: "V", Ctrl: true})
	expect.Equal(t, "Windows+V", System("windows").WithMeta(Key{Name: "V"}), Key{Name: "V", Alt: true})
}
