# The server's part of `npm run deploy`. It runs as root, from the folder with the uploaded files, and removes that folder.
#   install.sh first FOLDER BUILD DOMAIN [FLAG OF SETUP]...
#   install.sh upgrade FOLDER BUILD INSTALLED-BUILD
set -eu
umask 022
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

upload=$(cd "$(dirname "$0")" && pwd)
state=/var/lib/quorum-deploy
unit=/etc/systemd/system/quorum.service
mode=$1 folder=$2 build=$3
shift 3

# Every failure exits with 3, because 1 means that sudo refused.
trap 'status=$?; rm -rf "$upload"; [ $status = 0 ] || exit 3' EXIT
trap 'exit 3' HUP INT TERM PIPE

refuse() {
  printf '\n%s\n' "$*" >&2
  exit 3
}

is_upgrading() { systemctl is-active --quiet quorum-upgrade; }

# The lock ends with this script. An upgrade's job can outlive it, so that is awaited too.
wait_for_other_deploys() {
  mkdir -p $state
  (umask 077 && touch $state/lock)
  exec 9>$state/lock
  if flock --nonblock 9 && ! is_upgrading; then return; fi

  echo 'Another deploy is running on the server. Waiting for it.'
  flock 9
  while is_upgrading; do sleep 1; done
}

keep_tarball() {
  install -D -m 644 "$upload/package.tgz" "$folder/packages/$build.tgz" ||
    refuse "The package couldn’t be saved in $folder. If that disk is full, make room."
}

install_npm() {
  export DEBIAN_FRONTEND=noninteractive
  # A lost connection may have stopped apt halfway.
  dpkg --configure --pending >/dev/null 2>&1 || true
  if command -v npm >/dev/null; then return; fi

  echo 'Installing npm with apt (a minute or two)'
  # A new server often installs its updates right after its first boot.
  { apt-get update && apt-get install -y --no-install-recommends -o DPkg::Lock::Timeout=300 npm; } >$state/log 2>&1 </dev/null ||
    refuse "$(tail -n 5 $state/log)
apt couldn’t install npm."
}

# The folder `unfinished` marks a first deploy. `setup` restores the backup in it, and removes it at its end.
keep_backup() {
  backup=$state/unfinished/community.backup.gz
  install -d -m 700 $state/unfinished

  if [ ! -e "$upload/community.backup.gz" ]; then
    if [ -e $backup ]; then echo 'Continuing with the backup that an earlier deploy uploaded'; fi
  elif cmp -s "$upload/community.backup.gz" $backup || ! has_community; then
    install -m 600 "$upload/community.backup.gz" $backup
  elif [ -e $unit ]; then
    refuse 'The site has started already, and a deploy never replaces its data. Leave out --backup.
To restore that backup afterward, see Backups in docs/operating.md.'
  else echo 'This server has a community already. It stays, and the laptop’s is not used.'
  fi
}

# A database beside the unit may be the empty one of a restore that failed.
has_community() {
  if [ ! -e $unit ]; then [ -e /var/lib/quorum/postgres ]
  else [ -e /var/lib/quorum/restored-by-setup ] || systemctl is-enabled --quiet quorum
  fi
}

first() {
  export QUORUM_DEPLOY=yes QUORUM_DEPLOY_DOMAIN="$1"
  shift
  if [ -e $unit ] && [ ! -e $state/unfinished ]; then
    refuse 'Another deploy has just put a site online here. Nothing was changed. Run the same command again to upgrade it.'
  fi

  keep_backup
  install_npm
  keep_tarball
  echo "Installing Quorum into $folder"
  sh "$upload/replace-package.sh" install "$folder" "$build"

  if [ -e "$upload/smtp-password" ]; then set -- "$@" --smtp-password-file="$upload/smtp-password"; fi
  if [ -e "$upload/settings.env" ]; then set -- "$@" --env-file="$upload/settings.env"; fi
  # setup installs with its own Node's npm, which doesn't read this system's settings.
  npm_config_registry=$(npm config get registry)
  export npm_config_registry
  cd "$folder"
  node -- node_modules/.bin/quorum setup "$@"
  echo "$build" >$state/answered
}

# As in `setup`, another program of this name stays.
install_command() {
  command=/usr/local/bin/quorum
  if [ -e $command ] && ! grep -q '^# The command `quorum`' $command; then return; fi

  sed "s|^folder=.*|folder=$folder|" "$upload/quorum.sh" >$command.new
  chmod 755 $command.new
  mv $command.new $command
}

upgrade() {
  package=$state/before
  if [ ! -e $package ]; then package=$folder/node_modules/quorum/.next/package; fi
  if ! grep -q -e "builds/$1\"" -e "builds/$build\"" "$package/packed.json"; then
    refuse 'Another deploy has just upgraded the site. Nothing was changed. Run the same command again.'
  fi

  # npm runs as root, and reads its settings from this folder.
  if [ -n "$(find "$folder" -path "$folder/.data" -prune -o -user quorum -print -quit)" ]; then
    refuse "The site’s account owns files in $folder, so root can’t install there safely. Nothing was changed. Check them, and run:
  sudo find $folder -path $folder/.data -prune -o -exec chown -h root: {} +"
  fi

  keep_tarball
  install_command
  cp "$upload/replace-package.sh" $state/replace-package.sh
  rm -f $state/answered
  install -m 600 /dev/null $state/log

  # A unit of its own goes on if the connection is lost. /etc/environment may name a proxy for npm.
  systemd-run --quiet --collect --unit=quorum-upgrade --property=StandardOutput=append:$state/log \
    --property=EnvironmentFile=-/etc/environment \
    sh $state/replace-package.sh upgrade "$folder" "$build"
  trap 'refuse "The upgrade goes on without you. Run the same command again to make sure that it worked."' INT
  # The last second lets tail read the last lines.
  { while is_upgrading; do sleep 1; done; sleep 1; } 9>&- &
  tail --pid=$! -n +1 -f $state/log
  grep -qsx "$build" $state/answered
}

wait_for_other_deploys
"$mode" "$@"
