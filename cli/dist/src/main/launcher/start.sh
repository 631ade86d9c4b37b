# shellcheck shell=bash disable=SC2154
# The common part of both launchers, which set these variables:
#   self    the path of the launcher        jars    the jars of the program
#   java    the path of the JVM             state   the directory for class archives
# The user can set these:
#   RULEMAKER_JAVA_OPTS   additional JVM options
#   RULEMAKER_DEBUG=1     enable logging, and stack traces for unexpected errors

launcher_files=${BASH_SOURCE[0]%/*}
# shellcheck source=cli/dist/src/main/launcher/class-archive.sh
. "$launcher_files/class-archive.sh"

# A launcher can change these defaults.
main=io.rulemaker.cli.Main
options=("@$launcher_files/common.options")
unarchived_classpath= # goes last, so that the class archive stays valid
batch_archive=        # the class archive for long computations

fail() {
  echo "rulemaker: $1" >&2
  exit 70
}

[[ $launcher_files != *:* ]] || fail "Java cannot load classes from '${self%/*}': move it to a path without a colon"

# Java uses ASCII for arguments and file names in the C locale, and if any locale variable names a
# locale that is not installed, for which "locale" prints an error.
replace_ascii_locale() {
  [ "${LC_ALL:-}" = C.UTF-8 ] || case $(locale charmap 2>&1) in
    ANSI* | *ASCII | *" "*) export LC_ALL=C.UTF-8 2> /dev/null ;;
  esac
}

require_readable() {
  local jar
  for jar; do
    [ -r "$jar" ] || fail "cannot read $jar: make it readable for this user, or build or install Rulemaker again"
  done
}

# Passes a listed command to the node service, which avoids the start of a JVM. If the service
# cannot run it, the client runs the launcher again with --own-process.
run_in_service() {
  local list=$1 client=$2 prefix
  shift 2
  local words="${1:-} ${2:-} "
  [[ -z ${RULEMAKER_JAVA_OPTS:-}${RULEMAKER_DEBUG:-} && -x /usr/bin/perl && -x $client ]] || return 0
  [ "$words" != "node run " ] || return 0
  while IFS=: read -r prefix _; do
    [[ $prefix != [a-z]* || $words != "$prefix "* ]] || break
  done < "$list"
  [ -z "$prefix" ] || RULEMAKER=$self PERL5OPT='' exec "$client" "$@"
}

# Succeeds if a command replays enough files to repay the optimizing JIT compiler.
has_many_scenarios() {
  local word paths=()
  if [ "$1" = policy ]; then shift; fi
  for word in "${@:2}"; do
    if [[ $word != -* && -e $word ]]; then paths+=("$word"); fi
  done
  [ ${#paths[@]} != 0 ] || [ "$1" = test ] || return 1
  (($(find "${paths[@]:-.}" -name '*.y*ml' 2> /dev/null | head -n 150 | wc -l) == 150))
}

# Replaces this process with the JVM. The command selects the argument files and the class archive.
start_jvm() {
  [ "${1:-}" != --own-process ] || shift
  local files file kind=classes quiet=quiet classpath trim=-XX:TrimNativeHeapInterval=60000
  [ -z "${RULEMAKER_DEBUG:-}" ] || quiet=
  case "${1:-} ${2:-}" in
    "node run") files=node ;;
    "witness run") files="short witness" ;;
    "try executors") files="node $quiet" kind=$batch_archive ;; # measures the leader as a service
    "try mutants") files="short $quiet" ;; # compiles the protocol again for each mutant
    "conformance "* | "explore "* | "bench "* | "try "*) files=$quiet kind=$batch_archive ;;
    "replay "* | "policy check" | "policy test")
      files="short offline $quiet" kind=offline
      if [ "${2:-}" != check ] && has_many_scenarios "$@"; then
        files=$quiet
        options+=(-XX:+UseSerialGC)
      fi
      ;;
    *) files="short $quiet" ;;
  esac
  for file in $files; do options+=("@$launcher_files/$file.options"); done
  # Library caches keep the compiled code of about a quarter of the mutants.
  [ "${1:-} ${2:-}" != "try mutants" ] || options+=(-XX:ReservedCodeCacheSize=400m)
  if [[ $files == node* ]]; then
    # The JVM raises this limit, but agents get the original one.
    options+=(-Drulemaker.open-files="$(ulimit -Sn)")
    # Return the memory that the JIT compiler has freed to the system. This needs JDK 17.0.9.
    if "$java" $trim -version > /dev/null 2>&1; then options+=("$trim"); fi
    # Java 18 and later encode the parameters of agents as the locale specifies.
    export RULEMAKER_LC_ALL=${LC_ALL:-C.UTF-8} LC_ALL=C.UTF-8 2> /dev/null
  fi
  replace_ascii_locale
  # The JVM refuses to start with two garbage collectors.
  if [[ "${RULEMAKER_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" =~ [+]Use(G1|Parallel|Z|Shenandoah)GC ]]; then
    options+=(-XX:-UseSerialGC)
  fi

  require_readable "${jars[@]}"
  printf -v classpath %s: "${jars[@]}"
  classpath=${classpath:0:${#classpath}-1}
  [ -z "$kind" ] || use_class_archive "$kind"

  # The name to print in hints.
  [[ ! /usr/bin/rulemaker -ef $self && $self != /usr/lib/rulemaker/* ]] || self=rulemaker
  export RULEMAKER_LAUNCHER=$self
  set -o noglob
  # shellcheck disable=SC2086  # several options may be given
  exec "$java" "${options[@]}" ${RULEMAKER_JAVA_OPTS:-} -cp "$classpath$unarchived_classpath" "$main" "$@"
}
