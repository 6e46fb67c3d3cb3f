name: proofs

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  # A push to main is never cancelled, because the next push is checked only for what it adds.
  group: proofs-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  prove:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci --no-audit --no-fund
      - run: bash .ci/proofs ${{ matrix.shard }}/${{ strategy.job-total }}
        env:
          # Empty in a scheduled or manual run, which therefore proves all katas.
          KATA_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
