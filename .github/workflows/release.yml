# Publishes a tag's package and image: docs/releases.md.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  image:
    uses: ./.github/workflows/container.yml
  package:
    runs-on: ubuntu-26.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - name: Checks that the tag names the version
        run: |
          version=$(node --print "require('./package.json').version")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has version $version."
            exit 1
          fi
      - name: Packs the site, with the files for Compose and the proxy
        run: |
          mkdir "$RUNNER_TEMP/files"
          npm pack --ignore-scripts=false --pack-destination "$RUNNER_TEMP/files"
          cp compose.yaml lib/cli/deploy/{Caddyfile,caddy-restart.conf,earlier-domain.caddy,nginx.conf} "$RUNNER_TEMP/files"
          # GitHub renames a release's file that begins with a dot.
          cp .env.example "$RUNNER_TEMP/files/quorum.env.example"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: files
          path: ${{ runner.temp }}/files
          if-no-files-found: error
          retention-days: 7
  # The only job that may write. It has no checkout, so no code of ours or of a dependency runs beside its token.
  publish:
    needs: [image, package]
    runs-on: ubuntu-26.04
    timeout-minutes: 20
    permissions:
      actions: read
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - name: Pushes the tested image, then makes the release that names it
        run: |
          version=${GITHUB_REF_NAME#v}
          # An image's name must be in lower case.
          image=ghcr.io/$(tr '[:upper:]' '[:lower:]' <<< "$GH_REPO"):$version
          docs=$GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/docs

          # Running all jobs again builds another image, which must not replace a published one.
          released=$(gh release list --exclude-drafts --limit 1000 --json tagName --jq '.[].tagName')
          if grep -qxF "$GITHUB_REF_NAME" <<< "$released"; then
            echo "::error::$GITHUB_REF_NAME is released already."
            exit 1
          fi

          gh run download "$GITHUB_RUN_ID" --name files --dir files
          gh run download "$GITHUB_RUN_ID" --name image --dir image

          docker load --input image/quorum.tar
          docker tag quorum "$image"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          docker push "$image"

          cat > notes.md << END
          - [Upgrading]($docs/upgrading.md): read this first if you run an earlier release.
          - [The image]($docs/container.md#without-a-clone), for amd64: \`$image\`
          - [The package]($docs/package.md): \`quorum-$version.tgz\`
          END
          gh release create "$GITHUB_REF_NAME" files/* --verify-tag --title "Quorum $version" --notes-file notes.md
