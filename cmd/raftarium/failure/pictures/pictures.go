// Package pictures adds images to failure reports. Import it for its side effect:
//
//	import _ "raftarium/cmd/raftarium/failure/pictures"
package pictures

import (
	"context"
	"strings"
	"time"

	"raftarium/internal/failure"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/picture"
)

func init() { failure.RegisterPainter(paint) }

func paint(ctx context.Context, code cluster.Code, sc *script.Scenario, n int, until time.Duration) (failure.Pictures, error) {
	chain, history, err := picture.Causes(ctx, code, sc, n, netsim.Time(until))
	var spaceTime, histories strings.Builder
	if err == nil {
		err = chain.WriteSVG(&spaceTime)
	}
	if err == nil && history != nil {
		err = history.WriteSVG(&histories)
	}
	return failure.Pictures{SpaceTime: spaceTime.String(), Histories: histories.String()}, err
}
