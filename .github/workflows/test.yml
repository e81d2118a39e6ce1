# The tests, on each push to main and for each pull request. A release runs them too.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Runs all variants and seeds, as a release must.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  # Each part is a job, so that it can run again alone.
  linux:
    strategy:
      fail-fast: false
      matrix:
        part:
          [
            static,
            unit,
            integration,
            postgres,
            postgres-14,
            postgres-18,
            processes,
            browser,
            browser-suites,
          ]
    runs-on: ubuntu-latest
    # The tests install Debian packages, and the nemesis makes networks, disks and clocks of its own.
    container:
      image: node:26-bookworm
      # Without --init, killed orphans would stay as zombies. Several PostgreSQL servers share /dev/shm.
      options: --privileged --init --shm-size=2g
    timeout-minutes: ${{ inputs.all && 120 || 45 }}
    steps:
      # The tests of rolling updates build the last release from the history.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      # git refuses a checkout that belongs to another user. A clone of it also checks the folder .git.
      - run: git config --global --add safe.directory '*'
      # The tests install MinIO, Python and other versions of PostgreSQL from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: npm test -- --only ${{ matrix.part }} ${{ inputs.all && '--all' || '' }}
        env:
          CI: 'true'

  # The tests that work on any system. The others need Debian.
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm test -- --only format,types,lint,any-system
        env:
          CI: 'false'

  # The packed package in a project of its own, and the reference of its API.
  package:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run smoke
      - if: runner.os == 'Linux'
        run: npm run reference
      - if: runner.os == 'Linux'
        uses: actions/upload-artifact@v7
        with:
          name: reference
          path: reference
