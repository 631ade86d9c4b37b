package io.rulemaker.fencing.sbd;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.NodeState;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node's report on its sbd daemon, stored in the private node attribute {@value #ATTRIBUTE}. */
public sealed interface SbdReport {
  String ATTRIBUTE = "rulemaker-sbd";

  /** Encodes this report as the value of the node attribute. */
  String encode();

  /** Returns a node's last report; empty if it has not reported since it joined. */
  static Optional<SbdReport> of(Element cib, String node) {
    return Optional.ofNullable(NodeState.privateValues(cib, ATTRIBUTE).get(node))
        .map(SbdReport::decode);
  }

  private static SbdReport decode(String value) {
    Matcher fields = Watching.FORMAT.matcher(value);
    return fields.matches()
        ? new Watching(
            fields.group(1), List.of(fields.group(2).split(",")), Integer.parseInt(fields.group(3)))
        : new Unprotected(value);
  }

  /**
   * Reports that a poison pill will reset the node.
   *
   * @param slot the name of the slot that the daemon watches
   * @param uuids the UUIDs of the disks that it watches
   * @param msgwaitSeconds how long the agent waits after writing the pill
   */
  record Watching(String slot, List<String> uuids, int msgwaitSeconds) implements SbdReport {
    private static final Pattern FORMAT =
        Pattern.compile("slot=(\\S+) disks=(\\S+) msgwait=(\\d{1,6})");

    @Override
    public String encode() {
      return "slot=" + slot + " disks=" + String.join(",", uuids) + " msgwait=" + msgwaitSeconds;
    }
  }

  /**
   * Reports that a poison pill may have no effect on the node.
   *
   * @param reason a one-line description of the cause and its fix
   */
  record Unprotected(String reason) implements SbdReport {
    @Override
    public String encode() {
      return reason;
    }
  }
}
