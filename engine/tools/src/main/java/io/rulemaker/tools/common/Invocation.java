package io.rulemaker.tools.common;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import java.util.List;

/** One call of a tool: its command line, its caller and the cluster on which it operates. */
public final class Invocation {
  private final String tool;
  private final List<String> arguments;
  private final CallingProcess process;
  private final LiveCluster live;
  private Admin admin;

  public Invocation(String tool, List<String> arguments, CallingProcess process, LiveCluster live) {
    this.tool = tool;
    this.arguments = List.copyOf(arguments);
    this.process = process;
    this.live = live;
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
   * Returns the admin API for the selected CIB file, or else for the running cluster.
   *
   * @throws ToolException if the file cannot be read
   */
  public Admin admin() {
    if (admin == null) {
      admin =
          CibFile.selectedBy(process)
              .map(path -> new Admin(new CibFile(path, process), Caller.local()))
              .orElseGet(live::admin);
    }
    return admin;
  }
}
