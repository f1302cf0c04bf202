# Tests the default branch, then publishes its page. This workflow fails until you set the source under Settings >
# Pages to "GitHub Actions". Once you have, rerun it from Actions > pages.
name: pages

on:
  push:
    branches: ['**']
  workflow_dispatch:

permissions:
  contents: read

# Serialise runs, so that a slow run for an older push can't overwrite a newer page. Clicking "Re-run" on an old run
# does still publish its old commit.
concurrency: pages-${{ github.ref }}

jobs:
  address:
    if: github.ref_name == github.event.repository.default_branch
    runs-on: ubuntu-latest
    permissions:
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.base_url }}
    steps:
      - id: pages
        name: Read the address of the page (enable Pages if this fails, and start the workflow again)
        uses: actions/configure-pages@v6

  # Nothing else runs these tests on the default branch, so run them even if Pages is disabled.
  tests:
    if: github.ref_name == github.event.repository.default_branch
    uses: ./.github/workflows/tests.yml

  pages:
    needs: [address, tests]
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
      - run: go run ./cmd/raftarium web --out site --url "$URL" --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA"
        env:
          URL: ${{ needs.address.outputs.url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@v5
