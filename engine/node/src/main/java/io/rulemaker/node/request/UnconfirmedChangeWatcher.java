package io.rulemaker.node.request;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ChangeReverter;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reverts a configuration change that was not confirmed in time. The leader reverts it first; the
 * other members try a little later if it has not. Not thread-safe.
 */
public final class UnconfirmedChangeWatcher {
  private static final Logger LOG = LoggerFactory.getLogger(UnconfirmedChangeWatcher.class);

  /** How long the other members wait for the leader to revert, in ms. */
  static final long LEADER_REVERT_GRACE_MS = 5_000;

  private final String node;
  private final Clock clock;
  private final Supplier<Optional<UnconfirmedChange>> written;
  private final Versions versions;
  private final BiConsumer<Command, Consumer<Reply>> member;

  private UnconfirmedChange change;
  private Element before;
  private Element after;
  private boolean whole;
  private volatile boolean asking;

  /** Reads earlier versions of the configuration. */
  public interface Versions {
    /** Returns a version with its configuration; empty if it does not exist. */
    List<Reply.StoredVersion> of(String version) throws StoreException;
  }

  /**
   * Creates the watch.
   *
   * @param node the name of this node
   * @param written supplies the unconfirmed change recorded in the configuration
   * @param member sends commands to the member
   */
  public UnconfirmedChangeWatcher(
      String node,
      Clock clock,
      Supplier<Optional<UnconfirmedChange>> written,
      Versions versions,
      BiConsumer<Command, Consumer<Reply>> member) {
    this.node = node;
    this.clock = clock;
    this.written = written;
    this.versions = versions;
    this.member = member;
  }

  /** Checks whether a change must be reverted. Should be called about once a second. */
  public void look() {
    UnconfirmedChange now = written.get().orElse(null);
    if (now == null || !now.equals(change)) {
      change = now;
      before = null;
      after = null;
      whole = false;
    }
    if (change == null) {
      return;
    }
    // read them early, before newer versions evict them from the on-disk history
    if (before == null || after == null) {
      before = version(change.before());
      after = version(change.after());
    }
    if (before != null && after != null && !asking && clock.nowMs() >= change.untilMs()) {
      asking = true;
      member.accept(new Command.Query(), this::takeBack);
    }
  }

  private Element version(String version) {
    try {
      List<Reply.StoredVersion> found = versions.of(version);
      return found.isEmpty() ? null : found.get(0).configuration();
    } catch (StoreException e) {
      LOG.warn("Cannot read configuration version {}: {}", version, e.getMessage());
      return null;
    }
  }

  private void takeBack(Reply reply) {
    UnconfirmedChange late = change;
    boolean known =
        reply instanceof Reply.State state
            && state.cib() != null
            && late != null
            && UnconfirmedChange.of(state.cib()).filter(late::equals).isPresent()
            && (node.equals(state.leader())
                || clock.nowMs() >= late.untilMs() + LEADER_REVERT_GRACE_MS);
    if (!known) {
      asking = false;
      return;
    }
    Element cib = ((Reply.State) reply).cib();
    Element configuration = cib.child("configuration").copy();
    if (whole) {
      configuration = before.copy();
    } else {
      ChangeReverter.apply(configuration, before, after);
    }
    Command command =
        configuration.contentEquals(cib.child("configuration"))
            ? new Command.ConfirmChange() // already reverted by an operator or another node
            : Command.ChangeConfiguration.of(
                cib,
                configuration,
                "the change to version " + late.after() + " was reverted: not confirmed in time",
                "rulemaker on " + node,
                Command.ChangeConfiguration.REVERTS_UNCONFIRMED);
    member.accept(command, answer -> answered(late, answer));
  }

  private void answered(UnconfirmedChange late, Reply answer) {
    if (answer instanceof Reply.Done) {
      LOG.warn("Reverted the change to version {}: it was not confirmed in time", late.after());
    } else if (answer instanceof Reply.Refused refused) {
      LOG.warn("Cannot revert the change to version {} yet: {}", late.after(), refused.text());
      // Later changes may depend on this one; if so, the next attempt reverts them too.
      whole |= refused.kind() == Reply.Kind.INVALID;
    }
    asking = false;
  }
}
