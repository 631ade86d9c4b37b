package io.rulemaker.cib;

import java.util.Locale;
import java.util.Optional;

/**
 * The limits of all inputs, which {@code docs/reference/security.md} lists. The parts of a CIB
 * together are smaller than a {@link #MESSAGE}, so that an accepted CIB can be replicated and
 * queried.
 */
public enum Limit {
  CONFIGURATION("size of the configuration", 8, Unit.MIB),
  OPERATION_HISTORY("estimated size of the operation history", 80, Unit.MIB),
  ATTRIBUTES("size of all transient and ticket attributes", 8, Unit.MIB),
  /** Linux allows 128 KiB for an environment variable, including its name. */
  VALUE("size of a value", 127, Unit.KIB),
  /** Linux allows a process 2 MiB for its arguments and environment. */
  RESOURCE("length of a resource's definition", 1 << 20, Unit.CHARACTERS),
  /** Leaves room for instance and operation suffixes. */
  RESOURCE_ID("length of a resource ID", 500, Unit.CHARACTERS),
  PATTERN("expanded length of a pattern", 4_000, Unit.CHARACTERS),
  COMMAND("size of a command", 32, Unit.MIB),
  /** Covers an edited configuration of the maximum size, together with its base. */
  COMMAND_XML("amount of XML in a command", 2_000_000, Unit.XML_ITEMS),
  USER_TOOL_INPUT("size of the tool input of a user other than root", 4, Unit.MIB),
  HTTPS_REQUEST("size of an HTTPS API request", 1, Unit.MIB),
  INTEGRATION_MESSAGE("length of a message to an integration", 1 << 20, Unit.CHARACTERS),
  INTEGRATION_CHANGES("number of changes in a message to an integration", 1_000, Unit.CHANGES),
  INTEGRATION_VALUE("length of a value in a message to an integration", 1_000, Unit.CHARACTERS),
  MESSAGE("size of a message between members, or of a reply", 128, Unit.MIB),
  EXECUTOR_MESSAGE("size of a message from an executor", 8, Unit.MIB),
  CIB_FILE("size of a CIB file", 512, Unit.MIB),
  CIB_ELEMENTS("number of elements in a CIB file", 5_000_000, Unit.ELEMENTS),
  CRM_TEXT("size of a text configuration", 16, Unit.MIB),
  BACKUP("size of the files in a backup", 128, Unit.MIB),
  BACKUP_FILES("number of files in a backup", 10_000, Unit.FILES);

  private enum Unit {
    MIB("MiB", 1 << 20),
    KIB("KiB", 1 << 10),
    CHARACTERS("characters", 1),
    XML_ITEMS("tags and attributes", 1),
    CHANGES("changes", 1),
    ELEMENTS("elements", 1),
    FILES("files", 1);

    private final String label;
    private final int factor;

    Unit(String label, int factor) {
      this.label = label;
      this.factor = factor;
    }
  }

  private final String subject;
  private final int amount;
  private final Unit unit;

  Limit(String subject, int amount, Unit unit) {
    this.subject = subject;
    this.amount = amount;
    this.unit = unit;
  }

  /** Returns the name of the limit in messages and in the documentation. */
  public String subject() {
    return subject;
  }

  /** Returns the largest accepted count, or size in bytes. */
  public int max() {
    return amount * unit.factor;
  }

  /** Returns the limit with its unit, such as "8 MiB". */
  public String text() {
    return String.format(Locale.ROOT, "%,d %s", amount, unit.label);
  }

  /** Returns why a larger input is refused. */
  public String refusal() {
    return "the " + subject + " exceeds the limit of " + text();
  }

  /** Returns why an input of this size is refused; empty if it is within the limit. */
  public Optional<String> violation(long size) {
    return size <= max() ? Optional.empty() : Optional.of(refusal());
  }
}
