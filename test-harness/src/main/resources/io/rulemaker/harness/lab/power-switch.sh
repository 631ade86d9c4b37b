#!/bin/bash
# The power switch used by fence agents: reads "ACTION HOST REPLY" from a pipe that every host
# can access, and replies on the pipe REPLY. Like a BMC, it does not depend on the cluster network.
renice -n -15 -p $$ > /dev/null # real hardware is not slowed down by CPU load
state=$1
pipes=$state/power-switch
exec 3<> "$pipes/requests"

# Log each request with its time and sender, for diagnostics. Queries are not logged.
note() {
  [[ $action =~ ^(status|list)$ ]] || echo "$(date +%s%3N) $1"
}

serve() {
  local action=$1 host=$2 reply=$3 answer code=0
  [[ $reply =~ ^reply\.[A-Za-z0-9.-]+$ && -p $pipes/$reply ]] || return
  note "$reply asks: $action $host"
  answer=$("$state/power" "$state" "$action" "$host" 2>&1 | tail -n 1; exit "${PIPESTATUS[0]}") || code=$?
  note "$reply is told: $code $answer"
  # Open read-write, so that an agent that has exited cannot block this process.
  echo "$code $answer" 1<> "$pipes/$reply"
}

# Emulates a host's watchdog. After the first write, it must be fed within its timeout or the host is
# reset, even if all its processes are frozen. Writing V disarms it.
watchdog() {
  local host=$1 byte seconds limit=()
  while :; do
    if IFS= read -r -d '' -n 1 "${limit[@]}" byte; then
      limit=()
      if [ "$byte" != V ]; then
        read -r seconds < "$pipes/watchdog.$host.timeout"
        limit=(-t "${seconds:-5}")
      fi
      continue
    fi
    limit=()
    if [ "$("$state/power" "$state" status "$host")" = on ]; then
      echo "$(date +%s%3N) the watchdog of $host resets it"
      "$state/power" "$state" reboot "$host"
    fi
  done
}

for host in "$state"/hosts/*; do
  host=${host##*/}
  watchdog "$host" <> "$pipes/watchdog.$host" 3>&- &
done

while read -r action host reply <&3; do
  serve "$action" "$host" "$reply" 3>&- &
done
