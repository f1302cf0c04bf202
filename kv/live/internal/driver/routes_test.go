//go:build !js

package driver

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

// uncleanForms returns the paths that differ from path by one insertion which a ServeMux would clean away.
func uncleanForms(path string) (forms []string) {
	for i := range path {
		if path[i] != '/' {
			continue
		}
		for _, extra := range []string{"/", "/.", "/b/.."} {
			forms = append(forms, path[:i]+extra+path[i:])
		}
	}
	return forms
}

func TestNoRouteAnswersToAnotherPath(t *testing.T) {
	t.Parallel()
	runVirtual(t, 1, Config{}, func(t *testing.T, c *virtualCluster) {
		for route := range new(server).routes() {
			for _, path := range uncleanForms(route.path) {
				status, _ := c.request(1, route.method, path, "")
				expect.Equal(t, fmt.Sprintf("the status of %s %s", route.method, path), status, http.StatusNotFound)
			}
		}
	})
}

// The rule: with every method, a request acts on the key that its target spells out, or it fails.
func TestARequestActsOnItsKeyOrFails(t *testing.T) {
	t.Parallel()
	const bystander = "/kv/a/b"
	targets := append(uncleanForms(bystander), bystander+"?id=2", bystander+"?", bystander+"%3Fid=2", bystander+"/", "/KV/a/b")
	runVirtual(t, 1, Config{}, func(t *testing.T, c *virtualCluster) {
		must(t, c.put("a/b", "kept"))
		for method, kind := range keyMethods {
			for _, target := range targets {
				what := method + " " + target
				escaped, isKey := strings.CutPrefix(target, "/kv/")
				key, _ := url.PathUnescape(escaped) // all targets are valid
				must(t, c.put(key, "named"))

				status, body := c.request(1, method, target, "new")

				_, other := c.request(1, "GET", bystander, "")
				expect.Equal(t, what+": the value of a/b", other, "kept")
				_, named := c.request(1, "GET", "/kv/"+url.PathEscape(key), "")
				switch {
				case !isKey:
					expect.Equal(t, what+": the status", status, http.StatusNotFound)
				case strings.Contains(target, "?"):
					expect.Equal(t, what+": the status", status, http.StatusBadRequest)
				case kind.Writes():
					expect.Equal(t, what+": the named key has changed", named != "named", true)
				case method == http.MethodGet:
					expect.Equal(t, what+": the value", body, "named")
				}
			}
		}
	})
}
