name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  groups:
    runs-on: ubuntu-latest
    outputs:
      list: ${{ steps.groups.outputs.list }}
    steps:
      - uses: actions/checkout@v7
      - id: groups
        run: echo "list=$(.ci/run --list | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"
  test:
    name: ${{ matrix.stages }}
    needs: groups
    strategy:
      fail-fast: false
      matrix:
        stages: ${{ fromJSON(needs.groups.outputs.list) }}
    runs-on: ubuntu-latest
    # Debian, because tools/need installs Debian's packages.
    container:
      image: golang:1.27-trixie
      options: --init
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cache
            /go/pkg/mod
          # A cache is saved only under a new key, and every commit changes the compiled packages.
          key: ci-${{ strategy.job-index }}-${{ github.sha }}
          restore-keys: ci-${{ strategy.job-index }}-
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.stages }}
