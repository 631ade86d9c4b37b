# shellcheck shell=bash disable=SC2154
# A class data sharing (CDS) archive speeds up the start of the JVM. It is created again when the
# program or the Java runtime changes, and skipped if that fails. See start.sh for the variables.

# Adds an archive to "options" and adapts "classpath". The kind is "classes" or "offline": replays
# and the policy compiler have their own archive, so that the services do not map it.
use_class_archive() {
  local kind=$1 key archive archived_classpath=$classpath jar ecj=
  # The first form is for GNU, and the second for BSD.
  key=$({
    echo "$classpath"
    stat -L -c '%s %Y' "$java" "${jars[@]}" || stat -L -f '%z %m' "$java" "${jars[@]}"
  } 2> /dev/null | cksum) || return 0
  archive=$kind-${key// /-}.jsa
  # A user who cannot add a missing archive to the installation keeps a private one.
  if [[ ! -f $state/$archive && -d $state && ! -w $state && $EUID != 0 ]]; then
    state=${XDG_CACHE_HOME:-${HOME:-}/.cache}/rulemaker
  fi
  archive=$state/$archive
  if [ "$kind" = offline ]; then
    # The JVM does not archive signed classes, so use an unsigned copy of the Java compiler.
    archived_classpath=
    for jar in "${jars[@]}"; do
      [[ ${jar##*/} != ecj-* ]] || { ecj=$jar && jar=$archive-ecj; }
      archived_classpath+=:$jar
    done
    archived_classpath=${archived_classpath:1}
  fi
  if [[ ! -f $archive && ! -e $archive.none ]] \
    && (umask go-w && mkdir -p "$state") 2> /dev/null && [ -w "$state" ]; then
    [ ! -t 2 ] || echo "rulemaker: creating a class archive on first use, to start faster" >&2
    create_class_archive > /dev/null 2>&1 < /dev/null || {
      [ $? != 130 ] || exit 130 # Ctrl-C
      : 2> /dev/null > "$archive.none" || true
    }
  fi
  if [ -f "$archive" ]; then
    options+=(-XX:SharedArchiveFile="$archive")
    classpath=$archived_classpath
  fi
}

create_class_archive() (
  part=$archive.$$ warm_up=(warm-up)
  trap 'rm -f "$part"{,.jar,.loaded,.list}' EXIT
  umask go-w # The archive contains code, which root may run.
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS
  rm -f "$state/$kind"-*.jsa{,-ecj} || return 1
  if [ -n "$ecj" ]; then
    install -m 644 "$ecj" "$part.jar" || return 1
    warm_up+=(--offline --unsign "$part.jar")
  fi
  "$java" "@$launcher_files"/{common,short,quiet}.options -Xshare:off -XX:DumpLoadedClassList="$part.loaded" \
    -cp "$classpath" io.rulemaker.cli.Main "${warm_up[@]}" || [ $? != 130 ] || return 130
  # The archive records the time of each jar, so concurrent calls must create equal copies.
  [ -z "$ecj" ] || { touch -r "$ecj" "$part.jar" && mv -f "$part.jar" "$archive-ecj"; }
  # picocli's classes target an old Java version, and are archived only if no lambda links them.
  grep -v '^@lambda-proxy.*picocli' "$part.loaded" > "$part.list"
  "$java" "@$launcher_files/common.options" -Xshare:dump -XX:TieredStopAtLevel=1 \
    -XX:SharedClassListFile="$part.list" -XX:SharedArchiveFile="$part" -cp "$archived_classpath" \
    && [ -s "$part" ] && mv -f "$part" "$archive"
)
