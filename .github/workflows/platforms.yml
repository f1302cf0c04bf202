# Checks the packaging and the other platforms, once a week and before each release.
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
          persist-credentials: false
      - name: Give the checkout to root, as git requires
        run: chown -R root .
      - run: .ci/platforms
