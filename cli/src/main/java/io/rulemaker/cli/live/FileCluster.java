package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.CibException;
import io.rulemaker.engine.cib.CibWriter;
import io.rulemaker.engine.text.ClusterReader;
import io.rulemaker.transport.DurableFile;
import io.rulemaker.transport.DurableFile.Access;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A cluster backed by a CIB file, for {@code -f FILE} and the {@code CIB_file} environment
 * variable. Files in crmsh or pcs syntax can also be read, but not changed.
 */
public final class FileCluster extends CibBackedCluster {
  private final Path file;

  /** Reads the file. */
  public FileCluster(Path file) throws CommandFailure {
    super(file.toString());
    this.file = file;
    try {
      this.cib = ClusterReader.read(file, ClusterReader.Status.NONE);
    } catch (CibException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  @Override
  public boolean isOnThisMachine() {
    return true; // agent checks use the agents of this machine
  }

  @Override
  void store() throws CommandFailure {
    try {
      if (ClusterReader.isText(file)) {
        throw new CommandFailure(
            ExitCodes.BAD_INPUT,
            "["
                + file
                + "] is a text; make a CIB of it that can be changed: 'rulemaker -f "
                + file
                + " configure save xml CIB.xml'");
      }
      DurableFile.write(
          file, CibWriter.write(cib).getBytes(StandardCharsets.UTF_8), Access.PRESERVED);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.CANNOT_WRITE, "[" + file + "] cannot be written: " + e.getMessage(), e);
    }
  }
}
