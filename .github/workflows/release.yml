# A tag such as v0.14.0 releases that version to npm and to a registry of images. CONTRIBUTING.md tells what
# to do before.
name: release
on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      all: true

  platforms:
    uses: ./.github/workflows/platforms.yml

  # npm never takes a version back, so the image must be ready before the package is published.
  image-check:
    runs-on: ubuntu-latest
    steps:
      - if: vars.IMAGE == ''
        run: echo '::error::Set the variable IMAGE of the repository to a name such as owner/goethe' && exit 1
      - uses: docker/login-action@v4
        with:
          username: ${{ secrets.IMAGE_REGISTRY_USER }}
          password: ${{ secrets.IMAGE_REGISTRY_TOKEN }}
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - uses: docker/build-push-action@v7
        with:
          push: false
          platforms: linux/amd64,linux/arm64

  package:
    needs: [test, platforms, image-check]
    runs-on: ubuntu-latest
    permissions:
      contents: read
      # npm knows this workflow as a trusted publisher of the package, so there is no token.
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run release

  image:
    # That job also checks that the tag names the version of the package.
    needs: package
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - uses: docker/login-action@v4
        with:
          username: ${{ secrets.IMAGE_REGISTRY_USER }}
          password: ${{ secrets.IMAGE_REGISTRY_TOKEN }}
      - id: names
        uses: docker/metadata-action@v6
        with:
          # The variable IMAGE of the repository is a name such as owner/goethe.
          images: ${{ vars.IMAGE }}
          # The chart pulls the version without its 'v'. The action adds `latest`, except for a prerelease.
          tags: type=semver,pattern={{version}}
      - uses: docker/build-push-action@v7
        with:
          push: true
          platforms: linux/amd64,linux/arm64
          tags: ${{ steps.names.outputs.tags }}
