#!/usr/bin/env bash
# run.sh OUT EVENTS PATTERN [OPTION...]: tests the variants whose names match PATTERN, in one JVM, on Apache RocketMQ.
# OUT is a new directory. README.md lists the variants.
set -euo pipefail
[ $# -ge 3 ] || { echo "Usage: $0 OUT EVENTS PATTERN [OPTION...]" >&2 && exit 64; }
here="$(cd "$(dirname "$0")" && pwd)"
mkdir "$1"
cd "$1"
mvn -B -q -f "$here/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory="$PWD/lib"
javac --release 17 -proc:none -cp 'lib/*' -d classes "$here"/exam/*.java
main=(java -XX:TieredStopAtLevel=1 -cp 'classes:lib/*' exam.Main)
variants="$("${main[@]}" list | tr ' ' '\n' | grep -E -- "$3" | xargs)" || { echo "No variant matches $3." >&2 && exit 64; }

# shellcheck disable=SC2086  # variants are words
exec "$here/../../ordeal" test --system 5.5.1 --topology single --nameservers 1 --events "$2" "${@:4}" \
  --property transactionCheckInterval=3000 --property 'messageDelayLevel=1s 2s 3s 4s 5s' \
  --accepted '^accepted (\S+)$' --processed '^(?:done|staged) (?<key>\S+) (?<group>\S+)$' \
  --check "${main[*]@Q} check $variants" -- "${main[@]}" run $variants
