# The tests that take too long for every change.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    name: test ${{ matrix.option }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        option: [--full, --chaos, --real-api]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "17", cache: maven}
      # The embedded Kubernetes needs user namespaces, and the tests unpack some programs from Debian packages.
      - run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          sudo apt-get update
          sudo apt-get install -y debian-archive-keyring
      # The contract tests expect the messages of Kubernetes 1.36, the default of this version of kind.
      - if: matrix.option == '--real-api'
        uses: helm/kind-action@v1
        with: {version: v0.32.0}
      - if: matrix.option == '--real-api'
        run: echo "KUBECONFIG=$HOME/.kube/config" >>"$GITHUB_ENV"
      - run: ./redtier test ${{ matrix.option }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports${{ matrix.option }}
          path: "**/target/*-reports"
