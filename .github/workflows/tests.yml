# Tests each push and each pull request. For a push to the default branch, the workflow "pages" calls this
# one, so the jobs do not start a second time on their own. In a called workflow, github.workflow is the
# name of the caller.
name: tests

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  # This job gives its result long before the other one, which repeats it.
  check:
    if: github.workflow != 'tests' || github.ref != format('refs/heads/{0}', github.event.repository.default_branch)
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
      - run: .ci/check

  tests:
    if: github.workflow != 'tests' || github.ref != format('refs/heads/{0}', github.event.repository.default_branch)
    runs-on: ubuntu-latest
    container: golang:1.26-bookworm # .ci/run needs Debian and root
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # a benchmark compares with an earlier commit
          persist-credentials: false
      - name: Give the checkout to root, as git requires
        run: chown -R root .
      - uses: actions/setup-node@v5
        with:
          node-version: 22 # the Node.js 18 of this Debian is too old for ESLint
      # A cache cannot be changed, so each commit saves its own, and starts from the latest one.
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/staticcheck
            /go/pkg/mod
          key: ci-run-${{ github.sha }}
          restore-keys: ci-run-
      - run: .ci/run
      # Go renews the time of an entry that it uses, if that is over an hour old. It keeps unused entries
      # for five days, which would soon exceed the room for a repository's caches.
      - name: Drop the entries of Go's cache that this run has not used
        run: find ~/.cache/go-build -mindepth 2 -maxdepth 2 -mmin +180 -exec rm -rf {} +
