#!/usr/bin/env bash
# The reference broker beside Apache RocketMQ, on this machine, with the same Apache client: synchronous
# sends of 200 B and 4 KiB with 1, 16 and 64 threads, a pull of many messages, and the idle memory of 3 + 3,
# for single and dledger and both flush modes. Both clusters run at once and are measured by turns, so that
# whatever else the machine does hits both; only the ratios mean something. Each row has the rate, and the
# processor time of all brokers for one message. About 20 minutes; twice as long with --large. The times to a new leader come from
# start-and-failover.sh.
# The reference broker runs with a limit of 4,096 open files.
#
#   benchmarks/broker-speed.sh [--seconds N] [--messages N] [--large N] [--topologies single,dledger]
#                              [--flush async,sync] [--beside rocketmq:5.5.1] [--warm-up N] [--cells REGEX]
#                              [--observer-effect N]
#
#   --seconds    a cell, for each system; 6. Pulls get twice as long
#   --messages   in the topic for pulls and pops; 1000000, 0 leaves both out
#   --large      measures again after adding N messages in 8,000 queues; try 3000000
#   --warm-up    seconds of sends to each system before the first cell; 50
#   --cells      measures only the rows that match, such as 'pull|pop'
#   --observer-effect   compares Apache RocketMQ with and without Ordeal instead, one after the other. Each
#                warms up for at most N seconds, and then takes 100 sends a second for --seconds.
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
seconds=6 large=0 messages=1000000 topologies=single,dledger flush=async,sync beside=rocketmq:5.5.1 warm_up=50 cells='' observe=''
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "broker-speed.sh: $1 needs a value." >&2; exit 64; }
  case "$1" in
    --seconds) seconds="$2" ;;
    --messages) messages="$2" ;;
    --large) large="$2" ;;
    --topologies) topologies="$2" ;;
    --flush) flush="$2" ;;
    --beside) beside="$2" ;;
    --warm-up) warm_up="$2" ;;
    --cells) cells="$2" ;;
    --observer-effect) observe="$2" ;;
    *) echo "broker-speed.sh: '$1' is no option; see the head of this file." >&2; exit 64 ;;
  esac
  shift 2
done

"$root/ordeal" --version >/dev/null # builds what is not built yet
[ "${ORDEAL_BUILD:-}" = never ] || (cd "$root" && mvn -q -pl harness/cli -am -DskipTests test-compile) # benchmarks are in the test tree
# The JDK is looked for where ./ordeal and the scripts of the reference broker look.
. "$root/reference-broker/bin/launch.bash"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
for name in localhost "$(hostname)" n0 n1 n2 ns0 ns1 ns2; do
  echo "127.0.0.1 $name"
done >"$work/hosts"
lib=("$root"/harness/cli/target/lib/*.jar "$root"/harness/cli/target/test-classes)
java=("$jdk/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Xmx512m
  -Dordeal.home="$root" -Dordeal.large="$large" -Dordeal.warmUp="$warm_up" -Dordeal.cells="$cells"
  -Drocketmq.client.logUseSlf4j=true -Dslf4j.internal.verbosity=ERROR
  -cp "$(IFS=:; printf '%s' "${lib[*]}")")
"${java[@]}" org.ordeal.cli.bench.BrokerSpeed "$beside"
main=(org.ordeal.cli.bench.BrokerSpeed reference "$beside" "$seconds" "$messages")
[ -z "$observe" ] || main=(org.ordeal.cli.bench.ObserverEffect "$beside" "$seconds" "$observe")
"${java[@]}" -Djdk.net.hosts.file="$work/hosts" "${main[@]}" "$topologies" "$flush"
