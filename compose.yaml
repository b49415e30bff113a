# One server with its own PostgreSQL: docs/container.md. Without quorum.env it shows the sample community.
name: quorum

services:
  site:
    build: .
    # For a release's image instead of a build, set this in .env: docs/container.md#without-a-clone.
    image: ${QUORUM_IMAGE:-quorum}
    pull_policy: never
    init: true
    restart: unless-stopped
    # The site needs up to ten seconds to finish its requests and jobs.
    stop_grace_period: 20s
    env_file:
      - path: quorum.env
        required: false
    ports:
      # For this machine only. A reverse proxy brings it to the internet.
      - 127.0.0.1:3000:3000
    volumes:
      - data:/data

volumes:
  data:
