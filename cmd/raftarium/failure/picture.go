package failure

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Pictures shows a violation as SVG images.
type Pictures struct {
	// SpaceTime has its causal chain.
	SpaceTime string `json:"space_time,omitempty"`
	// Histories has the operations that contradict each other. It is "" if there are none.
	Histories string `json:"histories,omitempty"`
}

// Painter draws violation number n of a scenario. The run shows it by the time until.
type Painter func(ctx context.Context, code cluster.Code, sc *script.Scenario, n int, until time.Duration) (Pictures, error)

var painter Painter

// RegisterPainter sets the painter of the program. Package pictures calls it when it is linked. The
// programs of students leave it out, because they must link fast.
func RegisterPainter(p Painter) { painter = p }

// Draw returns the pictures of a violation, as a [Painter] does. They are empty in a program without
// one.
func Draw(ctx context.Context, code cluster.Code, sc *script.Scenario, n int, until time.Duration) (Pictures, error) {
	if painter == nil {
		return Pictures{}, nil
	}
	return painter(ctx, code, sc, n, until)
}

// Keep writes the pictures beside the file of their scenario, and returns their names. It writes
// nothing beside a device or a pipe.
func (p Pictures) Keep(scenario string) (files []string, err error) {
	if info, err := os.Lstat(scenario); err != nil || !info.Mode().IsRegular() {
		return nil, err
	}
	for _, one := range [...]struct{ view, svg string }{{"space-time", p.SpaceTime}, {"histories", p.Histories}} {
		if one.svg == "" {
			continue
		}
		name := strings.TrimSuffix(scenario, filepath.Ext(scenario)) + "-" + one.view + ".svg"
		if err := os.WriteFile(name, []byte(one.svg), 0o666); err != nil {
			return files, fmt.Errorf("cannot write the picture of the violation: %w", err)
		}
		files = append(files, name)
	}
	return files, nil
}
