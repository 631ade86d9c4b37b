package io.rulemaker.node;

import io.rulemaker.admin.status.SafetyWarning;
import io.rulemaker.agents.SecretStore;
import io.rulemaker.agents.StartedResourceStore;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.Version;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.fencing.sbd.SbdReport;
import io.rulemaker.fencing.watchdog.LinuxWatchdog;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.executor.ExecutorNode;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.channel.LocalServer;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.CibCopy;
import io.rulemaker.node.config.ConfigWatch;
import io.rulemaker.node.config.CorosyncFile;
import io.rulemaker.node.config.DataMount;
import io.rulemaker.node.config.LocalDirectory;
import io.rulemaker.node.config.LossDetectionMigration;
import io.rulemaker.node.config.MembersFile;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.decision.Decisions;
import io.rulemaker.node.diagnostics.ClusterIncidents;
import io.rulemaker.node.diagnostics.EventLogger;
import io.rulemaker.node.diagnostics.HostReport;
import io.rulemaker.node.diagnostics.TimelineRecorder;
import io.rulemaker.node.execution.AlertRunner;
import io.rulemaker.node.execution.LocalWorker;
import io.rulemaker.node.execution.StartedFiles;
import io.rulemaker.node.host.NeighborCaches;
import io.rulemaker.node.host.RunningRelease;
import io.rulemaker.node.https.HttpsService;
import io.rulemaker.node.https.HttpsSwitch;
import io.rulemaker.node.integration.IntegrationContext;
import io.rulemaker.node.integration.Integrations;
import io.rulemaker.node.request.AccessGate;
import io.rulemaker.node.request.ClientRequestRouter;
import io.rulemaker.node.request.UnconfirmedChangeWatcher;
import io.rulemaker.node.runtime.AttributePublisher;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.node.runtime.DiskWriter;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeClocks;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.runtime.Poller;
import io.rulemaker.node.runtime.ServiceManager;
import io.rulemaker.node.safety.NodeWatchdog;
import io.rulemaker.node.safety.RestartGuard;
import io.rulemaker.node.safety.SbdGuard;
import io.rulemaker.node.safety.StorageProbe;
import io.rulemaker.node.tools.AgentTools;
import io.rulemaker.node.tools.HostedCommands;
import io.rulemaker.node.tools.ServiceTools;
import io.rulemaker.node.tools.ToolServer;
import io.rulemaker.node.upgrade.UpgradeDriver;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.DiskHealth;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.jgroups.Addresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a cluster node: connects the member to the bus, the disk, the agents, the fence devices and
 * the local socket. All events pass through the {@link MemberLoop} thread.
 */
public final class NodeService {
  private static final Logger LOG = LoggerFactory.getLogger(NodeService.class);

  /** How many heartbeats a leader sends per lease period while it processes a slow input. */
  private static final int STEP_HEARTBEATS_PER_LEASE = 4;

  /** Keeps those heartbeats on time after a long loss detection time is lowered. */
  private static final long MAX_STEP_LEASE_MS = 1_000;

  private static final long WITNESS_CHECK_INTERVAL_MS = 2_000;
  private static final long ADDRESS_SUBMIT_INTERVAL_MS = 5_000;
  private static final long INTERFACE_CHECK_INTERVAL_MS = 5_000;
  private static final long POLL_INTERVAL_MS = 1_000;

  private final NodeClocks clocks = new NodeClocks();
  private final String instance;

  /** Runs short tasks that do not access the data directory. */
  private final NodeTimers timers = new NodeTimers(2, "timer");

  /** Drives the member, its heartbeats and the watchdog feed, and must run nothing else. */
  private final NodeTimers memberTimers = new NodeTimers(1, "member-timer");

  /** Runs the tasks that access the data directory or node.yaml, in order. */
  private final NodeTimers fileTimers = new NodeTimers(1, "file-timer");

  /** Selects the alerts for each event, in order. */
  private final NodeTimers alertTimers = new NodeTimers(1, "alerts");

