package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.QuorumCounter.Settings;
import io.rulemaker.controller.QuorumOptionText;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The quorum settings in the files of the leader and its followers. They determine the first
 * committed settings. Afterwards they have no effect, so a file that differs is reported.
 */
public final class QuorumFiles {
  private final Quorum quorum;
  private final Settings own;
  private final CommittedCib committed;
  private final Term term;
  private final LeaderController control;
  private final Map<String, Settings> files = new TreeMap<>();
  private final Map<String, String> reported = new HashMap<>();

  public QuorumFiles(
      MemberContext member,
      Term term,
      CommittedCib committed,
      LeaderController control,
      Takeover start) {
    this.own = member.self().settings().quorum();
    this.committed = committed;
    this.quorum = member.quorum();
    this.term = term;
    this.control = control;
    member.self().tables().addForTerm(files.keySet());
    member.self().tables().addForTerm(reported.keySet());
    files.put(member.self().name(), own);
    start.votes().forEach(this::add);
  }

  public void add(String node, FetchResponse state) {
    Settings file = files.compute(node, (name, earlier) -> state.file());
    if (file != null
        && !committed.metadata().hasStoredMembers()
        && file.twoNode() != own.twoNode()) {
      control.note(
          "two_node is set in the node.yaml of only one member, so both are required for quorum: enable it with 'rulemaker cluster quorum two_node=true'",
          () ->
              !committed.metadata().hasStoredMembers()
                  || !committed.metadata().members().twoNode());
    }
  }

  private List<Settings> connected() {
    return term.followers().names().stream().map(files::get).filter(Objects::nonNull).toList();
  }

  /**
   * Returns the options to commit in place of the provisional ones; empty while a file is unknown.
   */
  public Optional<QuorumOptions> agreedOptions() {
    return files.keySet().containsAll(term.followers().names())
        ? Optional.of(QuorumOptions.agreedBy(connected().stream().map(this::optionsOf).toList()))
        : Optional.empty();
  }

  /** Returns the value of {@code two_node} to commit with the first member list. */
  public boolean agreeOnTwoNode() {
    return connected().stream().allMatch(Settings::twoNode);
  }

  private QuorumOptions optionsOf(Settings file) {
    return file.options().limitedTo(quorum.members().names());
  }

  /** Reports each follower whose file sets options other than the committed ones. */
  public void reportDifferences() {
    for (String node : term.followers().names()) {
      String problem = problemOf(node);
      if (problem == null) {
        reported.remove(node);
      } else if (!problem.equals(reported.put(node, problem))) {
        control.note(problem, () -> problem.equals(problemOf(node)));
      }
    }
  }

  private @Nullable String problemOf(String node) {
    Settings file = files.get(node);
    QuorumOptions active = quorum.voters().options();
    if (file == null || active.provisional() || !term.followers().has(node)) {
      return null;
    }
    QuorumOptions written = optionsOf(file);
    return written.equals(active) || written.equals(QuorumOptions.DEFAULT)
        ? null
        : ("The quorum settings in node.yaml of '%s' (%s) differ from the cluster's (%s), and are"
                + " ignored: delete them there and restart that service, or apply them with"
                + " 'rulemaker cluster quorum NAME=VALUE'")
            .formatted(
                node,
                QuorumOptionText.write(written),
                active.equals(QuorumOptions.DEFAULT) ? "defaults" : QuorumOptionText.write(active));
  }
}
