name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-latest
    env:
      VERSION: ${{ github.ref_name }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x
          cache-dependency-path: "**/go.sum"
      - name: Check that the tag was created with make release-tag
        run: git ls-files --error-unmatch web/dist/.packed.zip
      - name: Check that main was pushed with the tag
        run: git merge-base --is-ancestor HEAD origin/main
      - run: make compat release
      - run: gh release create "$VERSION" --verify-tag --prerelease="$PRERELEASE" --notes-file CHANGELOG.md .bin/release/*
        env:
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
