#!/usr/bin/env bash
# Measures the share of a broker's lines that default runs execute, and lists what they never reach.
#
#   benchmarks/reach.sh                      the reference broker, seeds 1 to 10 of a minute each
#   benchmarks/reach.sh --system rocketmq --topology controller --hardened     other options of `ordeal run`
#   SEEDS='1 2' benchmarks/reach.sh
#
# The page is STORE/reach.md (store/reach). STORE/best keeps the highest share so far, in percent.
# Exit code 1 if the share is more than 2 points below that: timing moves it a little.
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
store="${STORE:-store/reach}"
lib="$root/benchmarks/reach/target/dependency"
[ -d "$lib" ] || mvn -B -q -f "$root/benchmarks/reach/pom.xml" dependency:copy-dependencies
mkdir -p "$store"

# A verdict (exit code 1 or 2) is not what is measured here.
# shellcheck disable=SC2016
runs='for seed in ${SEEDS:-1 2 3 4 5 6 7 8 9 10}; do "$@" --seed "$seed" || [ $? -le 2 ] || exit; done'
share="$("${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp "$lib/*" "$root/benchmarks/reach/Reach.java" \
  "$(echo "$lib"/org.jacoco.agent-*.jar)" 'org.ordeal.*:org.apache.rocketmq.*' \
  'ordeal-reference-broker.*|rocketmq-(broker|store)-.*' "$store/reach.md" \
  bash -c "$runs" runs "$root/ordeal" run application --faults mixed --store "$store/runs" "$@")"
best="$(cat "$store/best" 2>/dev/null || echo 0)"
echo "$share % of the lines were executed, at best $best % before; see $store/reach.md."
[ "$share" -le "$best" ] || echo "$share" >"$store/best"
[ "$share" -ge $((best - 2)) ]