  private final ServiceManager manager = new ServiceManager(System.getenv());
  private final NodeConfig config;
  private final MembersFile membersFile;
  private final CorosyncFile corosyncFile;
  private final CurrentConfiguration current;
  private final FileConfigurationStore store;
  private final MemberLoop loop;
  private final DiskWriter disk;
  private final Decisions decisions;
  private final NodeNetwork network;
  private final Integrations integrations;
  private final AlertRunner alerts;
  private final TimelineRecorder timeline;
  private final LocalServer server;
  private final ToolServer tools;
  private final LocalWorker worker;
  private final SbdGuard sbd;
  private final StorageProbe storageProbe;
  private final NodeWatchdog watchdog;
  private final RestartGuard restartGuard;
  private final ServiceShutdown shutdown;

  /** Starting the HTTPS server is slow, and must not delay the other timers. */
  private final NodeTimers httpsTimers = new NodeTimers(1, "https-timer");

  /** Answers the client queries that read from disk, and stores the queued events. */
  private final NodeTimers queryTimers = new NodeTimers(1, "history");

  /** Maintains the host's interfaces and the copy of the CIB, which can block. */
  private final NodeTimers hostTimers = new NodeTimers(1, "host");

  /** Takes part in an upgrade, and waits for the leader meanwhile. */
  private final NodeTimers upgradeTimers = new NodeTimers(1, "upgrade");

  private final List<Poller> pollers = new CopyOnWriteArrayList<>();
  private final UpgradeDriver upgrades;
  private final CibCopy cibCopy = new CibCopy();
  private final NeighborCaches neighborCaches;
  private final HttpsSwitch https;

  private volatile LossDetection lossDetection;

