# Checks the version, tests the branch, tags a release and attaches its archives. Start it under
# Actions > release.
# Pushing a tag doesn't trigger it, because the tag belongs on the commit that .ci/tag creates.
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
  version:
    runs-on: ubuntu-latest
    env:
      VERSION: ${{ inputs.version }}
    steps:
      - name: Check the branch
        if: github.ref_name != github.event.repository.default_branch
        run: |
          echo "::error::start a release on the default branch"
          exit 1
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # include earlier release tags
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
      - name: Check the version with a tag that is not pushed
        run: .ci/tag "$VERSION" "${GITHUB_SERVER_URL#https://}/$GITHUB_REPOSITORY"
      - name: Check that the version has no release
        run: |
          if gh release view "$VERSION" >/dev/null 2>&1; then
            echo "::error::$VERSION is already released: choose a new version"
            exit 1
          fi
        env:
          GH_TOKEN: ${{ github.token }}

  tests:
    needs: version
    uses: ./.github/workflows/tests.yml

  platforms:
    needs: version
    uses: ./.github/workflows/platforms.yml

  release:
    needs: [tests, platforms]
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
      - run: gh release create "$VERSION" --verify-tag --notes "$NOTES" "$RUNNER_TEMP"/archives/*
        env:
          NOTES: >-
            See CHANGELOG.md. macOS blocks the program, because Apple has not notarised it. To allow it, run
            `xattr -d com.apple.quarantine raftarium` in the unpacked folder.
          GH_TOKEN: ${{ github.token }}
