#!/bin/sh
# The command `quorum`, which works from any folder: sudo quorum doctor. Quorum's setup and upgrades replace this file.
set -eu
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

folder=/srv/quorum
script=node_modules/.bin/quorum

account=$(id -un)
if [ "$account" != root ] && [ "$account" != quorum ]; then
  echo 'Run this with sudo, such as: sudo quorum doctor' >&2
  exit 1
fi

# Paths in the arguments mean the folder that the command was typed in.
export QUORUM_TYPED_IN="$PWD"
cd "$folder"

# The site's account can change the programs that Node goes on to start, so only setup runs them as root.
if [ "$account" = quorum ] || [ "${1-}" = setup ]; then exec node -- "$script" "$@"; fi

HOME=$(getent passwd quorum | cut -d: -f6) exec setpriv --reuid=quorum --regid=quorum --init-groups node -- "$script" "$@"
