#!/usr/bin/env bash
# Runs the previous release's server suites and example projects, unchanged, against the artifacts that this checkout has built.
# It takes them from the repository's history, and works in a temporary folder. See docs/releasing.md.
#
#   mvn -DskipTests package
#   it-tests/src/test/release/previous-suites.sh
#   it-tests/src/test/release/previous-suites.sh 'messaging/*IT' 'setup/ExampleProjectsIT#example*' -Dtest.forks=2
#
# An argument that begins with a hyphen goes to Maven. The others replace the list of suites.
set -euo pipefail
shopt -s nullglob
cd "$(dirname "$0")/../../../.."
scripts=it-tests/src/test/release
package=io/reprise/broker/it

suites=(
  {access,adapter,beans,continuity,junit,management,messaging,push,singleton}/'*IT'
  'junit/*Test' error/ErrorsOverHttpIT setup/ExampleProjectsIT
)

# Classes that use internals which have changed. They are not compiled. Empty both lists when the previous release changes.
internal=()

# Tests that expect a wrong result, as 'package/Class#method', each with the words of the changelog's entry that corrects the result
corrected=()

selection=() options=()
for argument; do
  if [[ $argument == -* ]]; then options+=("$argument"); else selection+=("$argument"); fi
done
[[ ${#selection[@]} == 0 ]] || suites=("${selection[@]}")

fail() { echo "$1" >&2; exit 1; }
own_element() { sed -n "s|^  <$1>\(.*\)</$1>|\1|p" "$2"; }
commit=$(awk 'END { print $3 }' $scripts/releases.txt)
version=$(own_element version pom.xml)
git cat-file -e "$commit" || fail "Commit $commit is missing. A shallow clone needs 'git fetch --unshallow'."
[[ -f it-tests/target/it-tests.jar ]] || fail "This checkout is not built. Run 'mvn -DskipTests package' first."
work=$(mktemp -d)
tree=$work/tree
trap 'if [[ $? == 0 ]]; then rm -rf "$work"; else echo "The suites of the previous release failed. Their files are in $work" >&2; fi' EXIT

# From the previous release: the tests, the examples, and the files that the tests and the generated client read
mkdir "$tree"
git archive "$commit" it-tests/src/test it-tests/examples docs '*/roles-by-operation.md' | tar -x -C "$tree"
perl -pi -e "s{<reprise\.version>\K[^<]*}{$version}" "$tree"/it-tests/examples/*/pom.xml
for class in "${internal[@]}"; do
  rm "$tree/it-tests/src/test/java/$package/$class.java"
done

# From this checkout: every module's pom, and the artifacts of all modules but the two that are built below
cp -r .mvn "$tree"
$scripts/local-repository.sh "$work/local"
for module in . $(sed -n 's|^    <module>\(.*\)</module>|\1|p' pom.xml); do
  mkdir -p "$tree/$module"
  cp "$module/pom.xml" "$tree/$module"
  [[ $module != it-tests && $module != it-tests/openapi-client ]] || continue
  ln -s "$PWD/$module/target" "$tree/$module"
  artifact=$(own_element artifactId "$module/pom.xml")
  installed=$work/local/io/reprise/broker/$artifact/$version/$artifact-$version
  mkdir -p "$(dirname "$installed")"
  cp "$module/pom.xml" "$installed.pom"
  for file in "$module/target/$artifact"*.*; do
    cp "$file" "$installed${file#"$module/target/$artifact"}"
  done
done

# Other suites may no longer compile. The compiler finds the classes that the chosen ones use, but not the extensions that JUnit loads.
includes="<include>$package/suite/*.java</include>"
# This test compares the text of the OpenAPI document, which names the version. ReleasedApiTest checks that the document only grows.
tests="!$package/access/AccessTableIT#servedOpenApiDocumentEqualsCheckedInFile,"
for suite in "${suites[@]}"; do
  includes+="<include>$package/${suite%%#*}.java</include>"
  tests+="$package/$suite,"
done
for test in "${corrected[@]}"; do
  tests+="!$package/$test,"
done
compiler="<artifactId>maven-compiler-plugin</artifactId><configuration><testIncludes>$includes</testIncludes></configuration>"
perl -0777 -pi -e "s{<plugins>\K}{<plugin>$compiler</plugin>}" "$tree/it-tests/pom.xml"

cd "$tree"
mvn -B -ntp -Dmaven.repo.local="$work/local" -pl it-tests/openapi-client,it-tests \
  -Dtest=none -Dit.test="$tests" -Dtest.tags='!campaign & !bench' -Dtest.timeout=10m verify "${options[@]}"

# Maven also succeeds if a name matches nothing, or if all of its tests are skipped.
for suite in "${suites[@]}"; do
  class=$package/${suite%%#*}
  perl -ne '$ran++ if /<testcase /; $ran-- if /<skipped/; END { exit !$ran }' \
    /dev/null it-tests/target/failsafe-reports/TEST-${class//\//.}.xml || fail "No test of $suite ran."
done
echo "The suites of the previous release pass"
