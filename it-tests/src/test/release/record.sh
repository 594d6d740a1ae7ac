#!/bin/sh
# Records the baselines of a release, which the tests in it.release check the current code against. It writes only those that the
# release's folder lacks. Each folder is named after a released commit. Do not record one from newer code to make a test pass.
#
#   mvn -Dquick -DskipTests package
#   git worktree add ../released 4dcf27c8
#   it-tests/src/test/release/record.sh ../released
set -eu
release=$(cd "${1:?Usage: record.sh <checkout of the release> [folder]}" && pwd)
cd "$(dirname "$0")/../../.."
folder=${2:-$(git -C "$release" rev-parse --short=8 HEAD)}
mkdir -p "src/test/release/$folder"
cp "$release/broker-ear/src/main/server/reprise-setup.cli" "src/test/release/$folder"

(cd "$release" && mvn -q -Dquick -DskipTests package dependency:build-classpath -Dmdep.outputFile=target/classpath)

# This checkout's recorder runs on the release's classes.
java -cp "$release/it-tests/target/it-tests.jar:$(cat "$release/it-tests/target/classpath"):target/test-classes" \
  io.reprise.broker.it.release.Recorder "$folder" "$release"
