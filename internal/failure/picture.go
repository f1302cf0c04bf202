package failure

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftarium/internal/host/outfile"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Pictures holds SVG images of a violation.
type Pictures struct {
	// SpaceTime shows the causal chain.
	SpaceTime string `json:"space_time,omitempty"`
	// Histories shows the contradictory operations. It is empty if there are none.
	Histories string `json:"histories,omitempty"`
}

// Painter draws sc's nth violation, which must be detected by the given time.
type Painter func(ctx context.Context, code cluster.Code, sc *script.Scenario, n int, until time.Duration) (Pictures, error)

var painter Painter

// RegisterPainter sets the Painter that [Draw] uses. Package pictures calls it on import. Students' programs omit that
// package so that they link quickly.
func RegisterPainter(p Painter) { painter = p }

// Draw calls the registered [Painter], or returns empty Pictures if there is none.
func Draw(ctx context.Context, code cluster.Code, sc *script.Scenario, n int, until time.Duration) (Pictures, error) {
	if painter == nil {
		return Pictures{}, nil
	}
	return painter(ctx, code, sc, n, until)
}

// Keep saves the images next to the scenario file and returns their paths. It does nothing unless scenario is a regular
// file. If an image would replace anything but an unedited picture, Keep makes a copy and says so on standard error.
func (p Pictures) Keep(scenario string) (files []string, err error) {
	if info, err := os.Lstat(scenario); err != nil || !info.Mode().IsRegular() {
		return nil, err
	}
	for _, image := range [...]struct{ view, svg string }{{"space-time", p.SpaceTime}, {"histories", p.Histories}} {
		if image.svg == "" {
			continue
		}
		name := strings.TrimSuffix(scenario, filepath.Ext(scenario)) + "-" + image.view + ".svg"
		if err := outfile.Picture.Write(name, image.svg, os.Stderr); err != nil {
			return files, fmt.Errorf("cannot write the picture of the violation: %w", err)
		}
		files = append(files, name)
	}
	return files, nil
}
