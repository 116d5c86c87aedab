#!/usr/bin/env bash
# Writes the sample stores that OldStoresTest opens: a single broker whose first segment has expired,
# and a group of three. Run it with the last build of a format before that format changes.
#
#   write.sh CLASS_PATH_OF_THAT_BROKER TEST_CLASS_PATH format-N.zip
set -euo pipefail
old="$1" tests="$2" archive="$(realpath "$3")" work="$(mktemp -d)" pids=()
java=("$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC)
trap 'kill "${pids[@]}" 2>/dev/null || true; rm -rf "$work"' EXIT

start() { # name port [line...]
  printf '%s\n' brokerName=Samples "storePathRootDir=$work/stores/$1" "listenPort=$2" \
    mappedFileSizeCommitLog=65536 "${@:3}" >"$work/$1.conf"
  "${java[@]}" -cp "$old" org.ordeal.broker.BrokerMain -c "$work/$1.conf" >"$work/$1.log" 2>&1 &
  pids+=($!)
}
await() { # command...
  for _ in {1..120}; do "$@" && return; sleep 0.5; done
  echo "write.sh: no success of '$*' within a minute." >&2
  return 1
}
fill() { "${java[@]}" -cp "$tests" org.ordeal.broker.SampleStore "$1"; }

start single 9903
for i in 0 1 2; do
  start "n$i" "991$((3 * i + 2))" enableDLegerCommitLog=true "dLegerSelfId=n$i" \
    'dLegerPeers=n0-127.0.0.1:9920;n1-127.0.0.1:9921;n2-127.0.0.1:9922' ordealElectionTimeoutMillis=3000
done
await grep -q role=LEADER "$work/single.log"
fill 9903
await grep -q role=LEADER "$work"/n?.log
leader="$(basename "$(grep -l role=LEADER "$work"/n?.log)" .log)"
fill "991$((3 * ${leader#n} + 2))"
first="$work/stores/single/commitlog/00000000000000000000"
touch -d '4 days ago' "$first"
await test ! -e "$first"
kill "${pids[@]}"
wait
"$JAVA_HOME/bin/jar" cfM "$archive" -C "$work/stores" .
