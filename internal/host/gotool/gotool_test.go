package gotool

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/host/fileutil"
	"raftarium/internal/testutil/expect"
)

// folderWith makes a folder with the given files.
func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		name = filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			t.Fatalf("creating a test folder: %v", err)
		}
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatalf("writing a test file: %v", err)
		}
	}
	return dir
}

// lookupEnv returns the value of a variable in an environment. The last entry counts.
func lookupEnv(env []string, key string) (found string, ok bool) {
	for _, entry := range env {
		if k, v, _ := strings.Cut(entry, "="); k == key {
			found, ok = v, true
		}
	}
	return found, ok
}

func TestSettingsThatSelectABuildAreDropped(t *testing.T) {
	dir := folderWith(t, map[string]string{"go.mod": "module " + Module() + "\n", "go.work": "go 1.18\nuse .\n"})
	var env []string
	for _, key := range removedVariables {
		env = append(env, key+"=user")
	}
	env = append(env, "GOPROXY=https://example.org", "GOOGLE_KEY=1", "PATH=/bin", "GOFLAGS=-race -mod=vendor -p=2 --modcacherw")
	file := "GOPRIVATE=example.org\nGOPROXY=off\nGOAMD64=v3\nCGO_ENABLED=1\n\n# GOSUMDB=off\n"
	got := environ(env, file, dir)
	for key, want := range map[string]string{
		"GOPROXY": "https://example.org", "GOPRIVATE": "example.org", "GOOGLE_KEY": "1", "PATH": "/bin",
		"GOENV": "off", "GOWORK": "off", "GOFLAGS": "-p=2 -modcacherw", "GOTOOLCHAIN": "user",
	} {
		if v, _ := lookupEnv(got, key); v != want {
			t.Errorf("in the build's environment, %s is %q, want %q", key, v, want)
		}
	}
	for _, key := range removedVariables {
		if v, ok := lookupEnv(got, key); ok && !slices.Contains([]string{"GOENV", "GOWORK", "GOFLAGS", "GOTOOLCHAIN"}, key) {
			t.Errorf("the build's environment has %s=%s, want it removed", key, v)
		}
	}
}

func TestGoEnvFileFillsEmptyVariables(t *testing.T) {
	dir := folderWith(t, map[string]string{"go.mod": "module other\n"})
	got := environ([]string{"GOPROXY=", "GOTOOLCHAIN="}, "GOPROXY=https://example.org\r\nGOTOOLCHAIN=go1.20.1\n", dir)
	if v, _ := lookupEnv(got, "GOPROXY"); v != "https://example.org" {
		t.Errorf("GOPROXY is %q, want https://example.org from the file", v)
	}
	if v, _ := lookupEnv(got, "GOTOOLCHAIN"); v != "auto" {
		t.Errorf("GOTOOLCHAIN is %q, want auto in place of the file's go1.20.1", v)
	}
}

func TestPinnedToolchainBecomesAuto(t *testing.T) {
	for set, want := range map[string]string{
		"": "", "local": "GOTOOLCHAIN=local", "go1.21.0": "GOTOOLCHAIN=auto", "go1.21.0+path": "GOTOOLCHAIN=go1.21.0+path", "path": "GOTOOLCHAIN=path",
	} {
		if got := strings.Join(toolchain(set), " "); got != want {
			t.Errorf("toolchain(%q) = %q, want %q", set, got, want)
		}
	}
}

// Another module may take this one from a workspace.
func TestAWorkspaceAppliesOnlyToOtherModulesThatItLists(t *testing.T) {
	dir := folderWith(t, map[string]string{
		"go.work":     "go 1.26\n\nuse (\n\t./mine // with raftarium\n\t\"./ours\"\n)\n",
		"mine/go.mod": "module mine\n", "mine/cmd/main.go": "package main\n", "ours/go.mod": "module " + Module() + "\n", "third/go.mod": "module third\n",
	})
	work := filepath.Join(dir, "go.work")
	for folder, want := range map[string]string{"mine": work, "mine/cmd": work, "ours": "off", "third": "off"} {
		if got, _ := lookupEnv(environ(nil, "", filepath.Join(dir, filepath.FromSlash(folder))), "GOWORK"); got != want {
			t.Errorf("in the folder %q, GOWORK is %q, want %q (go.work lists 'mine' and this module, 'ours')", folder, got, want)
		}
	}
	expect.Equal(t, "the workspace with GOWORK=off", workspace("off", filepath.Join(dir, "mine")), "off")
	expect.Equal(t, "the workspace with GOWORK set", workspace(work, filepath.Join(dir, "mine")), work)
}

