# The packed package under other test runners, package managers, runtimes and stores, and on Node.js for Windows.
name: platforms
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  platforms:
    runs-on: ubuntu-latest
    # The steps install Debian packages, such as PostgreSQL. Node.js for Windows needs the Wine of Debian 13.
    container:
      image: node:26-trixie
      options: --init
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory '*'
      - run: npm run platforms
        env:
          CI: 'true'
