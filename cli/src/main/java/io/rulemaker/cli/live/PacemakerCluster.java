package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.CibException;
import io.rulemaker.engine.cib.CibReader;
import io.rulemaker.engine.cib.Element;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The Pacemaker cluster running on this host. It is read-only: Rulemaker can analyze it, but
 * changes require Pacemaker's own tools.
 */
public final class PacemakerCluster extends CibBackedCluster {
  private static final Path PROGRAM = Path.of("/usr/sbin/cibadmin");
  private static final byte[] ELF = {0x7f, 'E', 'L', 'F'};

  private PacemakerCluster(Element cib) {
    super("Pacemaker's cluster");
    this.cib = cib;
  }

  /**
   * Returns whether Pacemaker is installed. Only a binary counts, because a script of the same name
   * may be our own wrapper, which calls Rulemaker.
   */
  public static boolean possible() {
    try (InputStream program = Files.newInputStream(PROGRAM)) {
      return java.util.Arrays.equals(program.readNBytes(ELF.length), ELF);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Queries Pacemaker for its CIB.
   *
   * @throws CommandFailure if Pacemaker is not running on this host
   */
  public static PacemakerCluster read() throws CommandFailure {
    try {
      Process process =
          new ProcessBuilder(List.of(PROGRAM.toString(), "--query"))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new CommandFailure(
            ExitCodes.NOT_CONNECTED,
            "no node service answers: neither Rulemaker nor Pacemaker runs on this host; start the"
                + " one that you use ('systemctl status rulemaker pacemaker' says more)");
      }
      return new PacemakerCluster(CibReader.parse(text, "what cibadmin --query prints"));
    } catch (IOException | CibException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCodes.TIMEOUT, "interrupted", e);
    }
  }

  /** Returns the complete CIB. */
  public Element document() {
    return cib;
  }

  @Override
  void store() throws CommandFailure {
    throw new CommandFailure(
        ExitCodes.DENIED,
        "Pacemaker runs this cluster: change it by its own tools, or let this program take it over"
            + " (rulemaker cluster adopt)");
  }
}
