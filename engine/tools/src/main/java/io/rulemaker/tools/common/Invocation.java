package io.rulemaker.tools.common;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeListener;
import java.util.List;
import java.util.Optional;

/** One call of a tool: its command line, its caller and the cluster on which it operates. */
public final class Invocation {
  private final String tool;
  private final List<String> arguments;
  private final CallingProcess process;
  private final LiveCluster live;
  private Admin admin;
  private CibFile file;

  public Invocation(String tool, List<String> arguments, CallingProcess process, LiveCluster live) {
    this.tool = tool;
    this.arguments = List.copyOf(arguments);
    this.process = process;
    this.live =
        process
            .variable("CIB_user")
            .<LiveCluster>map(user -> new OnBehalfOf(user, live))
            .orElse(live);
  }

  /** Returns the name under which the tool was called. */
  public String tool() {
    return tool;
  }

  public List<String> arguments() {
    return arguments;
  }

  public CallingProcess process() {
    return process;
  }

  /** Returns a listener that prints the warnings of a change to standard error. */
  public ChangeListener warningPrinter() {
    return ChangeListener.warnings(warning -> process.printError(tool + ": " + warning + "\n"));
  }

  /** Returns the running cluster, even if the environment selects a CIB file. */
  public LiveCluster live() {
    return live;
  }

  /**
   * Returns whether {@code CIB_shadow} or {@code CIB_file} selects a file instead of the cluster.
   */
  public boolean isOnFile() {
    return CibFile.selectedBy(process).isPresent();
  }

  /**
   * Returns the selected CIB file, which {@link #admin} also uses.
   *
   * @throws ToolException if the file cannot be read
   */
  public Optional<CibFile> file() {
    if (file == null) {
      file = CibFile.selectedBy(process).map(path -> new CibFile(path, process)).orElse(null);
    }
    return Optional.ofNullable(file);
  }

  /**
   * Returns the admin API for the selected CIB file, or else for the running cluster.
   *
   * @throws ToolException if the file cannot be read
   */
  public Admin admin() {
    if (admin == null) {
      admin = file().map(cib -> new Admin(cib, Caller.local())).orElseGet(live::admin);
    }
    return admin;
  }
}
