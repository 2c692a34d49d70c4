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
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with: {node-version: "26"}
      # The embedded Kubernetes gives each container a user namespace, which Ubuntu keeps from programs that it does not know.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # The recommended servers and Traefik come from conda-forge, and the runner has Miniconda.
      - name: Install micromamba
        run: |
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge micromamba
          mkdir "$RUNNER_TEMP/bin" && ln -s "$RUNNER_TEMP/tools/bin/micromamba" "$RUNNER_TEMP/bin/"
          echo "$RUNNER_TEMP/bin" >>"$GITHUB_PATH"
      - run: .ci/run
      - if: failure() || cancelled()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: logs-tests
          overwrite: true
          path: |
            target/lint.log
            target/test.log
            **/target/*-reports

  story:
    name: from the installation to the uninstall
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with: {node-version: "26"}
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: ./redtier demo --script install
      - run: ./redtier demo --script quickstart
      - if: failure() || cancelled()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with: {name: logs-story, path: .redtier/*.log, include-hidden-files: true, overwrite: true}

  # The Kubernetes cases take hours in sequence, so each part gets a runner.
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - id: list
        shell: bash
        run: |
          names=$(./redtier test --parts --names kubernetes | jq --raw-input --null-input --compact-output '[inputs]')
          echo "names=$names" >>"$GITHUB_OUTPUT"

  kubernetes:
    name: ${{ matrix.part }} on kind
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    env:
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        # The upgrade tests build earlier releases from their commits.
        with: {fetch-depth: 0}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with: {node-version: "26"}
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with: {install_only: true, version: v0.32.0}
      # The case api-version takes an earlier Helm from conda-forge, and the runner has Miniconda.
      - run: |
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/micromamba" --override-channels --channel conda-forge micromamba
          echo "$RUNNER_TEMP/micromamba/bin" >>"$GITHUB_PATH"
      - run: ./redtier test --parts --kind "$PART"
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.part }}
          include-hidden-files: true
          path: |
            .redtier/parts/*.log
            .redtier/progress.log
            .redtier/kubernetes-tests
            !.redtier/kubernetes-tests/kubeconfig
