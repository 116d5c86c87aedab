#!/usr/bin/env bash
# Measures the share of a broker's lines that default commands execute, and lists what they never reach.
#
#   benchmarks/reach.sh                      the reference broker, `conformance`, then `run` with seeds 1 and 2
#   SYSTEM=rocketmq benchmarks/reach.sh --topology single     other options of `ordeal run`
#   SEEDS='3 4 5' benchmarks/reach.sh
#
# The page is STORE/reach.md (store/reach). STORE/best keeps the highest share so far, in percent.
# JaCoCo can show single lines from STORE/jacoco.exec.
# Exit code 1 if the share is more than 2 points below that (timing moves it a little),
# or below 80 % for the reference broker.
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
store="${STORE:-store/reach}"
lib="$root/benchmarks/reach/target/dependency"
[ -d "$lib" ] || mvn -B -q -f "$root/benchmarks/reach/pom.xml" dependency:copy-dependencies
mkdir -p "$store"

bin="${JAVA_HOME:+$JAVA_HOME/bin/}"
jacoco="$(echo "$lib"/org.jacoco.agent-*.jar)"
"${bin}javac" -cp "$jacoco" -d "$lib/../classes" "$root/benchmarks/reach/Counters.java"
"${bin}jar" -cfm "$lib/../counters.jar" <(echo 'Premain-Class: Counters') -C "$lib/../classes" .

# A verdict (exit code 1 or 2) is not what is measured here.
step() {
  "$root/ordeal" "$@" --system "${SYSTEM:-reference}" --store "$store/runs" || [ $? -le 2 ] || exit 75
  echo "- after \`$*\`, at $SECONDS s"
}
steps() {
  step conformance
  for seed in ${SEEDS:-1 2}; do step run "$@" --seed "$seed"; done
}
export root store && export -f step steps
share="$("${bin}java" -cp "$lib/*" "$root/benchmarks/reach/Reach.java" \
  "-javaagent:$jacoco=output=none,includes=org.ordeal.*:org.apache.rocketmq.* -javaagent:$lib/../counters.jar" \
  'ordeal-reference-broker.*|rocketmq-(broker|store)-.*' "$store/reach.md" bash -c 'steps "$@"' steps "$@")"
best="$(cat "$store/best" 2>/dev/null || echo 0)"
echo "$share % of the lines were executed, at best $best % before; see $store/reach.md."
[ "$share" -le "$best" ] || echo "$share" >"$store/best"
[ "${SYSTEM:-reference}" != reference ] || [ "$share" -ge 80 ]
[ "$share" -ge $((best - 2)) ]