  /**
   * Creates the node from the content and path of node.yaml, without starting it.
   *
   * @throws CommandFailure if the node cannot run with this configuration
   */
  public NodeService(NodeConfig written, Path file, HostedCommands commands) throws CommandFailure {
    this.current = new CurrentConfiguration(written.node(), clocks.wall());
    this.store =
        new FileConfigurationStore(new LocalDirectory(written.data().resolve("cib")), LOG::warn);
    ConfigWatch watch = new ConfigWatch(file, written);
    manager.awaitHost(() -> watch.obstacle(() -> DataMount.LOCAL.obstacle(written.data())));
    LossDetectionMigration.run(file, written, store);
    MemberDocument document = load();
    Optional<Members> stored = document == null ? Optional.empty() : Members.of(document.cib());
    this.membersFile = new MembersFile(file, written, stored);
    this.config = stored.map(membersFile::effective).map(written::withMembers).orElse(written);
    this.corosyncFile =
        new CorosyncFile(written.data().resolve(CorosyncFile.NAME), written.cluster());
    corosyncFile.write(stored.orElseGet(this::configuredMembers));
    SbdGuard.requireSeparateWatchdog(config.watchdog());
    manager.awaitHost(() -> watch.obstacle(this::hostObstacle));
    membersFile.start(stored);

    this.restartGuard = new RestartGuard(config.runtimePath("running"));
    this.instance = nextInstance();
    Participant member = participant(document, stored);
    this.lossDetection = member.lossDetection();
    this.loop =
        new MemberLoop(
            member, clocks.monotonic(), memberTimers, this::handle, this::setLeader, this::abort);
    this.disk = new DiskWriter(store, loop::offer);
    this.decisions = new Decisions(config, loop, timers, current, this::timings);
    HostReport.Source report = new HostReport.Source(file, config, store, loop);
    this.network =
        new NodeNetwork(
            config,
            loop,
            current,
            timers,
            report,
            this::watchdogStatus,
            this::onView,
            this::onExcluded);
    stored.ifPresent(network::revokeKeysOfRemoved);
    this.integrations =
        new Integrations(
            new IntegrationContext(
                config.cluster(),
                config.node(),
                () -> NodeKey.read(config.key()).publicKey().cluster(),
                loop,
                SecretStore.standard(),
                decisions.causes()::of,
                this::isHttpsListening,
                ThreadPriority::setCompute,
                IntegrationContext.INITIAL_BACKOFF_MS),
            config.data().resolve("integrations"),
            current::integrations,
            loop::leads);
    this.alerts = new AlertRunner(current::alerts, Version.number());
    this.timeline =
        new TimelineRecorder(
            config.data().resolve("incidents"),
            lossDetection.ms(),
            loop,
            loop::causes,
            clocks.wall(),
            decisions::userPolicies,
            new EventDispatcher(integrations, alerts, loop::leads));
    this.storageProbe =
        new StorageProbe(
            config.data().resolve("cib"),
            publisher(DiskHealth.ATTRIBUTE),
            () -> current.writeLimitMs(lossDetection));
    this.sbd = new SbdGuard(current, publisher(SbdReport.ATTRIBUTE), config.runtimePath("sbd"));

    ClusterIncidents incidents =
        new ClusterIncidents(
            timeline::query, network.peersOf(config.node()), clocks.monotonic()::nowMs);
    network.reports.serveIncidents(incidents::answerPeer);
    ClientRequestRouter requests =
        new ClientRequestRouter(
            loop,
            queryTimers,
            store,
            incidents,
            network.reports,
            configuredMembers(),
            network::links,
            network.nearMisses::summaries,
            decisions.trialRuns(),
            decisions::userPolicies);
    AccessGate gate = new AccessGate(requests, clocks.wall());
    boolean executor = config.role().isExecutor();
    try {
      // Open the socket first: if another service is already running, this step fails before any of
      // that service's files are modified.
      this.server =
          new LocalServer(config.socket(), config.socketGroup(), config.node(), gate::local);
      RunningRelease.publish(config.runtimePath("launcher"));
      Map<String, String> toolVariables =
          AgentTools.install(
              config.data().resolve(AgentTools.DIRECTORY).toAbsolutePath(),
              config.socket(),
              System.getenv().getOrDefault("RULEMAKER_LAUNCHER", "rulemaker"));
      alerts.useTools(toolVariables);
      this.tools = toolServer(gate, commands);
      StartedResourceStore started = new StartedFiles(config.runtimePath("started"));
      restartGuard.admit(
          executor ? () -> ExecutorNode.usesStorageFencing(document) : current::usesStorageFencing,
          started.load().stream()
              .filter(HeldResource::wasStarted)
              .map(HeldResource::origin)
              .toList());
      loop.offer(new MemberInput.ResourcesInherited(started.load()));
      this.worker =
          new LocalWorker(
              config,
              loop,
              network.link,
              current,
              sbd,
              started,
              toolVariables,
              timers,
              clocks.monotonic());
    } catch (UnsupportedFormatException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.TEMPORARY, e.getMessage(), e);
    }
    this.https =
        new HttpsSwitch(
            config.http(),
            current::console,
            config::certificateNames,
            settings ->
                new HttpsService(
                    settings,
                    current::console,
                    config.node(),
                    user -> gate.https(user).onThisMachine(),
                    decisions.requests(),
                    httpsTimers,
                    config.hosts(),
                    network.link::queues,
                    integrations.inbox(),
                    commands));
    // Never treat an executor as idle: its resources are unknown until a leader probes them.
    this.watchdog =
        new NodeWatchdog(
            config, current, loop, queryTimers, executor ? () -> false : worker::isIdle);
    this.neighborCaches =
        new NeighborCaches(
            config.bus() instanceof Bus.JGroups ? config.addresses() : List.of(),
            config.runtimePath("sysctls"));
    this.upgrades =
        new UpgradeDriver(
            config,
            loop,
            current::cib,
            network.witness,
            manager.isPresent() && config.socket().equals(LiveClient.SOCKET));
    this.shutdown = new ServiceShutdown(manager, watchdog);
  }

  /** Returns what the host still lacks, such as an address that it gets late in its boot. */
  private Optional<String> hostObstacle() {
    try {
      if (config.watchdog() != null) {
        new LinuxWatchdog(config.watchdog()).check();
      }
      if (config.bus() instanceof Bus.JGroups && !config.addresses().isEmpty()) {
        Addresses.requireUsable(
            config.node(), config.addresses(), config.members(), config.role().isExecutor());
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    } catch (ClusterLink.LinkException e) {
      return e.isTemporary()
          ? Optional.of(
              e.getMessage()
                  + ". If an address is wrong, correct it in node.yaml; if it is in use, stop the program that 'ss -lntup' shows")
          : Optional.empty();
    }
  }

  /** Returns the stored configuration; null if there is none. */
  private MemberDocument load() throws CommandFailure {
    try {
      MemberDocument document = store.load().orElse(null);
      current.set(document == null ? null : document.cib());
      return document;
    } catch (StoreException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  private String nextInstance() throws CommandFailure {
    try {
      return restartGuard.nextInstance(new StartedFiles(config.runtimePath("started")).load());
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.TEMPORARY, e.getMessage(), e);
    }
  }

  private Members configuredMembers() {
    return Members.first(config.quorum().members(), config.members(), config.quorum().twoNode());
  }

  private Participant participant(MemberDocument document, Optional<Members> stored) {
    // The participant reports changes to the cluster's list, so it must not see the local edits.
    Optional<Members> known =
        config.role().isExecutor() ? Optional.of(membersFile.unedited()) : stored;
    MemberSettings settings =
        new MemberSettings(
            config.node(),
            config.cluster(),
            config.quorum(),
            known.map(Members::addresses).orElse(config.members()),
            LossDetection.DEFAULT.ms(),
            config.bus().minFailureDetectionMs(),
            ZoneId.systemDefault(),
            instance);
    return config.role().isExecutor()
        ? new ExecutorNode(settings, config.role().withoutLeaderMs(), document)
        : new Member(settings, PolicySet.builtIn(), document);
  }

  private RuntimeFacts timings() {
    return new RuntimeFacts(
        config.links(), lossDetection.ms(), RuntimeFacts.UNKNOWN.fencingMs(), config.quorum());
  }

  private AttributePublisher publisher(String attribute) {
    return new AttributePublisher(config.node(), attribute, loop);
  }

  private ToolServer toolServer(AccessGate gate, HostedCommands commands) throws IOException {
    return new ToolServer(
        config.runtimePath(ToolServer.SOCKET_SUFFIX),
        config.socketGroup(),
        ToolServer.CALL_TIMEOUT,
        new ServiceTools(config.node(), gate::local, decisions.requests(), commands));
  }

  /**
   * Starts all components and joins the cluster.
   *
   * @throws CommandFailure if the node cannot start
   */
  public void start() throws CommandFailure {
    LOG.info("Starting node {} of cluster {}", config.node(), config.cluster());
    boolean wasClean = restartGuard.mark(instance);
    ElasticPool.shared();
    raisePriority();
    loop.start();
    watchdog.start(memberTimers);
    if (!config.role().isExecutor()) {
      decisions.start();
      decisions.reportObstacle(timers, publisher(SafetyWarning.DECISION_OBSTACLE));
      timers.every(WITNESS_CHECK_INTERVAL_MS, network::maintainWitnessConnection);
      timers.every(KeyRevocation.CHECK_INTERVAL_MS, network::checkKeys);
      timers.every(ADDRESS_SUBMIT_INTERVAL_MS, () -> membersFile.submitOwnEdit(loop::ask));
      UnconfirmedChangeWatcher unconfirmed =
          new UnconfirmedChangeWatcher(
              config.node(), clocks.wall(), clocks.monotonic(), current::unconfirmed, store, loop);
      pollWhile(fileTimers, unconfirmed::check, () -> current.unconfirmed().isPresent());
    }
    useLossDetection(lossDetection);
    disk.start();
    queryTimers.after(0, ThreadPriority::setCompute);
    hostTimers.after(0, ThreadPriority::setCompute);
    server.start();
    tools.start();
    sbd.start(timers);
    storageProbe.start(timers);
    worker.reportOverdueMonitors(timers, publisher(SafetyWarning.OVERDUE_MONITORS));

    if (!config.role().isExecutor()) {
      timeline.start();
      pollWhile(timers, integrations::reconcile, integrations::isInUse);
      pollWhile(queryTimers, integrations::save, integrations::hasQueues);
      // The server's threads inherit this priority, so that clients cannot delay heartbeats.
      httpsTimers.after(0, ThreadPriority::setCompute);
      pollWhile(httpsTimers, https::reconcile, () -> false);
    }
    try {
      network.link.open(network);
    } catch (ClusterLink.LinkException e) {
      if (wasClean) {
        ServiceShutdown.close(
            restartGuard); // The node has not joined, so the next start is safe too.
      }
      int exitCode = e.isTemporary() ? ExitCodes.TEMPORARY : ExitCodes.BAD_CONFIGURATION;
      stop(exitCode);
      throw new CommandFailure(exitCode, e.getMessage(), e);
    }
    hostTimers.after(0, neighborCaches::reconcile);
    hostTimers.every(INTERFACE_CHECK_INTERVAL_MS, neighborCaches::reconcile);
    hostTimers.after(0, this::updateCibCopy);
    hostTimers.every(INTERFACE_CHECK_INTERVAL_MS, this::updateCibCopy);
    upgradeTimers.after(0, ThreadPriority::setCompute);
    upgrades.start(upgradeTimers);
    superviseMemberThread();
    if (manager.watchdogMs() > 0) {
      memberTimers.every(manager.watchdogMs() / 3, () -> loop.later(manager::alive));
    }
    manager.ready();
  }

  /** Runs a task now and after each change of the configuration, and repeats it while needed. */
  private void pollWhile(NodeTimers thread, Runnable task, BooleanSupplier needed) {
    Poller poller = new Poller(thread, POLL_INTERVAL_MS, task, needed);
    pollers.add(poller);
    poller.wake();
  }

  private void updateCibCopy() {
    // pcs reaches only the service with the default socket.
    if (!config.role().isExecutor() && config.socket().equals(LiveClient.SOCKET)) {
      cibCopy.update(current.cib());
    }
  }

  private static void raisePriority() {
    try {
      ThreadPriority.raise();
    } catch (IOException e) {
      LOG.warn(
          "Cannot set real-time priority, so this node may be considered lost under heavy"
              + " load: {}; run the service as root with the CAP_SYS_NICE capability",
          e.getMessage());
    }
  }

  /**
   * Sends heartbeats during a slow step, and reports a stall of the member thread or a step of the
   * system clock.
   */
  private void superviseMemberThread() {
    long leaseMs = Math.min(lossDetection.leaseMs(), MAX_STEP_LEASE_MS);
    long intervalMs = leaseMs / STEP_HEARTBEATS_PER_LEASE;
    memberTimers.after(intervalMs, this::superviseMemberThread);
    if (loop.isBusy()) {
      network.nearMisses.probe(loop::later, intervalMs);
      loop.heartbeatDuringStep();
    }
    clocks.detectStep().ifPresent(loop::offer);
  }

  private void useLossDetection(LossDetection timeout) {
    LOG.info(
        "Using a loss detection time of {} (cluster property '{}')",
        timeout,
        LossDetection.PROPERTY);
    lossDetection = timeout;
    network.setLossDetection(timeout);
    timeline.setFailureDetectionMs(timeout.ms());
  }

  /** Waits until the node has left the cluster and returns the exit code. */
  public int awaitShutdown() {
    return shutdown.await();
  }

  /** Starts a graceful shutdown: moves the resources to other nodes, then leaves the cluster. */
  public void leave() {
    shutdown.evacuate(
        config.node(),
        loop,
        timers,
        current.shutdownEscalationMs(),
        reason -> onLeave(new MemberOutput.Leave(false, reason)));
  }

  private void onView(ClusterView view) {
    watchdog.join();
    upgrades.onMembershipChanged();
    timeline.setIsolated(view.cutOff());
    String status = "Disconnected from the brokers; reconnecting";
    if (!view.cutOff()) {
      // Log only while connected, because the bus itself logs that this node is isolated.
      status = "Connected members: " + String.join(", ", view.members());
      EventLogger.LOG.info("{}", status);
    }
    manager.status(status);
  }

  private Reply watchdogStatus() {
    return watchdog.status();
  }

  private void onExcluded(NodeNetwork.Exclusion cause) {
    if (cause == NodeNetwork.Exclusion.REMOVED) {
      onLeave(new MemberOutput.Leave(worker.isIdle(), "this node is no longer a member"));
      return;
    }
    worker.refuse("this node is a duplicate");
    EventLogger.LOG.error(
        "Refused as a duplicate: another host is connected with the identity of this node. If this host is a clone, {}",
        NodeNetwork.CLONE_REMEDY);
    // A restarted clone would replace the original as soon as that is unreachable.
    stop(ExitCodes.UNAVAILABLE);
  }

  private void setLeader(boolean leader) {
    network.link.lead(leader);
  }

  /** Executes an output of the member, on the member thread. */
  private void handle(MemberOutput output) {
    if (network.handle(output) || worker.handle(output) || decisions.handle(output)) {
      return;
    }
    if (output instanceof MemberOutput.Store request) {
      current.set(request.document().cib());
      pollers.forEach(Poller::wake);
      sbd.onConfigurationChanged();
      decisions.onConfigurationChanged();
      watchdog.onConfigurationChanged();
      disk.store(request);
      hostTimers.after(0, this::updateCibCopy);
    } else if (output instanceof MemberOutput.UpdateMembers update) {
      network.setMembers(membersFile.effective(update.members()));
      fileTimers.after(0, () -> corosyncFile.write(update.members()));
    } else if (output instanceof MemberOutput.SaveMembers save) {
      membersFile.forgetSupersededEdits(save.members());
      fileTimers.after(0, () -> membersFile.write(save.members()));
    } else if (output instanceof MemberOutput.SetLossDetection change) {
      useLossDetection(change.timeout());
    } else if (output instanceof MemberOutput.Publish publish) {
      EventLogger.effect(publish.effect());
    } else if (output instanceof MemberOutput.Alert alert) {
      alertTimers.after(0, () -> alerts.dispatch(alert.event()));
    } else if (output instanceof MemberOutput.Failed failure) {
      LOG.error(
          "Internal error (ID {}) while processing an input of type {}",
          failure.id(),
          failure.during(),
          failure.cause());
    } else if (output instanceof MemberOutput.Leave leave) {
      onLeave(leave);
    } else {
      throw new IllegalStateException("unhandled output " + output);
    }
  }

  private void onLeave(MemberOutput.Leave leave) {
    worker.refuse("this node left the cluster");
    if (leave.released()) {
      watchdog.release();
      sbd.release();
    }
    if (leave.clean()) {
      EventLogger.LOG.info("Leaving the cluster: {}", leave.reason());
      stop(ExitCodes.OK);
      return;
    }
    EventLogger.LOG.error("Leaving the cluster immediately: {}", leave.reason());
    if (leave.fenced()) {
      watchdog.fenced();
    }
    // A fenced node exits with a distinct code, because restarting the service would unfence the
    // node while its resources are still running.
    stop(leave.fenced() ? ExitCodes.UNAVAILABLE : ExitCodes.PROBLEM_FOUND);
  }

  /** Stops the service after an internal error in the member, which must take no further action. */
  private void abort(Throwable cause) {
    LOG.error("Internal error in the member state machine; shutting down the node service", cause);
    worker.refuse("the node service failed");
    stop(ExitCodes.INTERNAL);
  }

  private boolean isHttpsListening() {
    return https.isListening();
  }

  private void stop(int exitCode) {
    List<AutoCloseable> components =
        new ArrayList<>(List.of(network.link, network.witness, network.keyTimers));
    components.addAll(
        List.of(https, httpsTimers, queryTimers, server, tools, timeline, integrations, decisions));
    components.addAll(List.of(loop, disk, memberTimers, timers, fileTimers, alertTimers));
    components.addAll(
        List.of(worker, sbd, storageProbe, alerts, hostTimers, upgradeTimers, neighborCaches));
    if (exitCode == ExitCodes.OK) {
      components.add(restartGuard);
    }
    shutdown.begin(exitCode, components);
  }
}
