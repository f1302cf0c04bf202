package root

import (
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
)

func TestMain(m *testing.M) { clitest.RunTests(m, Main) }
