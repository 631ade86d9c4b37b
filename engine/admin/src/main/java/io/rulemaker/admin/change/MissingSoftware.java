package io.rulemaker.admin.change;

import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.membership.Command.FindMissing;
import io.rulemaker.membership.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds the agents and files of a change that the members lack. Each member checks its own. */
@NullMarked
public final class MissingSoftware {
  private MissingSoftware() {}

  /** Returns the agents of the resources that a {@code <configuration>} element adds. */
  public static List<String> agentsAdded(Element before, Element after) {
    return usesAdded(before, after).stream()
        .map(AgentUse::agent)
        .filter(agent -> !agent.isRemoteConnection() && agent.isPossible())
        .map(AgentId::toString)
        .distinct()
        .toList();
  }

  /** Returns the resources that are new, or that have another agent. */
  static List<AgentUse> usesAdded(Element before, Element after) {
    Set<String> existing =
        AgentUse.of(before).stream().map(MissingSoftware::identity).collect(Collectors.toSet());
    return AgentUse.of(after).stream().filter(use -> !existing.contains(identity(use))).toList();
  }

  private static String identity(AgentUse use) {
    return use.resource() + " " + use.agent();
  }

  /** Answers a request from the files of this machine. */
  public static Reply.Missing onThisMachine(FindMissing request) {
    try (InstalledAgents installed = InstalledAgents.standard()) {
      return new Reply.Missing(
          request.agents().stream()
              .filter(agent -> installed.lacksAgentOrUnit(AgentId.parse(agent)))
              .toList(),
          request.files().stream().filter(file -> installed.lacksFile(Path.of(file))).toList());
    }
  }

  /**
   * Asks the connected members, other than the one that reported the state.
   *
   * @param unchecked receives a warning for each member that gives no answer
   * @return the answers, by member
   */
  public static Map<String, Reply.Missing> onOtherMembers(
      LiveConnection connection,
      Reply.State state,
      List<String> agents,
      List<String> files,
      Consumer<String> unchecked) {
    Map<String, Reply.Missing> answers = new TreeMap<>();
    for (String member : state.members()) {
      if (member.equals(state.node()) || (agents.isEmpty() && files.isEmpty())) {
        continue;
      }
      if (connection.ask(new FindMissing(member, agents, files)) instanceof Reply.Missing answer) {
        answers.put(member, answer);
      } else {
        unchecked.accept("warning: cannot check what is installed on " + member);
      }
    }
    return answers;
  }
}
