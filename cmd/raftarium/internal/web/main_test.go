package web_test

import (
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/cmd/raftarium/internal/root"
)

func TestMain(m *testing.M) { clitest.RunTests(m, root.Main) }
