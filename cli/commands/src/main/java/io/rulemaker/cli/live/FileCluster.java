package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.CibBackedCluster;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A cluster backed by a CIB file, for {@code -f FILE} and the {@code CIB_file} environment
 * variable. Files in crmsh syntax and pcs scripts can also be read, but not changed.
 */
public final class FileCluster extends CibBackedCluster {
  private final Path file;

  public FileCluster(Path file) {
    super(file.toString());
    this.file = file;
    try {
      this.cib = ClusterFile.read(file, ClusterReader.Status.NONE);
    } catch (CibException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  /** Assumes that the nodes of a file without status are online, as the analysis commands do. */
  @Override
  public Reply.State forPrediction(Reply.State reported) {
    Element assumed = reported.cib().copy();
    ClusterReader.assumeNodesUp(assumed);
    return reported.with(assumed, reported.notes());
  }

  @Override
  public boolean isOnThisMachine() {
    return true; // Check the file's resources against this machine's agents.
  }

  @Override
  protected void store() {
    try {
      if (ClusterReader.isText(file)) {
        throw INVALID_INPUT.exception(
            "Cannot modify '%1$s': it is not XML. Convert it with 'rulemaker -f %1$s configure save"
                + " xml CIB.xml'.",
            file);
      }
      DurableFile.write(
          file, CibWriter.write(cib).getBytes(StandardCharsets.UTF_8), Access.PRESERVED);
    } catch (IOException e) {
      throw AdminException.cannotWrite(file, e);
    }
  }
}
