name: Pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
  pages: write
  id-token: write
concurrency: pages
jobs:
  deploy:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x
          cache-dependency-path: "**/go.sum"
      - name: Install a font for the Chinese images
        run: sudo apt-get update && sudo apt-get install -y fonts-noto-cjk
      - id: pages
        uses: actions/configure-pages@v6
      - run: make site SITE=_site
        env:
          BASE: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
      - id: deploy
        uses: actions/deploy-pages@v5
