//go:build unix

package outfile_test

import (
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/nonroot"
	"raftarium/internal/testutil/testdir"
)

func TestReplacingKeepsLinksAndPermissions(t *testing.T) {
	links := map[string]func(target, name string) error{"symbolic link": os.Symlink, "hard link": os.Link}
	for kind, link := range links {
		for _, perm := range []fs.FileMode{0o600, 0o640, 0o666, 0o755} {
			t.Chdir(t.TempDir())
			write(t, "target", "the earlier, longer text")
			expect.Equal(t, "the error from chmod", os.Chmod("target", perm), nil)
			expect.Equal(t, "the error from linking", link("target", "link"), nil)
			what := fmt.Sprintf("through a %s to a file with mode %o: ", kind, perm)

			earlier, _ := os.Stat("target") // SameFile notices an error

			err := outfile.Replace("link", []byte("new"), outfile.Public)

			expect.Equal(t, what+"the error", err, nil)
			now, _ := os.Stat("target")
			expect.Equal(t, what+"it's still the same file, and so has its access list", os.SameFile(earlier, now), true)
			expect.Equal(t, what+"the target's contents", outfile.Peek("target"), "new")
			expect.Equal(t, what+"the link's contents", outfile.Peek("link"), "new")
			expect.Equal(t, what+"the permissions", testdir.Permissions(t, "target"), perm)
			entries, _ := os.ReadDir(".") // the comparison notices an error
			expect.Len(t, what+"the folder's files", entries, 2)
		}
	}
}

func TestABackupIsPrivate(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "exam.html", "the key")
	testdir.Chmod(t, "exam.html", 0o660) // the mode of a private file that is shared with one user

	kept, err := outfile.BackUp("exam.html")

	expect.Equal(t, "the error", err, nil)
	expect.Equal(t, "the backup's permissions", testdir.Permissions(t, kept), outfile.Private)
}

func TestAStreamReplacesTheEarlierFileAtOnce(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a", "the earlier, longer text")

	stream, err := outfile.Stream("a", outfile.Public)
	if err != nil {
		t.Fatalf("opening the stream: %v", err)
	}
	defer stream.Close()
	fmt.Fprint(stream, "new")

	expect.Equal(t, "the contents before Close", outfile.Peek("a"), "new")
	entries, _ := os.ReadDir(".") // the comparison notices an error
	expect.Len(t, "the folder's files before Close", entries, 1)
}

func TestADraftOfAnyLengthIsCopiedWhole(t *testing.T) {
	t.Chdir(t.TempDir())
	random := rand.New(rand.NewPCG(1, 2))
	for range 30 {
		earlier := strings.Repeat("old", random.IntN(3)*random.IntN(20_000))
		text := strings.Repeat("newer", random.IntN(3)*random.IntN(20_000))
		write(t, "b", earlier)

		err := outfile.Replace("b", []byte(text), outfile.Public)

		what := fmt.Sprintf("replacing %d bytes by %d: ", len(earlier), len(text))
		expect.Equal(t, what+"the error", err, nil)
		expect.Equal(t, what+"the file has the new text", outfile.Peek("b") == text, true)
	}
}

func TestADiskThatFillsDuringTheCopyKeepsTheEarlierFile(t *testing.T) {
	earlier := strings.Repeat("old ", 1<<20) // the limit applies to the whole process, so leave room for the test's log
	t.Chdir(t.TempDir())
	write(t, "b", earlier)
	var normal syscall.Rlimit
	expect.Equal(t, "the error from reading the limit", syscall.Getrlimit(syscall.RLIMIT_FSIZE, &normal), nil)
	limited := normal
	setTo(&limited.Cur, len(earlier)+1)
	expect.Equal(t, "the error from setting the limit", syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limited), nil)

	err := outfile.FinishDraft("draft", "b", []byte("a longer text: "+earlier))

	expect.Equal(t, "the error from restoring the limit", syscall.Setrlimit(syscall.RLIMIT_FSIZE, &normal), nil)
	expect.Contains(t, "the error", fmt.Sprint(err), "file too large", "the new contents are in draft")
	expect.Equal(t, "the file is unchanged", outfile.Peek("b") == earlier, true)
}

// setTo assigns to a limit, whose type differs between systems.
func setTo[T int64 | uint64](limit *T, value int) { *limit = T(value) }

func TestAReadOnlyFileIsNotReplaced(t *testing.T) {
	nonroot.Become(t)
	name := filepath.Join(t.TempDir(), "a.txt")
	write(t, name, "earlier")
	testdir.Chmod(t, name, 0o444)

	err := outfile.Replace(name, []byte("new"), outfile.Public)

	expect.Contains(t, "the error", fmt.Sprint(err), "a.txt", "permission denied")
	expect.Equal(t, "the contents", outfile.Peek(name), "earlier")
}

func TestADescriptorGetsTheOutput(t *testing.T) {
	opened, err := os.Create(filepath.Join(t.TempDir(), "a.txt"))
	if err != nil {
		t.Fatalf("opening a file as a shell would: %v", err)
	}
	defer opened.Close()

	err = outfile.Replace(fmt.Sprint("/dev/fd/", opened.Fd()), []byte("new"), outfile.Public)

	expect.Equal(t, "the error", err, nil)
	text, _ := io.ReadAll(io.NewSectionReader(opened, 0, 100)) // the comparison notices an error
	expect.Equal(t, "the contents, read through the descriptor", string(text), "new")
}

func TestADescriptorForAppendingKeepsItsContents(t *testing.T) {
	opened, err := os.OpenFile(filepath.Join(t.TempDir(), "log.txt"), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		t.Fatalf("opening a file as a shell would for >>: %v", err)
	}
	defer opened.Close()
	fmt.Fprint(opened, "earlier, ")

	err = outfile.Replace(fmt.Sprint("/dev/fd/", opened.Fd()), []byte("new"), outfile.Public)

	expect.Equal(t, "the error", err, nil)
	text, _ := io.ReadAll(io.NewSectionReader(opened, 0, 100)) // the comparison notices an error
	expect.Equal(t, "the contents", string(text), "earlier, new")
}

func TestCheckingAPipeDoesNotWaitForItsReader(t *testing.T) {
	pipe := filepath.Join(t.TempDir(), "grades.csv")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		t.Fatalf("creating a pipe: %v", err)
	}
	expect.Equal(t, "the error from checking a pipe", outfile.Check(pipe), nil)
}