func TestOnlyAFailedDownloadGetsTheAdviceToConnect(t *testing.T) {
	for text, want := range map[string]bool{
		"a.go:3:2: example.org/a@v1.0.0: Get \"https://proxy/x\": dial tcp: lookup proxy: no such host\n": true,
		"go: example.org/a@v1.0.0: module lookup disabled by GOPROXY=off\n":                               true,
		"go: downloading example.org/a v1.0.0\na.go:3:2: module lookup disabled by GOPROXY=off\n":         true,
		"a.go:3:2: example.org/a@v1.0.0: reading http://x/a/@v/v1.0.0.zip: 503 Busy\n":                    true,
		"go: downloading example.org/a v1.0.0\n":                                                          false,
		"# x\n./node.go:3:1: undefined: dial tcp\n":                                                       false,
		"": false,
	} {
		if got := Advice(text); (got != "") != want {
			t.Errorf("Advice(%q) = %q, want advice if and only if a download failed (here: %v)", text, got, want)
		}
	}
}

func TestAMissingHomeGetsTheAdviceToSetIt(t *testing.T) {
	for _, output := range []string{
		"go: overlay contains a replacement for node.go. Files beneath GOMODCACHE () must not be replaced.\n",
		"build cache is required, but could not be located: GOCACHE is not defined and neither $XDG_CACHE_HOME nor $HOME are defined\n",
	} {
		if got := Advice(output); !strings.Contains(got, "set HOME") {
			t.Errorf("Advice(%q) = %q, want the advice to set HOME", output, got)
		}
	}
}

func TestTheModuleIsTheOneInGoMod(t *testing.T) {
	if Module() == "" {
		t.Error("Module() is empty, want the module's path")
	}
	expect.Equal(t, "Module(), compared with go.mod", Module(), Name(filepath.Join("..", "..", "..")))
	if got := Name(folderWith(t, map[string]string{"go.mod": "// a comment\nmodule \"quoted\" // ours\n"})); got != "quoted" {
		t.Errorf("the name of a quoted module is %q, want quoted", got)
	}
}

func TestGOWORKAutoFindsTheNearestWorkspace(t *testing.T) {
	dir := folderWith(t, map[string]string{"go.work": "go 1.26\nuse ./mine\n", "mine/go.mod": "module mine\n"})

	got, _ := lookupEnv(environ([]string{"GOWORK=auto"}, "", filepath.Join(dir, "mine")), "GOWORK")

	expect.Equal(t, "GOWORK in the build's environment", got, filepath.Join(dir, "go.work"))
}

// The go command writes the vendor folders, and says where a build would find the dependency.
func TestABuildUsesTheVendorFolderOfItsModuleOrWorkspace(t *testing.T) {
	const module = "module example.org/mine\ngo 1.26\nrequire example.org/a v1.0.0\nreplace example.org/a => ../a\n"
	const sibling = "module example.org/sibling\ngo 1.26\nrequire example.org/mine v0.0.0\nreplace example.org/mine v0.0.0 => ../mine\n"
	for _, c := range []struct {
		name         string
		command      string // "mod" or "work", to which "vendor" is added
		vendorGoWork string
		buildGoWork  string
		want         string
	}{
		{name: "a workspace", command: "work", want: "vendor/example.org/a"},
		{name: "a workspace that is switched off", command: "work", buildGoWork: "off", want: "a"},
		{name: "a module", command: "mod", vendorGoWork: "off", buildGoWork: "off", want: "mine/vendor/example.org/a"},
		{name: "a module in a workspace", command: "mod", vendorGoWork: "off", want: "a"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := folderWith(t, map[string]string{
				"go.work": "go 1.26\nuse ./mine\nuse ./sibling\n", "sibling/go.mod": sibling,
				"mine/go.mod": module, "mine/mine.go": "package mine\nimport _ \"example.org/a\"\n",
				"a/go.mod": "module example.org/a\n", "a/a.go": "package a\n",
			})
			mine := filepath.Join(dir, "mine")
			t.Setenv("GOWORK", c.vendorGoWork)
			runGo(t, mine, c.command, "vendor")

			t.Setenv("GOWORK", c.buildGoWork)
			got := runGo(t, mine, "list", "-f", "{{.Dir}}", "example.org/a")

			if want := filepath.Join(dir, filepath.FromSlash(c.want)); !fileutil.Same(got, want) {
				t.Errorf("the build takes its dependency from %s, want %s", got, want)
			}
		})
	}
}

// runGo runs the go command in dir without a network, and returns its output.
func runGo(t *testing.T, dir string, args ...string) string {
	t.Helper()
	cmd, err := Command(t.Context(), dir, []string{"GOPROXY=off"}, args...)
	if err != nil {
		t.Fatalf("preparing go %v: %v", args, err)
	}
	output, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("go %v: %v\n%s", args, err, output)
	}
	return strings.TrimSpace(string(output))
}
