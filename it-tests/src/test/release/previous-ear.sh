#!/usr/bin/env bash
# Prints the path of the previous release's EAR, or of the commit in the argument. The first call builds it from the repository's history, and keeps it in ~/.cache/reprise, beside the distribution archive.
set -euo pipefail
commit=${1:-$(awk 'END { print $3 }' "$(dirname "$0")/releases.txt")}
ear=~/.cache/reprise/$commit/broker-ear.ear

build() {
  cd "$(dirname "$0")/../../../.."
  git cat-file -e "$commit" || { echo "Commit $commit is missing. A shallow clone needs 'git fetch --unshallow'."; exit 1; }
  # On the EAR's file system, so that the move is atomic and another build never sees half a file
  mkdir -p "$(dirname "$ear")"
  work=$(mktemp -d "$ear.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  # The tests would take most of the time to compile.
  git archive "$commit" ':(exclude)*/src/test/*' | tar -x -C "$work"
  cd "$work"
  # An outer build exports its own options and root folder.
  unset MAVEN_CMD_LINE_ARGS MAVEN_PROJECTBASEDIR MAVEN_BASEDIR
  mvn -B -q -T1 -Dquick -DskipTests -Dreprise.commit="$commit" -pl broker-ear -am package
  mv broker-ear/target/reprise-[0-9]*.zip "$(dirname "$ear")"
  mv broker-ear/target/broker-ear.ear "$ear"
  echo # Maven does not end its last line
}

[ -f "$ear" ] || build >&2
echo "$ear"
