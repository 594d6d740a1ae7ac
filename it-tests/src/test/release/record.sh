#!/bin/sh
# Records the baselines of the newest release, which ReleasedApiTest and ReleasedDataTest check the current code against.
# Each folder here is named after a released commit. Do not record one from newer code to make a test pass.
#
#   git worktree add ../released c9bfaacf
#   it-tests/src/test/release/record.sh ../released
set -eu
release=$(cd "${1:?Usage: record.sh <checkout of the release>}" && pwd)
cd "$(dirname "$0")/../../.."
commit=$(git -C "$release" rev-parse --short=8 HEAD)
mkdir -p "src/test/release/$commit"
cp "$release/broker-ear/src/main/server/reprise-setup.cli" "src/test/release/$commit"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# it-tests is built last, so the file ends up with its class path.
(cd "$release" && mvn -q -Dquick -DskipTests package dependency:build-classpath -Dmdep.outputFile="$work/classpath")
classpath="$release/it-tests/target/it-tests.jar:$(cat "$work/classpath")"

javac -proc:none -encoding UTF-8 -cp "$classpath" -d "$work" src/test/java/io/reprise/broker/it/release/*.java
java -cp "$work:$classpath" io.reprise.broker.it.release.Baseline "$commit" "$release/docs/openapi.json"
