package reference_test

import (
	"testing"

	"raftarium/internal/testutil/slow"
)

func TestMain(m *testing.M) { slow.Main(m) }
