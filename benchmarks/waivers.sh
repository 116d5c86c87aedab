#!/usr/bin/env bash
# Shows that a waiver covers what a fault took and no more. Under each schedule that may lose messages, the
# reference broker must pass, and a mutant that loses 50 more must fail. Apache RocketMQ must pass.
#
#   benchmarks/waivers.sh [SEED...]            (1; about 8 minutes a seed on two cores)
#   ONLY='single|apache-kill' benchmarks/waivers.sh 1 2 3
#
# Runs go below STORE (store/waivers). One that has results is not repeated, so the command resumes.
# Exit code 1 if a verdict is not the expected one.
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
store="${STORE:-store/waivers}"
apache="${APACHE:-rocketmq:5.5.1}"
wrong=0

field() { # file name
  grep -m1 -oE "\"$2\" *: *(\"[a-z]+\"|[0-9]+)" "$1" 2>/dev/null | sed -E 's/.*: *"?([a-z0-9]+)"?$/\1/' || true
}

trial() { # name expected system option...
  local name="$1" expected="$2" system="$3" place="$store/$1/$seed"
  shift 3
  [[ "$name" =~ ${ONLY:-.} ]] || return 0
  if [ ! -f "$place/done" ]; then
    mkdir -p "$place"
    local code=0
    "$root/ordeal" run durability --system "$system" --rate 100 --nameservers 1 --clients 1 "$@" \
      --seed "$seed" --store "$place" >"$place/run.log" 2>&1 </dev/null || code=$?
    if [ "$code" -gt 2 ]; then
      echo "$name could not be carried out; it printed:" >&2
      tail -n 20 "$place/run.log" >&2
      exit "$code"
    fi
    grep -q 'was interrupted' "$place/run.log" || touch "$place/done"
  fi
  local results
  results="$(find "$place" -name results.json -not -path '*/latest/*' | sort | tail -n 1)"
  local verdict lost mark=""
  verdict="$(field "$results" verdict)" lost="$(field "$results" lost)"
  # A mutant must fail by its loss, not by a node that stays down.
  if [ "$verdict" != "$expected" ] || { [ "$expected" = fail ] && [ "${lost:-0}" -eq 0 ]; }; then
    mark="WRONG: see $place/run.log" wrong=1
  fi
  printf '%-24s seed %-3s lost %-5s %-8s %s\n' "$name" "$seed" "${lost:--}" "${verdict:-none}" "$mark"
}

pair() { # name mutant option...
  local name="$1" mutant="$2"
  shift 2
  trial "$name-sound" pass reference "$@"
  trial "$name-mutant" fail "mutant:$mutant" "$@"
}

[ $# -gt 0 ] || set -- 1
for seed in "$@"; do
  pair single tail-cut-at-start --topology single --flush async --faults power-loss:all --time 8s
  pair torn tail-cut-at-start --topology single --flush async --faults power-loss:all@keep=0.5 --time 8s
  pair truncate tail-cut-at-start --topology single --flush sync --faults truncate:all --time 8s
  pair dledger tail-cut-at-start --topology dledger --flush async --faults power-loss:all --time 8s
  pair fail-over tail-cut-at-fail-over --topology dledger --flush async --faults power-loss:leader --time 14s
  trial apache-single pass "$apache" --topology single --flush async --faults power-loss:all --time 8s
  trial apache-kill pass "$apache" --topology controller --faults kill:leader --time 15s
  trial apache-latency pass "$apache" --topology controller --faults latency --time 10s
done
exit "$wrong"
