package io.rulemaker.tools.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.admin.connection.CibBackedCluster;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;

/** A CIB file that stands in for the cluster. */
public final class CibFile extends CibBackedCluster {
  private static final String SHADOW_DIRECTORY = "/var/lib/pacemaker/cib";

  private final String path;
  private final CallingProcess process;

  /**
   * Reads a CIB file.
   *
   * @throws ToolException if it cannot be read or parsed
   */
  public CibFile(String path, CallingProcess process) {
    super(path);
    this.path = path;
    this.process = process;
    try {
      cib = CibReader.read(new ByteArrayInputStream(process.readFile(path)), path);
    } catch (IOException e) {
      throw ExitStatus.NOSUCH.exception("Could not connect to the CIB: No such device or address");
    } catch (CibException e) {
      throw ExitStatus.CONFIG.exception("Could not connect to the CIB: %s", e.getMessage());
    }
  }

  /** Returns the file that {@code CIB_shadow} or, failing that, {@code CIB_file} names. */
  public static Optional<String> selectedBy(CallingProcess process) {
    return process
        .variable("CIB_shadow")
        .map(name -> shadowPath(name, process))
        .or(() -> process.variable("CIB_file"));
  }

  /** Returns the file that holds the shadow copy with the given name. */
  public static String shadowPath(String name, CallingProcess process) {
    return process.variable("CIB_shadow_dir").orElse(SHADOW_DIRECTORY) + "/shadow." + name;
  }

  @Override
  public boolean isOnThisMachine() {
    return true;
  }

  @Override
  protected void store() {
    try {
      process.writeFile(path, CibWriter.write(cib).getBytes(UTF_8));
    } catch (IOException e) {
      throw ExitStatus.CANTCREAT.exception("Cannot write '%s': %s", path, e.getMessage());
    }
  }
}
