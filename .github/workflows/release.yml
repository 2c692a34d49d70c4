# A tag such as v1.0.0 publishes a release. dev/release/README.md lists the secrets that this workflow needs.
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
    timeout-minutes: 90
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with: {node-version: "26"}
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
        run: dev/release/scan "$FILES"
      # The upload checks the token, the namespace and the GnuPG key, and is the only step that can be undone, so it comes first.
      # It publishes nothing until the owner confirms it in the Central Portal.
      - name: Upload the libraries
        timeout-minutes: 20
        run: |
          portal() {
            curl --fail-with-body --silent --show-error --header "Authorization: Bearer $(printf %s "$TOKEN" | base64 --wrap 0)" \
              --request POST "https://central.sonatype.com/api/v1/publisher/$1" "${@:2}"
          }
          id=$(portal 'upload?publishingType=USER_MANAGED' --form "bundle=@$FILES/redtier-maven-$VERSION.zip") || { echo "$id"; exit 1; }
          while reply=$(portal "status?id=$id") && [[ $(jq -r .deploymentState <<<"$reply") =~ ^(PENDING|VALIDATING)$ ]]; do sleep 10; done
          echo "$reply"
          [ "$(jq -r .deploymentState <<<"$reply")" = VALIDATED ]
        env:
          TOKEN: ${{ secrets.MAVEN_CENTRAL_USERNAME }}:${{ secrets.MAVEN_CENTRAL_PASSWORD }}
      - uses: docker/login-action@4907a6ddec9925e35a0a9e82d7399ccc52663121 # v4.1.0
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - name: Publish and sign
        run: |
          ./redtier release "$VERSION" --registry "$REGISTRY" --source-url "$SOURCE_URL" --key env://COSIGN_KEY --public-key cosign.pub \
            --transparency-log publish sign
        env:
          COSIGN_KEY: ${{ secrets.COSIGN_KEY }}
          COSIGN_PASSWORD: ${{ secrets.COSIGN_PASSWORD }}
      - name: Draft the GitHub release
        run: |
          prerelease=false
          [[ $VERSION != *-* ]] || prerelease=true
          gh release create "$GITHUB_REF_NAME" --draft "--prerelease=$prerelease" --verify-tag \
            --notes "See $SOURCE_URL/blob/$GITHUB_REF_NAME/CHANGELOG.md" "$FILES"/*
        env:
          GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}
