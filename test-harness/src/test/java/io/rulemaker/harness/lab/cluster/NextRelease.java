package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LocalCommandRunner;
import java.io.IOException;

/** Repacks the built package with another Java runtime and other, incompatible messages. */
final class NextRelease {
  /** A JVM cannot start processes with the helper program of another build. */
  private static final String REPACK =
      """
      tree=$(mktemp -d)
      trap 'rm -rf "$tree"' EXIT
      dpkg-deb --raw-extract "$0" "$tree"
      home=$tree/usr/lib/rulemaker/installed
      mkdir "$tree/work"
      sed -E 's/(int SCHEMA = )[0-9]+/\\1100/; s/schema < 1\\b/schema < 100/' \\
        ../transport/src/main/java/io/rulemaker/transport/WireFormat.java > "$tree/work/WireFormat.java"
      javac --release 17 -proc:none -cp "$home/lib/*" -d "$tree/work" "$tree/work/WireFormat.java"
      jar --update --file "$home"/lib/rulemaker-transport-*.jar -C "$tree/work" io
      rm -r "$tree/work"
      for jar in "$home"/lib/rulemaker-*.jar; do mv "$jar" "${jar%.jar}-next.jar"; done
      build=$(grep -aoE '[0-9]+[.][0-9.]+[+][0-9]' "$home/runtime/lib/jspawnhelper" | head -n 1)
      other=${build%?}$(((${build: -1} + 1) % 10))
      [ -z "$build" ] || grep -rlaF "$build" "$home/runtime" | xargs sed -i "s/$build/$other/g"
      sed -i 's/^Version: .*/&+next/' "$tree/DEBIAN/control"
      dpkg-deb -Znone --build "$tree" "$1"
      """;

  private NextRelease() {}

  /** Creates {@code /shared/next.deb} on the hosts of a lab. */
  static void share(Lab lab) throws IOException, LabException {
    LocalCommandRunner.run(
        "bash",
        "-ec",
        REPACK,
        BareHosts.packaged().toString(),
        lab.sharedDirectory().resolve("next.deb").toString());
  }
}
