package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.CibBackedCluster;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The Pacemaker cluster running on this host. It is read-only: Rulemaker can analyze it, but
 * changes require Pacemaker's own tools.
 */
public final class PacemakerCluster extends CibBackedCluster {
  private static final Path PROGRAM = Path.of("/usr/sbin/cibadmin");

  private PacemakerCluster(Element cib) {
    super("the Pacemaker cluster");
    this.cib = cib;
  }

  /** Returns whether Pacemaker is installed on this host. */
  public static boolean isInstalled() {
    return PacemakerPrograms.isOriginal(PROGRAM);
  }

  /**
   * Queries Pacemaker for its CIB.
   *
   * @throws AdminException if Pacemaker is not running on this host
   */
  public static PacemakerCluster read() {
    try {
      Process process =
          new ProcessBuilder(PROGRAM.toString(), "--query")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw UNREACHABLE.exception(
            "Pacemaker is not running on this host. See 'systemctl status pacemaker'.");
      }
      return new PacemakerCluster(CibReader.parse(text, "the output of cibadmin --query"));
    } catch (IOException | CibException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  public Element document() {
    return cib;
  }

  @Override
  protected void store() {
    throw DENIED.exception(
        "Pacemaker manages this cluster. Use its tools, or migrate with 'rulemaker"
            + " cluster adopt'.");
  }
}
