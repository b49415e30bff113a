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
    refuse "The disk with $folder is full. Make room there, and run the same command again."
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
apt couldn’t install npm. Fix that, and run the same command again."
}

# The folder `unfinished` marks a first deploy, and holds its backup. `setup` removes it at its end.
keep_backup() {
  backup=$state/unfinished/community.backup.gz
  install -d -m 700 $state/unfinished
  # From the unit on, `setup` may have restored the earlier upload.
  if [ -e $unit ]; then return; fi

  rm -f $backup
  if [ ! -e "$upload/community.backup.gz" ]; then return; fi

  if [ -e /var/lib/quorum/postgres ]; then echo 'This server has a community already. It stays, and the laptop’s is not used.'
  else install -m 600 "$upload/community.backup.gz" $backup
  fi
}

first() {
  export QUORUM_DEPLOY="$1"
  shift
  if [ -e $unit ] && [ ! -e $state/unfinished ]; then
    refuse 'Another deploy has just put a site online here. Nothing was changed. Run the same command again to upgrade it.'
  fi

  keep_backup
  install_npm
  keep_tarball
  echo "Installing Quorum into $folder"
  sh "$upload/upgrade.sh" install "$folder" "$build"

  if [ -e $backup ]; then set -- "$@" --backup=$backup; fi
  if [ -e "$upload/smtp-password" ]; then set -- "$@" --smtp-password-file="$upload/smtp-password"; fi
  if [ -e "$upload/settings.env" ]; then set -- "$@" --env-file="$upload/settings.env"; fi
  # setup installs with its own Node's npm, which doesn't read this system's settings.
  npm_config_registry=$(npm config get registry)
  export npm_config_registry
  cd "$folder"
  node -- node_modules/.bin/quorum setup "$@"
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
  cp "$upload/upgrade.sh" $state/upgrade.sh
  rm -f $state/succeeded
  install -m 600 /dev/null $state/log

  # A unit of its own goes on if the connection is lost.
  systemd-run --quiet --collect --unit=quorum-upgrade --property=StandardOutput=append:$state/log \
    sh $state/upgrade.sh upgrade "$folder" "$build"
  trap 'refuse "The upgrade goes on without you. Run the same command again to see how it ended."' INT
  while is_upgrading; do sleep 1; done 9>&- &
  tail --pid=$! -n +1 -f $state/log
  [ -e $state/succeeded ]
}

wait_for_other_deploys
"$mode" "$@"
