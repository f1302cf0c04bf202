# Tests every push and pull request. On the default branch, the "pages" workflow calls this one, so the "if"
# conditions stop the jobs from running twice. In a called workflow, github.workflow is the caller's name.
name: tests

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  # This job gives quick feedback. The much slower "tests" job repeats it.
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
          fetch-depth: 0 # .ci/api compares with the last release
          persist-credentials: false
      - name: Give the checkout to root, as git requires
        run: chown -R root .
      - uses: actions/setup-node@v5
        with:
          node-version: 22 # this Debian's Node.js 18 is too old for ESLint
      # Caches are immutable, so each commit restores the latest one and saves its own.
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/staticcheck
            /var/cache/ci-of-raftarium/home
          key: ci-run-${{ github.sha }}
          restore-keys: ci-run-
      - run: .ci/run
      # When Go uses a cache entry, it refreshes the timestamp if that's over an hour old. It keeps unused entries for
      # five days, which would soon exceed the repository's cache quota.
      - name: Drop the entries of Go's cache that this run has not used
        run: find /var/cache/ci-of-raftarium/home/.cache/go-build -mindepth 2 -maxdepth 2 -mmin +180 -exec rm -rf {} +
