# Replaces the package of a site, and puts the old one back unless the new one answers. install.sh starts it.
#   replace-package.sh upgrade FOLDER BUILD reload     the old version serves until the new one does
#   replace-package.sh upgrade FOLDER BUILD restart    the old version can't use the new schema, so it stops first
#   replace-package.sh install FOLDER BUILD            only installs, for a first deploy
# It runs as root, so it starts nothing from .data or /var/lib/quorum, which the site's account can change.
set -eu
umask 022

state=/var/lib/quorum-deploy
folder=$2 build=$3
package=node_modules/quorum/.next/package
cd "$folder"

build_in() { sed 's|.*"build":"[^"]*/\([0-9a-f]*\)".*|\1|' "$1/packed.json"; }

# npm works in a folder of its own, so that a failure or a reboot leaves the installed package whole. Its cache would
# keep every tarball, so that goes too.
install_package() {
  rm -rf .installing
  mkdir .installing && ln -s ../packages .installing/packages || return
  if [ -e package.json ]; then cp package.json .installing || return; fi

  (cd .installing && npm install --prefix . --cache cache --no-package-lock --ignore-scripts --no-audit --no-fund \
    --no-update-notifier --loglevel=error "./packages/$1.tgz" </dev/null >/dev/null) || return
  [ "$(build_in .installing/$package)" = "$1" ] && sync -f . || return

  if [ -e node_modules ]; then mv node_modules .installing/old || return; fi
  mv .installing/node_modules .installing/package.json . || return
  rm -rf .installing package-lock.json
  sync -f .
}

# As for systemd, the file wins over the unit.
setting() {
  { systemctl show --value --property=Environment quorum | tr ' ' '\n'; cat /etc/quorum.env; } |
    sed -n "s/^$1=[\"']\{0,1\}\([^\"']*\).*/\1/p" | tail -n 1
}

# A site writes its build into site-PORT.json once it listens.
answers() {
  port=$(grep -ls "builds/$1\"" "$(setting QUORUM_DATA)"/site-*.json | sed -n 's/.*site-\([0-9]*\)\.json$/\1/p' | head -n 1)

  [ -n "$port" ] && node -e '
    const [given, port] = process.argv.slice(1)
    const host = net.isIP(given) && !["0.0.0.0", "::"].includes(given) ? given : "127.0.0.1"
    http.get({ host, port, path: "/api/health", timeout: 10000 }, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1))
      .on("timeout", () => process.exit(1)).on("error", () => process.exit(1))' -- "$(setting HOST)" "$port"
}

main_pid() { systemctl show --value --property=MainPID quorum; }

# serve BUILD reload|restart. A reload ends once the new version listens. A restart ends at once, before the migrations.
serve() {
  if [ "$2" = reload ]; then verb=reload-or-restart seconds=180; else verb=restart seconds=900; fi
  systemctl reset-failed quorum 2>/dev/null || true
  systemctl $verb quorum 2>/dev/null || return
  pid=$(main_pid)
  deadline=$(($(date +%s) + seconds))

  until answers "$1"; do
    if [ "$pid" = 0 ] || [ "$(main_pid)" != "$pid" ] || [ "$(date +%s)" -gt $deadline ]; then return 1; fi
    sleep 1
  done
}

# `before` describes the old package until the upgrade has ended, one way or the other.
remember_old_package() {
  if [ ! -e $state/before ]; then
    install -D -m 644 -t $state/before.new $package/packed.json $package/package.json
    mv $state/before.new $state/before
  fi
  old=$(build_in $state/before)
  if [ -e "packages/$old.tgz" ]; then return; fi

  # A package that was installed by hand has no tarball here.
  tar -czf packages/old.partial -C node_modules --exclude=quorum/node_modules --transform='s/^quorum/package/' quorum
  mv packages/old.partial "packages/$old.tgz"
}

keep_only() {
  find packages -type f ! -name "$1.tgz" -delete
  rm -rf .installing $state/before
}

mark_as_serving() {
  keep_only "$1"
  echo "$1" >$state/answered
}

put_old_package_back() {
  if [ "$(build_in $package)" != "$old" ] && ! install_package "$old"; then
    printf '\nnpm couldn’t put the old package back either. Don’t restart the site before a deploy has worked.\n'
  elif serve "$old" reload; then
    mark_as_serving "$old"
    printf '\nThe old version is installed, and serves. Any new migrations stay.\n'
  else
    printf '\nThe old version is installed, but doesn’t answer either. Look at: sudo quorum doctor\n'
  fi
}

# The site makes a backup before it migrates. Prints the first one of this upgrade, if there is one.
find_backup_before_migrations() {
  find "$(setting QUORUM_DATA)/backups" -maxdepth 1 -type f -newer $state/before/packed.json \
    -regex '.*/quorum-[0-9TZ.-]*-before-[0-9a-z_]*\.backup\.gz' 2>/dev/null | LC_ALL=C sort | head -n 1
}

# A new package stays, and `before` goes, so that neither a reboot nor the next deploy starts the old one.
leave_stopped() {
  rm -rf $state/before
  cat <<END

The site is stopped: the database may have the new schema, which the old version can’t use.
Fix the cause, and deploy again. Or follow “Going back to an older release” in docs/backups.md, with these:
  The old package: $folder/packages/$old.tgz
  The backup: ${1:-the one that the first upgraded server made before it migrated}
END
}

upgrade() {
  handover=$1
  started=$(date +%s.%6N)
  old_pid=$(main_pid)
  remember_old_package

  echo "Installing the package while the site serves. A $handover follows"
  if ! install_package "$build"; then
    printf '\nnpm couldn’t install the package, for the reason above. If the disk is full, make room.\n'
  elif serve "$build" "$handover"; then
    mark_as_serving "$build"
    return
  else
    printf '\nThe new version doesn’t answer. The site’s log ends with:\n'
    journalctl --quiet --unit=quorum --since="@$started" --output=cat | tail -n 20
    # Otherwise systemd would start it again, and it might migrate after all.
    if [ "$handover" = restart ]; then systemctl stop quorum; fi
  fi

  # While an older release runs, no server migrates. If it was stopped, another server may have.
  backup=$(find_backup_before_migrations)
  if [ "$handover" = restart ] && { [ -n "$backup" ] || [ "$old_pid" = 0 ]; }; then leave_stopped "$backup"
  else put_old_package_back
  fi
}

case $1 in
  install) install_package "$build" && keep_only "$build" ;;
  upgrade) upgrade "$4" ;;
esac
