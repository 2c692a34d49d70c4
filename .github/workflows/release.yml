# A tag such as v1.0.0 publishes a release. docs/contributing.md lists the secrets that this workflow needs.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  release:
    needs: checks
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "17"}
      # cosign, syft and grype come from conda-forge, and the runner has Miniconda.
      - name: Prepare
        run: |
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge micromamba grype
          mkdir "$RUNNER_TEMP/bin" && ln -s "$RUNNER_TEMP"/tools/bin/{micromamba,grype} "$RUNNER_TEMP/bin/"
          echo "$RUNNER_TEMP/bin" >>"$GITHUB_PATH"
          {
            echo "VERSION=${GITHUB_REF_NAME#v}"
            echo "FILES=.redtier/release/${GITHUB_REF_NAME#v}/files"
            echo "REGISTRY=ghcr.io/${GITHUB_REPOSITORY,,}"
            echo "SOURCE_URL=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          } >>"$GITHUB_ENV"
      - name: Build
        run: ./redtier release "$VERSION" --registry "$REGISTRY" --source-url "$SOURCE_URL" build
        env:
          MAVEN_GPG_KEY: ${{ secrets.SIGNING_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
      - name: Scan the images, the libraries and the plugin
        run: |
          status=0
          for sbom in "$FILES"/*.cdx.json; do
            echo "== $sbom"
            grype "sbom:$sbom" --only-fixed --fail-on high || status=1
          done
          exit "$status"
      - uses: docker/login-action@c94ce9fb468520275223c153574b00df6fe4bcc9 # v3.7.0
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - name: Publish and sign
        run: |
          ./redtier release "$VERSION" --registry "$REGISTRY" --source-url "$SOURCE_URL" --key env://COSIGN_KEY --transparency-log publish sign
        env:
          COSIGN_KEY: ${{ secrets.COSIGN_KEY }}
          COSIGN_PASSWORD: ${{ secrets.COSIGN_PASSWORD }}
      - name: Draft the GitHub release
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See $SOURCE_URL/blob/$GITHUB_REF_NAME/CHANGELOG.md" "$FILES"/*
        env:
          GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}
      # Maven Central never deletes a version, so the owner confirms this upload in the Central Portal.
      - name: Upload the libraries
        run: |
          curl --fail-with-body --silent --show-error --header "Authorization: Bearer $(printf %s "$TOKEN" | base64 --wrap 0)" \
            --form "bundle=@$FILES/redtier-maven-$VERSION.zip" 'https://central.sonatype.com/api/v1/publisher/upload?publishingType=USER_MANAGED'
        env:
          TOKEN: ${{ secrets.MAVEN_CENTRAL_USERNAME }}:${{ secrets.MAVEN_CENTRAL_PASSWORD }}
