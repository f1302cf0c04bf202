# Runs the README's two commands on real Windows and macOS. No other workflow calls this one, so a failure here
# doesn't block the page or a release.
name: laptops

on:
  push:
    branches: ['**']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  readme:
    if: github.event_name != 'push' || github.ref_name == github.event.repository.default_branch
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
      # The runner kills the demo when the job ends.
      - name: The demo serves the page, its program and a chapter
        shell: bash
        timeout-minutes: 15
        run: |
          log=$RUNNER_TEMP/demo.log
          trap 'cat "$log"' EXIT
          go run ./cmd/demo --no-open --addr 127.0.0.1:8080 >"$log" 2>&1 &
          demo=$!
          # await polls page $1 until it matches pattern $2, and prints the match. It fails if the demo exits.
          await() {
            until curl -fs --max-time 60 "http://127.0.0.1:8080/$1" | grep -o "$2"; do
              kill -0 "$demo" || return
              sleep 2
            done
          }
          program=$(await '' 'raftarium\.[0-9a-f]*\.wasm' | sort -u)
          curl -fsS -o "$RUNNER_TEMP/page.wasm" "http://127.0.0.1:8080/$program"
          await manual/lesson-1.html '<figure'
      - run: go test ./...
        if: ${{ !cancelled() }}
