# Builds the image, and uses it as docs/container.md says. For a tag, release.yml calls this, and publishes the image.
name: container
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: container-${{ github.ref }}
  cancel-in-progress: true
jobs:
  container:
    runs-on: ubuntu-26.04
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Shows the sample, not as root, and keeps the sign-in links closed
        run: |
          docker compose up --build --wait
          curl --fail --silent --output /dev/null http://127.0.0.1:3000/events
          curl --fail --silent --output /dev/null http://127.0.0.1:3000/picture.png
          test "$(docker compose exec -T site id -u)" != 0
          test "$(curl --silent --output /dev/null --write-out '%{http_code}' http://127.0.0.1:3000/local/sign-in/organizer)" = 404
      - name: Runs the commands
        run: |
          docker compose exec -T site quorum organizer you@example.org | grep /sign-in/link/
          printf 'Email\nana@example.org\n' > people.csv
          docker compose cp people.csv site:/tmp/
          docker compose exec -T site quorum import /tmp/people.csv --agreed --source "Our form"
          docker compose exec -T site quorum backup
          docker compose cp site:/data/backups .
      - name: Stops cleanly, and restores the backup
        run: |
          docker compose stop
          test "$(docker inspect --format '{{.State.ExitCode}}' quorum-site-1)" = 0
          docker compose run --rm -T site mv postgres postgres.old
          docker compose run --rm -T site quorum restore "$(ls backups/*Z.backup.gz)"
          docker compose up --wait
          docker compose down
      - name: Starts from a named image, in a folder without the source
        run: |
          mkdir "$RUNNER_TEMP/site"
          cp compose.yaml "$RUNNER_TEMP/site"
          cd "$RUNNER_TEMP/site"
          docker tag quorum published:1
          echo QUORUM_IMAGE=published:1 > .env
          docker compose up --wait
          test "$(docker inspect --format '{{.Config.Image}}' quorum-site-1)" = published:1
          docker compose down
      - name: Runs in 512 MB with DATABASE_URL, without a volume or the internet
        run: |
          docker network create --internal inside
          docker run --detach --name db --network inside --env POSTGRES_PASSWORD=test postgres:18
          until docker exec db pg_isready --host 127.0.0.1; do sleep 1; done
          docker run --detach --name site --network inside --memory 512m --memory-swap 512m \
            --env DATABASE_URL=postgresql://postgres:test@db/postgres quorum
          until [ "$(docker inspect --format '{{.State.Health.Status}}' site)" != starting ]; do sleep 1; done
          test "$(docker inspect --format '{{.State.Health.Status}}' site)" = healthy
          docker stop site
          test "$(docker inspect --format '{{.State.ExitCode}}' site)" = 0
      - if: github.ref_type == 'tag'
        run: docker save --output quorum.tar quorum
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: image
          path: quorum.tar
          if-no-files-found: error
          retention-days: 7
      - if: failure()
        run: docker compose logs; docker logs site || true
