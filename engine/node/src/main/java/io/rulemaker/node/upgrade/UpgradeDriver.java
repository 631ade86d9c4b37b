package io.rulemaker.node.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.UpgradeChanges;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.Upgrade;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.release.HostReleases;
import io.rulemaker.common.release.Release;
import io.rulemaker.common.release.ReleasePin;
import io.rulemaker.controller.port.SelfFencing;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.host.HostCommand;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.transport.witness.WitnessLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes this node through an {@link Upgrade}: restarts its service in its phase, and carries its
 * part of the status across the restart. On the leader, it also advances the phases, so that an
 * upgrade does not depend on the command that began it.
 */
public final class UpgradeDriver {
  private static final Logger LOG = LoggerFactory.getLogger(UpgradeDriver.class);
  private static final long TICK_MS = 1_000;
  private static final long QUERY_TIMEOUT_MS = 10_000;

  /** An executor has no configuration, and asks for it only while it has a new release. */
  private static final int EXECUTOR_POLL_TICKS = 5;

  /** Lets the last commit reach all members. The leader stays until it has seen them leave. */
  private static final int FOLLOWER_DELAY_TICKS = 2;

  private static final int LEADER_DELAY_TICKS = 5;

  /** A member looks idle until it reacts to an event. */
  private static final int SETTLED_TICKS = 2;

  private final NodeConfig config;
  private final MemberLoop loop;
  private final Supplier<Element> storedCib;
  private final WitnessLink witness;
  private final boolean restartable;
  private final Admin admin;
  private final ReleaseReporter reporter;
  private final ReleasePruner pruner =
      new ReleasePruner(
          ReleasePin.RELEASES,
          () -> HostCommand.run("/usr/lib/rulemaker/manage-releases", "prune"));
  private final Path carriedStatus;
  private volatile boolean mayBeReset = true;
  private long ticks;
  private int restartDueTicks;
  private int completeTicks;
  private boolean pinned;
  private boolean restarting;
  private String lastFailure = "";

  /**
   * Creates a driver.
   *
   * @param storedCib supplies null if this node has no configuration
   * @param restartable whether this process is the systemd unit of a package
   */
  public UpgradeDriver(
      NodeConfig config,
      MemberLoop loop,
      Supplier<Element> storedCib,
      WitnessLink witness,
      boolean restartable) {
    this.config = config;
    this.loop = loop;
    this.storedCib = storedCib;
    this.witness = witness;
    this.restartable = restartable;
    this.admin = new Admin(loop.connection(), new Caller("root", Caller.Role.OPERATOR));
    this.reporter = new ReleaseReporter(config.node(), loop::offer);
    this.carriedStatus = config.runtimePath("before-upgrade");
  }

  /** Starts on a thread that may wait for the leader, the disk and systemd. */
  public void start(NodeTimers timers) {
    timers.every(TICK_MS, this::tick);
  }

  public void onMembershipChanged() {
    reporter.onMembershipChanged();
  }

  private void tick() {
    try {
      if (!restarting) {
        step();
      }
      lastFailure = "";
    } catch (IOException | CibException | AdminException e) {
      String failure = String.valueOf(e.getMessage());
      if (!failure.equals(lastFailure)) {
        LOG.warn("Cannot keep, switch or remove a release of this node yet; retrying: {}", failure);
      }
      lastFailure = failure;
    }
  }

  private void step() throws IOException, CibException {
    HostReleases releases = ReleasePin.releases();
    if (!restartable) {
      releases = new HostReleases(releases.running(), releases.running());
    } else if (!pinned) { // Only once, because 'cluster upgrade --local' removes the pin.
      ReleasePin.NODE.keepOwnRelease();
      pinned = true;
    }
    Element cib = configuration(releases);
    Upgrade upgrade = cib == null ? null : Upgrade.of(cib).orElse(null);
    boolean switched =
        upgrade != null
            && upgrade.phase() == Upgrade.Phase.MEMBERS
            && !releases.mustSwitchFor(upgrade.program());
    witness.requestRelease(switched ? upgrade.program() : null);
    // The upgrade waits for this report, so it ends only after the status is complete again.
    if (restoreStatus()) {
      reporter.report(releases, witness.releases());
    }
    if (upgrade != null && upgrade.restarts(cib, releases, config.role().isExecutor())) {
      restartWhenSafe(releases.installed());
    } else if (upgrade != null && loop.leads()) {
      advance(upgrade);
    }
    if (restartable) {
      pruner.tick(releases, upgrade != null);
    }
  }

  private @Nullable Element configuration(HostReleases releases) {
    if (!config.role().isExecutor()) {
      return storedCib.get();
    }
    boolean due = !releases.isCurrent() && ticks++ % EXECUTOR_POLL_TICKS == 0;
    return due ? state().map(Reply.State::cib).orElse(null) : null;
  }

  private Optional<Reply.State> state() {
    return loop.await(new Command.Query(), QUERY_TIMEOUT_MS) instanceof Reply.State state
            && state.cib() != null
        ? Optional.of(state)
        : Optional.empty();
  }

  private void advance(Upgrade upgrade) {
    boolean complete = state().filter(state -> upgrade.waitingFor(state).isEmpty()).isPresent();
    completeTicks = complete ? completeTicks + 1 : 0;
    if (completeTicks >= SETTLED_TICKS) {
      completeTicks = 0;
      admin.apply(UpgradeChanges.advance(upgrade), ChangeOptions.DEFAULT);
    }
  }

  private void restartWhenSafe(Release installed) throws IOException {
    if (!config.role().isExecutor()) {
      loop.later(() -> mayBeReset = loop.selfFencing().mode() != SelfFencing.Mode.OFF);
      if (++restartDueTicks < (loop.leads() ? LEADER_DELAY_TICKS : FOLLOWER_DELAY_TICKS)
          || mayBeReset) {
        return;
      }
    }
    Element cib = state().orElseThrow(() -> new IOException("the status is unavailable")).cib();
    DurableFile.write(
        carriedStatus,
        CibWriter.write(Cibs.withoutHistories(cib)).getBytes(UTF_8),
        DurableFile.Access.PRIVATE);
    LOG.info("Restarting with release {}; the resources keep running", installed);
    pinned = false;
    ReleasePin.NODE.remove();
    HostCommand.run("systemctl", "--no-block", "restart", "rulemaker.service");
    restarting = true;
  }

  /** Returns false while this node has a status to restore, but has not joined yet. */
  private boolean restoreStatus() throws IOException, CibException {
    if (!Files.exists(carriedStatus)) {
      return true;
    }
    Reply.State state = state().filter(Reply.State::quorate).orElse(null);
    if (state == null || !NodeState.of(state.cib(), config.node()).hasJoined()) {
      return false;
    }
    if (Upgrade.of(state.cib()).isPresent()) { // Otherwise the cluster has moved on without it.
      admin.apply(
          UpgradeChanges.restoreStatus(CibReader.read(carriedStatus), config.node()),
          ChangeOptions.DEFAULT);
    }
    Files.delete(carriedStatus);
    return true;
  }
}
