#!/usr/bin/env bash
# Records the runs that SabotageTest damages. Call it in the root of a built checkout; all runs take about eight minutes.
# Usage: record.sh [DIRECTORY [NAME...]]
set -euo pipefail
target=${1:-$(dirname "$0")}
names=("${@:2}")
[ ${#names[@]} -gt 0 ] || names=(application log queue register orderly transactions churn batch
  replica-reads pop delay timers waived-power-loss waived-fail-over)
store=${STORE:-store/recorded}
status=0

for name in "${names[@]}"; do
  time=9s
  case $name in
    waived-power-loss) options=(durability --topology single --flush async --faults power-loss:all --rate 60) ;;
    waived-fail-over) options=(durability --system rocketmq:5.5.1 --topology controller --faults kill:leader --rate 100) time=15s ;;
    replica-reads) options=("$name" --faults kill:majority --rate 30) ;;
    register) options=("$name" --faults kill:leader --rate 80) ;;
    application) options=("$name" --topology single --faults kill:leader --rate 12) time=20s ;;
    batch) options=("$name" --faults kill:leader --rate 5) ;;
    *) options=("$name" --faults kill:leader --rate 30) ;;
  esac
  if ./ordeal run "${options[@]}" --nameservers 1 --clients 1 --time $time --seed 1 --store "$store/$name"; then
    mkdir -p "$target/$name"
    cp "$store/$name"/latest/{run,evidence}.json "$target/$name"
    gzip -9n < "$store/$name/latest/history.jsonl" > "$target/$name/history.jsonl.gz"
  else
    echo "The run $name did not pass, and is not stored." >&2
    status=1
  fi
done
exit $status
