package io.rulemaker.cli.live;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.engine.cib.CibWriter;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.report.StatusReport.Section;
import io.rulemaker.rules.PolicySet;
import java.util.EnumSet;
import java.util.Set;

/**
 * The status of the running cluster, in all output formats. No format includes resource parameters,
 * which may be passwords.
 *
 * @param state the state reported by a member
 * @param cluster the scheduler's view of that state
 */
public record StatusView(Reply.State state, Cluster cluster) {

  /**
   * Creates a view of a member's reported state at the current time.
   *
   * @throws CommandFailure if there is no configuration yet, or its schema is unknown
   */
  public static StatusView of(Reply.State state, PolicySet policies) throws CommandFailure {
    LiveSession.requireConfiguration(state);
    Cluster cluster = LiveSession.observe(state.cib(), policies);
    if (!state.members().isEmpty()) {
      cluster.nodes.forEach(node -> judge(node, state));
    }
    return new StatusView(state, cluster);
  }

  /**
   * Adjusts how an offline node is displayed. A connected member that the leader has not admitted
   * yet is shown as pending, regardless of the CIB. Without a leader, no member is shown as
   * unclean.
   */
  private static void judge(Node node, Reply.State state) {
    boolean inTouch = state.members().contains(node.name);
    if (!node.online() && !node.isRemoteNode() && (inTouch || state.leader() == null)) {
      node.unclean(false);
      node.pending(inTouch);
    }
  }

  /** Returns the text output of {@code rulemaker status}, including fail counts and notes. */
  public String text() {
    StringBuilder text = new StringBuilder();
    Set<Section> sections = EnumSet.of(Section.FAILED_ACTIONS, Section.MIGRATION_SUMMARY);
    new StatusText(state, cluster, sections, true, false)
        .write(line -> text.append(line).append('\n'));
    return text.toString();
  }

  /** Returns the status as a JSON tree that callers may extend. */
  public ObjectNode document() {
    return StatusDocuments.json(state, cluster);
  }

  /** Returns the XML output of {@code rulemaker status}. */
  public String xml() {
    return CibWriter.write(StatusDocuments.xml(state, cluster));
  }
}
