package shell

import (
	"fmt"

	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/scene"
)

// nameOf returns a constant's name, so that a failure doesn't print a bare number.
func nameOf[E ~uint8](value E) string {
	if name, ok := enumNames[value]; ok {
		return name
	}
	return fmt.Sprintf("%T(%d)", value, uint8(value))
}

// enumNames must not repeat a name, because tests compare values by their names.
var enumNames = map[any]string{
	onscreen.NoDialog:          "NoDialog",
	onscreen.DialogKeys:        "DialogKeys",
	onscreen.DialogRules:       "DialogRules",
	onscreen.DialogSeed:        "DialogSeed",
	onscreen.DialogCommand:     "DialogCommand",
	onscreen.DialogMessage:     "DialogMessage",
	onscreen.DialogBugs:        "DialogBugs",
	onscreen.DialogBugAnswer:   "DialogBugAnswer",
	onscreen.DialogOpen:        "DialogOpen",
	onscreen.DialogTime:        "DialogTime",
	onscreen.DialogFutures:     "DialogFutures",
	onscreen.DialogRename:      "DialogRename",
	onscreen.DialogFilter:      "DialogFilter",
	onscreen.DialogLibrary:     "DialogLibrary",
	onscreen.DialogSearch:      "DialogSearch",
	onscreen.DialogPractice:    "DialogPractice",
	onscreen.DialogLogs:        "DialogLogs",
	onscreen.DialogPuzzleRules: "DialogPuzzleRules",

	onscreen.NoDrawer:      "NoDrawer",
	onscreen.DrawerDetails: "DrawerDetails",
	onscreen.DrawerMore:    "DrawerMore",
	onscreen.DrawerIfWide:  "DrawerIfWide",

	onscreen.TabCluster:   "TabCluster",
	onscreen.TabService:   "TabService",
	onscreen.TabSpaceTime: "TabSpaceTime",
	onscreen.TabHistories: "TabHistories",
	onscreen.TabFutures:   "TabFutures",

	scene.Nothing:   "Nothing",
	scene.Server:    "Server",
	scene.Client:    "Client",
	scene.Message:   "Message",
	scene.Link:      "Link",
	scene.Cell:      "Cell",
	scene.Operation: "Operation",

	voice.NoStep:        "NoStep",
	voice.Fire:          "Fire",
	voice.Partition:     "Partition",
	voice.Heal:          "Heal",
	voice.Crash:         "Crash",
	voice.LoseReply:     "LoseReply",
	voice.Lesson:        "Lesson",
	voice.Play:          "Play",
	voice.Restart:       "Restart",
	voice.Resume:        "Resume",
	voice.RepairNetwork: "RepairNetwork",
	voice.FreeDisks:     "FreeDisks",
	voice.PressButton:   "PressButton",
	voice.WatchRule:     "WatchRule",
	voice.TimeOut:       "TimeOut",
	voice.Promote:       "Promote",
}
