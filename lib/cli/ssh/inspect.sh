# Prints facts about a server for `npm run deploy`, as NAME=value lines. It changes nothing and needs no sudo.
# The braces make sh read the whole script first, since it arrives on standard input.
{
  PATH=$PATH:/usr/sbin:/sbin
  state=/var/lib/quorum-deploy
  unit=/etc/systemd/system/quorum.service

  is_active() { systemctl is-active --quiet "$1" 2>/dev/null; }
  free_kilobytes() { df -Pk "$@" 2>/dev/null | awk 'NR == 2 { print $4 }'; }

  if is_active quorum-upgrade; then
    echo 'An earlier upgrade is still running on the server. Waiting for it.' >&2
    while is_active quorum-upgrade; do sleep 1; done
  fi

  folder=$(sed -n 's/^WorkingDirectory=//p' $unit 2>/dev/null)
  folder=${folder:-/srv/quorum}

  if [ -e "$folder/lib/cli/bootstrap.mjs" ]; then way=clone
  elif [ -e $unit ] && [ -e $state/unfinished ]; then way=unfinished
  elif is_active quorum || systemctl is-enabled --quiet quorum 2>/dev/null; then way=package
  elif [ -e $unit ] || [ -e "$folder/.data/production" ]; then way=unmanaged
  elif grep -qas '/usr/local/bin/[q]uorum.start' /proc/[0-9]*/cmdline; then way=container
  else way=new
  fi

  # `before` is left if the server went down during an upgrade.
  package=$state/before
  if [ ! -e $package ]; then
    package=$folder/node_modules/quorum/.next/package
    if is_active quorum; then echo "answered=$(cat $state/answered 2>/dev/null)"; fi
  fi

  if [ "$(id -u)" = 0 ] || command -v sudo >/dev/null; then echo mayBecomeRoot=yes; fi
  if [ -e $state/unfinished ]; then echo hasBegun=yes; fi
  if [ -d /run/systemd/system ]; then echo systemd=yes; fi
  if [ -r /etc/os-release ]; then . /etc/os-release; fi

  cat <<END
way=$way
folder=$folder
metadata=$(cat "$package/packed.json" 2>/dev/null)
manifest=$(cat "$package/package.json" 2>/dev/null)
system=$ID
release=$VERSION_ID
systemName=${PRETTY_NAME:-$(uname)}
memory=$(awk '/^MemTotal:/ { print $2 }' /proc/meminfo)
swap=$(awk '/^SwapTotal:/ { print $2 }' /proc/meminfo)
free=$(free_kilobytes "$folder" /srv /)
freeForData=$(free_kilobytes /var/lib/quorum /var/lib)
addresses=$(hostname -I 2>/dev/null)
END
}
