# Functions shared by the CI scripts. Source this file from the repository root.

# Don't fail builds if Git is missing or another user owns the checkout.
export GOFLAGS="${GOFLAGS:-} -buildvcs=false"

tmp=$(mktemp -d)
# background lists the process IDs to kill on exit.
background=()
cleanup() {
  [ "${#background[@]}" = 0 ] || kill -- "${background[@]}" 2>/dev/null || true
  rm -rf "$tmp"
}
trap cleanup EXIT

# step starts a step named $1, and records how long the previous one took.
step() {
  end_step
  step_name=$1
  step_start=$SECONDS
  printf '\n== %s (%ss)\n' "$1" "$SECONDS"
}

end_step() {
  [ -z "${step_name:-}" ] || printf '%6d s  %s\n' $((SECONDS - step_start)) "$step_name" >>"$tmp/steps"
}

# window_packages lists what tests need to open and drive a window, in install_packages format.
window_packages=(Xvfb:xvfb xdotool:xdotool libgl1-mesa-dri libx11-6 libxext6 libxrender1 libgl1 libegl1 libgles2
  libxrandr2 libxi6 libxcursor1 libxinerama1)

# other_browsers matches the slow tests that .ci/run leaves to .ci/platforms.
other_browsers='^Test(Firefox|WebKit)'

# install_packages installs any of the given Debian packages that are missing. An argument of the form PROGRAM:PACKAGE
# is skipped if PROGRAM is already in PATH.
install_packages() {
  local missing=() name
  for name in "$@"; do
    if [[ $name == *:* ]]; then
      command -v "${name%%:*}" >/dev/null 2>&1 || missing+=("${name##*:}")
    else
      dpkg -s "$name" >/dev/null 2>&1 || missing+=("$name")
    fi
  done
  if [ "${#missing[@]}" -gt 0 ]; then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
  fi
}

# copy_linter puts the linter that .ci/lint runs into $tmp/staticcheck. A build with other flags wouldn't share its
# cache.
copy_linter() { go run -exec "cp -t '$tmp'" "$(grep -o 'honnef[^ ]*' .ci/lint)"; }

# packages_of reads the paths of files, and prints each of their folders once.
packages_of() { xargs dirname | sort -u; }

# check_out_as_on_windows checks out the working tree, including uncommitted files, into $1 as Git for Windows would.
check_out_as_on_windows() {
  local git=(git --git-dir="$tmp/repository")
  mkdir -p "$1"
  "${git[@]}" init --quiet
  "${git[@]}" --work-tree=. add --all
  "${git[@]}" -C "$1" --work-tree=. -c core.autocrlf=true checkout-index --all
}

# print_failures extracts the failures from the `go test -v` output in file $1.
print_failures() {
  grep -a -E -B10 -A40 -e '^panic:' -e '^fatal error:' -e '^# ' "$1" | grep -a -v -e '^=== ' -e '--- PASS' || true
  # Parallel tests take turns in the output. Each turn begins with a line like "=== NAME TestX".
  awk '
    /^=== /         { test = $3; next }
    /^ *--- FAIL/   { print; printf "%s", said[$3]; next }
    /^ *--- /       { next }
    /^FAIL[ \t]/    { print }
    /^(ok|FAIL)[ \t]/ { split("", said); next }
                    { said[test] = said[test] $0 "\n" }
  ' "$1" | grep -a . || tail -n 100 "$1"
}

# without_skips runs a command whose output is in `go test -v` format. It exits if any test fails or is skipped for
# any reason, or if no tests ran. It leaves the command's output in $tmp/output.
without_skips() {
  local output=$tmp/output
  if ! "$@" >"$output" 2>&1; then
    print_failures "$output"
    exit 1
  fi
  grep -E '^ok ' "$output" | tee -a "$tmp/packages" || true
  if grep -E -A2 '^ *--- SKIP' "$output"; then
    echo "these tests were skipped; here all must run"
    exit 1
  fi
  if ! grep -q -e '^--- PASS' "$output"; then
    echo "no test has run: $*"
    exit 1
  fi
}

# list_files lists everything in the checkout, including ignored files. It prints modification times, to catch a test
# that rewrites a file with the same contents.
list_files() {
  find . -path ./.git -prune -o -type d -printf '%p/\n' -o -printf '%p (written at %T@)\n' | sort
}
list_files >"$tmp/files"

# want_unchanged_checkout exits if the checkout has changed since the script started.
want_unchanged_checkout() {
  if ! list_files | diff "$tmp/files" -; then
    echo "a test has written, added (>) or removed (<) these files; let it use t.TempDir"
    exit 1
  fi
}

# print_times prints each step's duration, and the slowest packages run by without_skips.
print_times() {
  end_step
  printf '\n== the times of the steps, on %s cores of%s\n' "$(nproc)" "$(grep -m1 'model name' /proc/cpuinfo | cut -d: -f2)"
  cat "$tmp/steps"
  printf '%6d s  in all\n' "$SECONDS"
  printf '\n== the slowest packages\n'
  awk '{printf "%6d s  %s\n", $3, $2}' "$tmp/packages" | sort -rn | sed -n 1,10p
}
