#!/usr/bin/env bash
# The check of stores. Jazzer looks for file contents that crash it. Then it reads a store of 10 GiB with a heap
# of 256 MiB, trial included, by turns with cat: from the disk, and from the page cache. Needs 11 GiB in TMPDIR.
#
#   benchmarks/stores.sh [SECONDS]   of fuzzing; default: 60
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
"$root/ordeal" --version >/dev/null # builds what is not built yet
[[ ${ORDEAL_BUILD:-} == never ]] || (cd "$root" && mvn -q -pl harness/stores -am -DskipTests test-compile)
cd "$work"
for jar in jazzer jazzer-api; do
  mvn -q dependency:copy "-Dartifact=com.code-intelligence:$jar:0.28.0" -DoutputDirectory=.
done
. "$root/reference-broker/bin/launch.bash"
java=("$jdk/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Xmx256m
  -cp "$root/harness/cli/target/lib/*:$root/harness/stores/target/test-classes:$work/*")
mkdir corpus
for i in {1..50}; do head -c $((8 * i)) /dev/urandom >"corpus/$i"; done
"${java[@]}" com.code_intelligence.jazzer.Jazzer --target_class=org.ordeal.stores.StoreFuzzer \
  '--instrumentation_includes=org.ordeal.stores.**:org.ordeal.faults.disk.**:org.ordeal.cluster.wire.**' \
  '--custom_hook_includes=org.ordeal.cluster.wire.**' -max_len=400 -timeout=20 "-max_total_time=${1:-60}" corpus

"${java[@]}" org.ordeal.stores.LargeStore large 10
sync -f large
evict() { find large -type f -exec dd if={} iflag=nocache count=0 status=none \; ; }
for from in disk cache; do
  [[ $from == cache ]] || evict
  TIMEFORMAT="cat, from the $from: %1R s"
  time find large -type f -exec cat {} + >/dev/null
  [[ $from == cache ]] || evict
  TIMEFORMAT="ordeal check, from the $from: %1R s"
  time ORDEAL_JAVA_OPTIONS=-Xmx256m "$root/ordeal" check large --system 5.5.1
done
