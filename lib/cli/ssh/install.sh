# The server's part of `npm run deploy`. It runs as root, from the folder with the uploaded files, and removes that folder.
#   install.sh first FOLDER BUILD DOMAIN [FLAG OF SETUP]...
#   install.sh upgrade FOLDER BUILD INSTALLED-BUILD reload|restart
#   install.sh unchanged FOLDER BUILD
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

# As in setup/apt.ts: another apt may have the lock of the lists, and no option waits for that.
refresh_apt_lists() {
  deadline=$(($(date +%s) + 120))
  until apt-get update; do
    [ "$(date +%s)" -lt $deadline ] || return
    sleep 5
  done
}

install_npm() {
  export DEBIAN_FRONTEND=noninteractive
  # A lost connection may have stopped apt halfway.
  dpkg --configure --pending >/dev/null 2>&1 || true
  if command -v npm >/dev/null; then return; fi

  echo 'Installing npm with apt (a minute or two, or twice that on a slow machine)'
  # A new server often installs its updates right after its first boot.
  { refresh_apt_lists && apt-get install -y --no-install-recommends -o DPkg::Lock::Timeout=300 npm; } >$state/log 2>&1 </dev/null ||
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
To restore that backup afterward, see docs/backups.md.'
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

  # A deploy that stopped at its questions may have left the bucket's copy.
  case " $* " in *' --new-site '*) [ -e $unit ] || rm -f $state/unfinished/community.backup.gz ;; esac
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
    sh $state/replace-package.sh upgrade "$folder" "$build" "$2"
  trap 'refuse "The upgrade goes on without you. Run the same command again to make sure that it worked."' INT
  # The last second lets tail read the last lines.
  { while is_upgrading; do sleep 1; done; sleep 1; } 9>&- &
  tail --pid=$! -n +1 -f $state/log
  grep -qsx "$build" $state/answered
  trap 'exit 3' INT
  ask_for_missing_certificate
}

unchanged() { ask_for_missing_certificate; }

saved_setting() { sed -n "s/^$1=[\"']\{0,1\}\([^\"']*\).*/\1/p" /etc/quorum.env | tail -n 1; }

has_certificate() {
  node -e '
    const socket = tls.connect({ host: "127.0.0.1", port: 443, servername: process.argv[1], rejectUnauthorized: false, timeout: 3000 })
    socket.on("secureConnect", () => process.exit(Date.parse(socket.getPeerCertificate().valid_to) > Date.now() ? 0 : 1))
      .on("timeout", () => process.exit(1)).on("error", () => process.exit(1))' -- "$1"
}

# After failures, Caddy waits up to six hours before it asks again, unless it is reloaded. Let's Encrypt limits failures,
# so a domain without any record is left alone.
ask_for_missing_certificate() {
  domain=$(saved_setting SITE_URL | sed -n 's|^https://\([^/:]*\)/*$|\1|p')
  if [ -z "$domain" ] || ! systemctl is-enabled --quiet caddy 2>/dev/null || ! grep -rqsF "$domain" /etc/caddy; then return; fi
  if has_certificate "$domain" || ! getent hosts "$domain" >/dev/null; then return; fi

  echo "Caddy has no certificate for $domain, so it asks again"
  systemctl reload-or-restart caddy || true
  deadline=$(($(date +%s) + 45))
  until has_certificate "$domain" || [ "$(date +%s)" -gt $deadline ]; do sleep 1; done
}

# Messages cite docs/operating.md and other pages.
link_manual() { ln -sT node_modules/quorum/.next/package/docs "$folder/docs" 2>/dev/null || true; }

# The site's account could put a link to any file among its backups, so root doesn't read them itself.
print_newest_backup() {
  data=$(saved_setting QUORUM_DATA)
  timeout 600 setpriv --reuid=quorum --regid=quorum --init-groups sh -ec '
    cd "$1"
    cat "$(find . -maxdepth 1 -type f -name "quorum-*.backup.gz" ! -newermt "+1 hour" | LC_ALL=C sort | tail -n 1)"
  ' sh "${data:-/var/lib/quorum}/backups" </dev/null 2>/dev/null
}

# For the account that deploys, which downloads and removes them without another sudo.
leave_files_for_laptop() {
  out=$upload-out
  mkdir -m 700 "$out" || return
  cat /etc/quorum.env >"$out/settings" || rm -f "$out/settings"
  print_newest_backup >"$out/backup" || rm -f "$out/backup"
  chown -R --reference="$upload" "$out"
}

wait_for_other_deploys
"$mode" "$@"
link_manual
leave_files_for_laptop || true
