package shell

import (
	"os"
	"runtime"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/story"
)

// sharedAtARepeat is a link that 0.18.0 made at a repeated Append in event 198, which follows a stale read.
const sharedAtARepeat = "digest=a75d5706&at=1.185083017s&event=198&until=4s&about=violation:1&s=" +
	"ZJLNjtMwFIX3foqjQYgNGSWZGWCL5klu7dPGimMH3-uWSjw8SlKEEMucfDo_tp8yGRRVziY1tgXnUhcxvD65D3gfUSlBIVCTRPiSSqufITkgib" +
	"HCJkJZr6wK_qRvRrwPnxTf15U5wG7R89n9QV6cT5HZFKNTMmBwm0_2d7wt6lJRRf_Rhbam6MW4fVSWGlh3PeqMse-bunOpeFV3izaVZkfPzqZa" +
	"2mXqUrlAqRpL7kxOiVgru2sxIlECa6cW_RwzVeEn-rn70Upti7uVOqciAblkupl3xfDFnaUl00ObKNVOFMNbv6hjordYMobp-XmcnGZZdSp2wI" +
	"8Sirhsi6K5W8yh3DC4ln1ZlmjGgMA9wR2nncrFOTEM_aKwuHAbqMMhbdraDH543AYqA65RHsR4EFIt7rV0gB_xCzpCX-B35qX_x3l0-5j_nU-p" +
	"8bDeka87cqFtjg_kb_C3_e9ESXvRbYYSlWu6P2IHhRyvwg84ic60TUh0vwMAAP__"

func TestAnOldLinkExplainsTheViolationAtWhichItWasShared(t *testing.T) {
	r := open(t, wide)
	r.OpenAddress(sharedAtARepeat, true)
	for r.Arriving() {
		r.tick(1)
	}
	r.tick(1)

	expect.Equal(t, "the explanation's subject", r.explanation.About(), story.Subject{Violation: 2, Event: 198})
}

// The sample's view is "futures:1:session-table", and its second future forks just before the duplicate is applied.
func TestTheSampleOfALinkToARulesDecisionOpens(t *testing.T) {
	address, err := os.ReadFile("testdata/decision.url")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	r := open(t, wide)
	opened := make(chan struct{})
	go func() {
		defer close(opened)
		runtime.LockOSThread() // as in the desktop window, whose ticks then run on another thread
		defer runtime.UnlockOSThread()
		r.OpenAddress(strings.TrimSpace(string(address)), true)
	}()
	<-opened
	r.settle()

	expect.Contains(t, "the decision without the rule", r.node("pair/decision/A").Label, "applies D again")
	expect.Contains(t, "the decision with the rule", r.node("pair/decision/B").Label, "skips D")
}
