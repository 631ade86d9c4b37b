package io.rulemaker.tools.common;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.connection.CibBackedCluster;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A CIB file that stands in for the cluster. Every change is checked against the ACLs of {@code
 * CIB_user} and against the schema, and advances the version.
 */
public final class CibFile extends CibBackedCluster {
  private static final String SHADOW_DIRECTORY = "/var/lib/pacemaker/cib";

  private final String path;
  private final CallingProcess process;
  private final UserView view;

  /** The content of the file, including comments and the parts that the user may not read. */
  private Element document;

  private boolean inMemory;

  /**
   * Opens a CIB file for the user that {@code CIB_user} names.
   *
   * @throws ToolException if it cannot be read or is not valid
   */
  public CibFile(String path, CallingProcess process) {
    this(path, process, process.variable("CIB_user").orElse("root"));
  }

  /** Opens a CIB file for the given user. */
  public CibFile(String path, CallingProcess process, String user) {
    super(path);
    process.requireOwnProcess(); // The file decides how much time and memory its evaluation takes.
    this.path = path;
    this.process = process;
    this.view = new UserView(user);
    document =
        CibXml.read(path, process)
            .filter(root -> root.is("cib"))
            .orElseThrow(
                () ->
                    ExitStatus.NOSUCH.exception(
                        "Could not connect to the CIB: No such device or address"));
    document.getOrCreateChild("status");
    if (CibSchema.violation(document).isPresent()) {
      throw ExitStatus.CONFIG.exception("Could not connect to the CIB: " + CibSchema.VIOLATION);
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

  /** Keeps all later changes in memory instead of writing them, and returns this object. */
  public CibFile inMemory() {
    inMemory = true;
    return this;
  }

  /** Returns a copy of the part of the CIB that the user may read, including comments. */
  public Element read() {
    return view.readable(document);
  }

  /**
   * Edits any part of the CIB, including the status. The edit receives a copy of the whole CIB
   * without comments. The file is written only if something has changed.
   *
   * @throws ToolException if the result is not permitted or not valid
   */
  public void edit(Consumer<Element> edit) {
    Element edited = CibXml.withoutComments(document);
    edit.accept(edited);
    CibXml.restoreComments(document, edited);
    replace(edited, true);
  }

  /**
   * Returns whether ACLs are enforced for the user although the CIB has no ACL entry for that user.
   */
  public boolean hasUnknownUser() {
    return view.isUnknown(document);
  }

  /** Returns a copy of the whole file, to be changed and passed to {@link #replace}. */
  public Element document() {
    return document.copy();
  }

  /**
   * Replaces the whole CIB and advances its version, unless nothing has changed.
   *
   * @param newEpoch whether a changed configuration increments the epoch
   */
  public void replace(Element changed, boolean newEpoch) {
    if (changed.contentEquals(document)) {
      return;
    }
    Element before = document.child("configuration");
    Element after = changed.child("configuration");
    if (before != null && after != null) {
      OptionAliases.removeSupersededSince(before, after);
    }
    view.requirePermitted(document, changed);
    CibVersion version = CibVersion.of(changed);
    if (newEpoch && before != null && after != null && !before.contentEquals(after)) {
      changed.set("epoch", Long.toString(version.epoch() + 1)).set("num_updates", "0");
    } else {
      changed.set("num_updates", Long.toString(version.numUpdates() + 1));
    }
    validateAndStore(changed);
  }

  private void validateAndStore(Element changed) {
    if (CibSchema.hasNewerFeatures(changed)) {
      throw ExitStatus.PROTOCOL.exception("Protocol not supported");
    }
    if (CibSchema.violation(changed).isPresent()) {
      printNumbered(changed);
      throw ExitStatus.CONFIG.exception(CibSchema.VIOLATION);
    }
    document = changed;
    if (!inMemory) {
      CibXml.write(document, path, process);
    }
  }

  private void printNumbered(Element rejected) {
    String[] lines = CibXml.text(view.readable(rejected)).split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      process.printError("%4d %s\n".formatted(i + 1, lines[i]));
    }
  }

  @Override
  public Reply ask(Command command) {
    cib = CibXml.withoutComments(read());
    return super.ask(command);
  }

  /** Rejects a change through the admin API, which sees only the readable part of the file. */
  @Override
  protected void store() {
    throw new IllegalStateException("A CIB file must be changed with edit or replace");
  }
}
