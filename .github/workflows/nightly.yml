# The tests that take too long for every change, and the scan for new advisories.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Builds and scans what a release would publish. The job has no secrets, and publishes nothing.
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "17", cache: maven}
      # syft and grype come from conda-forge, and the runner has Miniconda.
      - name: Prepare
        run: |
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge micromamba grype
          mkdir "$RUNNER_TEMP/bin" && ln -s "$RUNNER_TEMP"/tools/bin/{micromamba,grype} "$RUNNER_TEMP/bin/"
          echo "$RUNNER_TEMP/bin" >>"$GITHUB_PATH"
      - name: Build with a throwaway key
        run: |
          gpg=(gpg --batch --pinentry-mode loopback --passphrase "$MAVEN_GPG_PASSPHRASE")
          "${gpg[@]}" --quick-generate-key 'Redtier nightly scan' rsa2048 sign 1d
          MAVEN_GPG_KEY=$("${gpg[@]}" --armor --export-secret-keys) \
            ./redtier release 99.0.0 --registry "ghcr.io/${GITHUB_REPOSITORY,,}" --source-url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" build
        env:
          MAVEN_GPG_PASSPHRASE: throwaway
      - run: dev/release/scan .redtier/release/99.0.0/files

  # Runs the tour and the default tests as an ordinary user, in a minimal Debian root.
  first-run:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: sudo dev/first-run/run

  plain-maven:
    name: Maven with only a JDK, Java ${{ matrix.java }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        java: ["17", "25"]
    env:
      # With CI=true, a missing program fails a test instead of skipping it.
      CI: "false"
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "${{ matrix.java }}", cache: maven}
      - run: ./mvnw -B -ntp verify

  # The parts are derived from the files, so a new test, case or scenario needs no change here.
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
          names=$(./redtier test --parts --names | jq --raw-input --null-input --compact-output '[inputs]')
          echo "names=$names" >>"$GITHUB_OUTPUT"

  part:
    name: ${{ matrix.part }}, Java ${{ matrix.java }}
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
        # The oldest supported version, and that of the images.
        java: ["17", "25"]
    env:
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        # The upgrade tests build earlier releases from their commits.
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "${{ matrix.java }}", cache: maven}
      # The embedded Kubernetes needs user namespaces. Tests take programs from conda-forge, and the runner has Miniconda.
      - name: Prepare
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge micromamba
          mkdir "$RUNNER_TEMP/bin" && ln -s "$RUNNER_TEMP/tools/bin/micromamba" "$RUNNER_TEMP/bin/"
          echo "$RUNNER_TEMP/bin" >>"$GITHUB_PATH"
      - if: matrix.part == 'real-api' || startsWith(matrix.part, 'kubernetes-')
        uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with: {version: v0.32.0, install_only: "${{ matrix.part != 'real-api' }}"}
      - if: matrix.part == 'real-api'
        run: echo "KUBECONFIG=$HOME/.kube/config" >>"$GITHUB_ENV"
      # Containers need root, and so do the network faults of the chaos tests.
      - name: Run the part
        run: |
          user=()
          case $PART in scenario-images | scenario-compose | scenario-cpu-quota | chaos-*) user=(sudo --preserve-env env "PATH=$PATH") ;; esac
          "${user[@]}" ./redtier test --parts --kind "$PART"
      - if: always()
        run: cat .redtier/parts/records.tsv >>"$GITHUB_STEP_SUMMARY"
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.part }}-java-${{ matrix.java }}
          include-hidden-files: true
          path: |
            **/target/*-reports
            .redtier/parts
            .redtier/kubernetes-tests
            !.redtier/kubernetes-tests/kubeconfig
