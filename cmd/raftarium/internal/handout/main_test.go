package handout

import (
	"os"
	"testing"

	"raftarium/internal/testutil/usercache"
)

// The handouts' programs keep checkpoints in the cache folder.
func TestMain(m *testing.M) { os.Exit(usercache.Run(m)) }
