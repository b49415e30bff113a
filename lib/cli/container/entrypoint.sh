#!/bin/sh
# Checks that the embedded database is safe to start, sizes Node's heap, then runs the container's command.
# `docker exec` skips this script.
set -eu

# Looks up the data folder's mount. Comparing devices won't do: a bind mount can be on the container's own device.
mounted() { findmnt --noheadings --first-only --output "$1" --target "$QUORUM_DATA" || true; }
mount=$(mounted TARGET)
# Daily backups need a folder that outlives the container.
if [ "${mount:-/}" != / ] && [ "$(mounted FSTYPE)" != tmpfs ]; then export QUORUM_VOLUME=true; fi

if [ -z "${DATABASE_URL:-}" ]; then
  if [ -n "${SITE_URL:-}" ] && [ "${mount:-/}" = / ]; then
    echo "The database would be lost with this container. Mount a volume at $QUORUM_DATA, or set DATABASE_URL." >&2
    exit 1
  fi
  if [ ! -w "$QUORUM_DATA" ]; then
    echo "This container can't write to $QUORUM_DATA. On the host, give that folder to its user: chown -R $(id -u) FOLDER" >&2
    exit 1
  fi
  # Containers don't see each other's processes, so two would each start a PostgreSQL on the same files and ruin them.
  # The command inherits this lock and holds it until it exits.
  exec 9>>"$QUORUM_DATA/container.lock"
  if ! flock --nonblock 9; then
    echo "Another container uses this volume. Run the command in that one with \"exec\", or stop it first." >&2
    exit 1
  fi
  # A killed container leaves postmaster.pid behind. Remove it: in this container, that id belongs to another process.
  if [ -e "$QUORUM_DATA/postgres/postmaster.pid" ]; then
    echo "The last container on this volume was killed. The likely cause is lack of memory, or a crash of its host." >&2
    rm -f "$QUORUM_DATA/postgres/postmaster.pid"
  fi
fi

# The operator's options are passed as text, since one of them could load code that prints.
heap=$(NODE_OPTIONS= node "$(dirname "$(readlink -f "$0")")/print-heap-options.mjs" "${NODE_OPTIONS:-}")
export NODE_OPTIONS="$heap ${NODE_OPTIONS:-}"

exec "$@"
