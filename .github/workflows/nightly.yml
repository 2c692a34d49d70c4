# The tests that take too long for every change, the scan for new advisories, and the check of deadlines.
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
        with: {distribution: temurin, java-version: "25", cache: maven}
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

  # The warnings appear on the summary page of the run.
  deadlines:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - shell: bash
        run: dev/release/deadlines | sed 's/^/- /' | tee -a "$GITHUB_STEP_SUMMARY" | sed 's/^- /::warning::/'

  # Runs the tour and the default tests as an ordinary user, in a minimal Debian root.
  first-run:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with: {node-version: "26"}
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" dev/first-run/run

  plain-maven:
    name: Maven with only a JDK
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    env:
      # With CI=true, a missing program fails a test instead of skipping it.
      CI: "false"
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25", cache: maven}
      - run: ./mvnw -B -ntp verify

  # The parts are derived from the files, so a new test, case or scenario needs no change here.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: read
      actions: read
    outputs:
      jobs: ${{ steps.pack.outputs.jobs }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25", cache: maven}
      # Only this job gets them, because the others would skip a part that has passed on the same commit.
      - name: Fetch the records of the last three nights
        # A part without a record is packed by its estimate.
        continue-on-error: true
        timeout-minutes: 5
        run: |
          mkdir -p .redtier/parts "$RUNNER_TEMP/records"
          for run in $(gh run list --workflow nightly.yml --event schedule --status completed --limit 3 --json databaseId --jq '.[].databaseId'); do
            gh run download "$run" --pattern 'records-*' --dir "$RUNNER_TEMP/records/$run" || echo "Could not fetch the records of run $run."
          done
          find "$RUNNER_TEMP/records" -name records.tsv -exec cat {} + >.redtier/parts/records.tsv
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Pack the parts into jobs
        id: pack
        shell: bash
        run: |
          ./redtier test --parts --jobs --kind | sort --numeric-sort --reverse | tee "$RUNNER_TEMP/jobs"
          jobs=$(jq --raw-input --null-input --compact-output \
            '[inputs | split(" ") | {name: .[1], setup: .[2], java: .[3], parts: (.[4:] | join(" "))}]' "$RUNNER_TEMP/jobs")
          echo "jobs=$jobs" >>"$GITHUB_OUTPUT"
      - run: dev/cli/saved-build save "$RUNNER_TEMP/build.tar"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with: {name: build, path: "${{ runner.temp }}/build.tar", compression-level: 1, retention-days: 3, overwrite: true}

  parts:
    name: ${{ matrix.job.name }}
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 280
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(needs.build.outputs.jobs) }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        # The upgrade tests build earlier releases from their commits.
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "${{ matrix.job.java }}", cache: maven}
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with: {node-version: "26"}
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with: {name: build, path: "${{ runner.temp }}"}
      # The embedded Kubernetes needs user namespaces. Tests take programs from conda-forge, and the runner has Miniconda.
      - name: Prepare
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge micromamba
          mkdir "$RUNNER_TEMP/bin" && ln -s "$RUNNER_TEMP/tools/bin/micromamba" "$RUNNER_TEMP/bin/"
          echo "$RUNNER_TEMP/bin" >>"$GITHUB_PATH"
      - if: matrix.job.setup == 'api-server' || matrix.job.setup == 'kind'
        uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with: {version: v0.32.0, install_only: "${{ matrix.job.setup != 'api-server' }}"}
      - if: matrix.job.setup == 'api-server'
        run: echo "KUBECONFIG=$HOME/.kube/config" >>"$GITHUB_ENV"
      - name: Run ${{ matrix.job.parts }}
        run: |
          read -ra parts <<<"$JOB_PARTS"
          user=()
          if [ "$AS_ROOT" = true ]; then
            user=(sudo --preserve-env env "PATH=$PATH")
            sudo cp --archive "$HOME/.m2" /root/
          fi
          "${user[@]}" dev/cli/run-job "$RUNNER_TEMP/build.tar" "${parts[@]}"
        env:
          JOB_PARTS: ${{ matrix.job.parts }}
          AS_ROOT: ${{ matrix.job.setup == 'root' }}
      - if: always()
        run: |
          sudo chown --recursive "$USER" .redtier/parts
          cat .redtier/parts/records.tsv >>"$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with: {name: "records-${{ matrix.job.name }}", path: .redtier/parts/records.tsv, include-hidden-files: true, overwrite: true}
      - if: failure() || cancelled()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with: {name: "logs-${{ matrix.job.name }}", path: .redtier/parts, include-hidden-files: true, overwrite: true}
