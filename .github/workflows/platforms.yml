# Checks the packaging, the other platforms and the comparisons with other Rafts, once a week and before each release.
name: platforms

on:
  schedule:
    - cron: '23 4 * * 1' # each Monday
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  platforms:
    runs-on: ubuntu-latest
    container: golang:1.26-bookworm # .ci/platforms needs Debian and root
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # a benchmark compares with an earlier commit
          persist-credentials: false
      - name: Give the checkout to root, as git requires
        run: chown -R root .
      - run: .ci/platforms
