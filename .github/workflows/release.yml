# Tests the branch, tags a release and attaches its archives. Start it under Actions > release.
# A pushed tag does not start it, because the tag belongs on the commit that .ci/tag creates.
name: release

on:
  workflow_dispatch:
    inputs:
      version:
        description: The version, such as v1.2.0
        required: true

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/tests.yml

  release:
    needs: tests
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      VERSION: ${{ inputs.version }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
      - run: .ci/release --address "${GITHUB_SERVER_URL#https://}/$GITHUB_REPOSITORY" "$VERSION" "$RUNNER_TEMP/archives"
      - run: git push origin "refs/tags/$VERSION"
      - run: gh release create "$VERSION" --verify-tag --notes "See CHANGELOG.md." "$RUNNER_TEMP"/archives/*
        env:
          GH_TOKEN: ${{ github.token }}
