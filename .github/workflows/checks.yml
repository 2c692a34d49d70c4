name: Checks

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "17", cache: maven}
      # The embedded Kubernetes gives each container a user namespace, which Ubuntu keeps from programs that it does not know.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # The tests unpack some programs from Debian packages.
      - run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring
      - run: .ci/run

  story:
    name: from the installation to the uninstall
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "17", cache: maven}
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: ./redtier demo --script install
      - run: ./redtier demo --script quickstart

  kubernetes:
    name: end-to-end tests on kind
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        # The upgrade tests build earlier releases from their commits.
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "17", cache: maven}
      - uses: helm/kind-action@v1
        with: {install_only: true, version: v0.32.0}
      - run: ./redtier test --kubernetes --kind
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: kubernetes-tests
          include-hidden-files: true
          path: |
            .redtier/kubernetes-tests
            !.redtier/kubernetes-tests/kubeconfig
