package io.rulemaker.node;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.status.SafetyWarning;
import io.rulemaker.agents.StartedResourceStore;
import io.rulemaker.agents.process.RunningAgents;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.Version;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.fencing.sbd.SbdPrecondition;
import io.rulemaker.fencing.sbd.SbdReport;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.executor.ConnectionAgent;
import io.rulemaker.membership.executor.ExecutorNode;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.node.channel.LocalServer;
import io.rulemaker.node.config.LocalDirectory;
import io.rulemaker.node.config.MembersFile;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.decision.DecisionRunner;
import io.rulemaker.node.decision.InputSeries;
import io.rulemaker.node.decision.PolicyWatcher;
import io.rulemaker.node.decision.ShadowRunner;
import io.rulemaker.node.decision.SurvivalRunner;
import io.rulemaker.node.decision.WarmUp;
import io.rulemaker.node.diagnostics.EventLogger;
import io.rulemaker.node.diagnostics.HostReport;
import io.rulemaker.node.diagnostics.HostReports;
import io.rulemaker.node.diagnostics.PeerLinks;
import io.rulemaker.node.diagnostics.TimelineRecorder;
import io.rulemaker.node.execution.AlertRunner;
import io.rulemaker.node.execution.LocalActionDispatcher;
import io.rulemaker.node.execution.LocalWorker;
import io.rulemaker.node.execution.StartedFiles;
import io.rulemaker.node.https.HttpsService;
import io.rulemaker.node.integration.Integrations;
import io.rulemaker.node.integration.Reasons;
import io.rulemaker.node.request.AccessGate;
import io.rulemaker.node.request.ClientRequestRouter;
import io.rulemaker.node.request.UnconfirmedChangeWatcher;
import io.rulemaker.node.runtime.AttributePublisher;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.node.runtime.DiskWriter;
import io.rulemaker.node.runtime.LowPriorityProcesses;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeClocks;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.runtime.ServiceManager;
import io.rulemaker.node.runtime.ThreadPriority;
import io.rulemaker.node.safety.NodeWatchdog;
import io.rulemaker.node.safety.RestartGuard;
import io.rulemaker.node.safety.SbdGuard;
import io.rulemaker.node.safety.StorageProbe;
import io.rulemaker.node.tools.AgentTools;
import io.rulemaker.node.tools.AttributeChanges;
import io.rulemaker.node.tools.ResourceTool;
import io.rulemaker.node.tools.ToolCommands;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.config.FailureTimeout;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.transport.CamelClusterLink;
import io.rulemaker.transport.witness.WitnessLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a cluster node: connects the member to the bus, the disk, the agents, the fence devices and
 * the local socket. All events pass through the {@link MemberLoop} thread.
 */
public final class NodeService implements ClusterLink.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(NodeService.class);

  /** The number of heartbeats per lease period that a leader sends during a slow step. */
  private static final int STEP_HEARTBEATS_PER_LEASE = 4;

  /**
   * The number of failure timeouts without a response after which the witness connection is
   * re-established.
   */
  private static final int WITNESS_RECONNECT_TIMEOUTS = 2;

  /** Interval between checks of the witness connection, in ms. */
  private static final long WITNESS_CHECK_INTERVAL_MS = 2_000;

  private static final long UNCONFIRMED_CHECK_INTERVAL_MS = 1_000;
  private static final long INTEGRATION_CHECK_INTERVAL_MS = 1_000;

  private final NodeConfig config;
  private final NodeClocks clocks = new NodeClocks();
  private final String instance = UUID.randomUUID().toString();
  private final EventLogger eventLogger = new EventLogger();
  private final NodeTimers timers = new NodeTimers(2);
  private final CurrentConfiguration current;
  private final ClusterLink link;
  private final PolicyWatcher policies;
  private final DecisionRunner decisions;
  private final LocalWorker worker;
  private final SbdGuard sbd;
  private final StorageProbe storageProbe;
  private final LocalActionDispatcher actionDispatcher;
  private final FileConfigurationStore store;
  private final DiskWriter disk;
  private final InputSeries inputs;
  private final LowPriorityProcesses idle = new LowPriorityProcesses();
  private final AlertRunner alerts;
  private final MemberLoop loop;
  private final LocalServer server;
  private final AgentTools tools;
  private final TimelineRecorder timelineRecorder;
  private final Reasons reasons = new Reasons(this::proven);
  private final Integrations integrations;
  private final WitnessLink witness;
  private final PeerLinks links;
  private final HostReports reports;
  private final ClientRequestRouter clients;
  private final MembersFile membersFile;
  private volatile Set<String> members;

  /**
   * Null if node.yaml does not configure HTTPS, in which case the HTTPS classes are never loaded.
   */
  private final HttpsService https;

  private final ConnectionAgent connections = new ConnectionAgent(timers);
  private final ServiceManager manager = new ServiceManager(System.getenv());
  private final NodeWatchdog watchdog;
  private final RestartGuard restartGuard;
  private final ServiceShutdown end;

  private volatile FailureTimeout failureTimeout;

  /**
   * Creates the node without starting it.
   *
   * @param file the configuration file
   * @throws CommandFailure if the node cannot run with this configuration
   */
  public NodeService(NodeConfig written, Path file) throws CommandFailure {
    this.current = new CurrentConfiguration(written.node(), clocks.wall());
    this.store =
        new FileConfigurationStore(new LocalDirectory(written.data().resolve("cib")), LOG::warn);
    MemberDocument document = load(store);
    Optional<Members> known = document == null ? Optional.empty() : Members.of(document.cib());
    this.config = written.with(known);
    this.membersFile = new MembersFile(file, written);
    this.members = config.members().keySet();
    known.ifPresent(membersFile::write);
    this.policies =
        new PolicyWatcher(
            config.policies(),
            config.data().resolve("policies"),
            ConfiguredPolicies.of(document == null ? null : document.cib()));
    SbdGuard.requireSeparateWatchdog(config.watchdog());
    Participant member = participant(document);
    this.failureTimeout = member.failureTimeout();
    this.loop =
        new MemberLoop(
            member,
            clocks.monotonic(),
            timers,
            this::handleOutput,
            this::leads,
            this::handleFatalError);
    this.decisions =
        new DecisionRunner(policies::get, config.decisionTimeoutMs(), timers, loop::offer);
    this.disk = new DiskWriter(store, loop::offer);
    ShadowRunner shadows = new ShadowRunner(idle, this::ownPolicies, loop::offer);
    SurvivalRunner survival =
        new SurvivalRunner(
            idle,
            timers,
            () ->
                new RuntimeFacts(
                    config.links(), failureTimeout.ms(), RuntimeFacts.UNKNOWN.fencingMs()),
            loop::ask,
            this::ownPolicies,
            loop::offer);
    this.inputs =
        new InputSeries(
            config.data().resolve("pengine"),
            (input, inputFile) -> {
              shadows.decided(input, inputFile);
              survival.decided(input, inputFile);
            });
    this.integrations =
        new Integrations(
            config.cluster(),
            config.node(),
            current::integrations,
            loop::leads,
            loop::ask,
            reasons,
            ThreadPriority::computes);
    this.alerts = new AlertRunner(current::alerts, Version.number());
    this.timelineRecorder =
        new TimelineRecorder(
            config.data().resolve("incidents"),
            config.lossDetectionMs(),
            loop::ask,
            this::proven,
            clocks.wall(),
            new EventDispatcher(integrations, alerts, loop::leads));
    this.link = new CamelClusterLink(config.node(), config.bus().channel(config));
    this.witness =
        new WitnessLink(
            config.key(),
            config.node(),
            WITNESS_RECONNECT_TIMEOUTS * config.lossDetectionMs(),
            answer -> loop.offer(new MemberInput.WitnessResponded(answer)));
    this.links = new PeerLinks(eventLogger, witness, current);
    this.reports =
        new HostReports(
            config.node(),
            sender -> members.contains(sender),
            config.data().resolve("report"),
            (archive, fromMs, toMs) ->
                new HostReport(file, config, store, loop).write(archive, fromMs, toMs),
            timers,
            link::send);
    this.clients =
        new ClientRequestRouter(
            eventLogger,
            timers,
            store,
            timelineRecorder,
            reports,
            loop,
            links::all,
            this::ownPolicies);
    AccessGate gate = new AccessGate(clients::ask, clocks.wall());
    StartedResourceStore started;
    RunningAgents running;
    try {
      this.server =
          new LocalServer(
              config.socket(), config.socketGroup(), config.node(), user -> gate.of(user, null));
      started = new StartedFiles(runtimePath("started"), config.node());
      running = new RunningAgents(runtimePath("agents"));
      this.tools =
          new AgentTools(
              config.data().resolve(AgentTools.DIRECTORY),
              runtimePath("tools"),
              toolCommands()::perform);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.UNAVAILABLE, e.getMessage(), e);
    }
    this.restartGuard = new RestartGuard(runtimePath("running"));
    restartGuard.admit(
        config.role().isExecutor()
            ? () -> ExecutorNode.usesStorageFencing(document)
            : current::usesStorageFencing,
        started.load());
    this.https =
        config.http() == null
            ? null
            : new HttpsService(
                config.http(), config.node(), gate::ask, this::proven, timers, config.hosts());
    this.storageProbe =
        new StorageProbe(
            config.data().resolve("cib"),
            new AttributePublisher(config.node(), SafetyWarning.STORAGE_ATTRIBUTE, loop));
    this.sbd =
        new SbdGuard(
            current,
            new AttributePublisher(config.node(), SbdReport.ATTRIBUTE, loop),
            runtimePath("sbd"));
    this.worker =
        new LocalWorker(
            started,
            running,
            tools.environment(),
            config.agentLogs(),
            connections,
            current::fencing,
            sbd,
            this::clusterState,
            timers,
            clocks.monotonic(),
            this::happened);
    // An executor cannot know that it is idle before a leader has probed it.
    BooleanSupplier runsNothing = config.role().isExecutor() ? () -> false : worker::isIdle;
    this.watchdog = new NodeWatchdog(config, runtimePath("watchdog"), loop, runsNothing);
    this.end = new ServiceShutdown(manager, watchdog);
    this.actionDispatcher = new LocalActionDispatcher(link, loop, worker, eventLogger);
  }

  /** Returns a runtime path next to the socket. Its contents do not survive a reboot. */
  private Path runtimePath(String name) {
    return config.socket().resolveSibling(config.socket().getFileName() + "." + name);
  }

  private Participant participant(MemberDocument document) {
    MemberSettings settings =
        new MemberSettings(
            config.node(),
            config.cluster(),
            config.quorum(),
            config.members(),
            config.lossDetectionMs(),
            config.bus().minFailureDetectionMs(),
            instance);
    return config.role().isExecutor()
        ? new ExecutorNode(settings, config.role().withoutLeaderMs(), document)
        : new Member(settings, PolicySet.builtIn(), document);
  }

  private CompletableFuture<SbdPrecondition.ClusterState> clusterState() {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    loop.ask(new Command.Query(), reply::complete);
    return reply
        .thenApply(Reply.State.class::cast)
        .thenApplyAsync(
            state -> new SbdPrecondition.ClusterState(state.cib(), ResourceTool.observe(state)));
  }

  private PolicySet proven() {
    return policies.proven(current.policies());
  }

  /** Returns the sources of the active user policies. */
  private List<PolicySource> ownPolicies() {
    return proven().user().map(UserPolicies::sources).orElse(List.of());
  }

  private ToolCommands toolCommands() {
    AttributeChanges changes =
        new AttributeChanges(
            loop::ask,
            timers,
            change -> new DaemonThread(change, "agent-change").start(),
            new Caller("an agent", Caller.Role.OPERATOR));
    return new ToolCommands(config.node(), changes, loop::ask, view -> timers.after(0, view));
  }

  private MemberDocument load(FileConfigurationStore store) throws CommandFailure {
    try {
      MemberDocument document = store.load().orElse(null);
      current.set(document == null ? null : document.cib());
      return document;
    } catch (StoreException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  /**
   * Starts all components and joins the cluster.
   *
   * @throws CommandFailure on a permanent startup error
   */
  public void start() throws CommandFailure {
    LOG.info("Starting node {} of cluster {}", config.node(), config.cluster());
    loop.start();
    watchdog.start(timers);
    if (!config.role().isExecutor()) {
      WarmUp.run(proven());
      policies.start(timers, loop::offer);
      timers.every(WITNESS_CHECK_INTERVAL_MS, links::maintainWitnessConnection);
      UnconfirmedChangeWatcher unconfirmed =
          new UnconfirmedChangeWatcher(
              config.node(), clocks.wall(), current::unconfirmed, store::history, loop::ask);
      timers.every(UNCONFIRMED_CHECK_INTERVAL_MS, unconfirmed::look);
    }
    useFailureTimeout(failureTimeout);
    ThreadPriority.raise();
    disk.start();
    timers.every(NodeClocks.CHECK_INTERVAL_MS, () -> clocks.detectStep().ifPresent(loop::offer));
    server.start();
    tools.start();
    sbd.start(timers);
    storageProbe.start(timers);
    worker.probeStartedResources(instance);
    if (!config.role().isExecutor()) {
      timelineRecorder.start();
      timers.every(INTEGRATION_CHECK_INTERVAL_MS, integrations::look);
    }
    if (https != null) {
      https.start();
    }
    try {
      link.open(this);
    } catch (ClusterLink.LinkException e) {
      end(ExitCodes.UNAVAILABLE);
      throw new CommandFailure(ExitCodes.UNAVAILABLE, e.getMessage(), e);
    }
    sendStepHeartbeat();
    if (manager.watchdogMs() > 0) {
      timers.every(manager.watchdogMs() / 3, () -> loop.later(manager::alive));
    }
    manager.ready();
  }

  private void sendStepHeartbeat() {
    // Capped, so that the next pulse is still on time if the timeout is reduced.
    long leaseMs = Math.min(failureTimeout.ms(), FailureTimeout.DEFAULT.ms());
    timers.after(leaseMs / STEP_HEARTBEATS_PER_LEASE, this::sendStepHeartbeat);
    loop.heartbeatDuringStep();
  }

  private void useFailureTimeout(FailureTimeout timeout) {
    LOG.info("The failure timeout ({}) is {}", FailureTimeout.PROPERTY, timeout);
    int own = config.lossDetectionMs();
    if (own != timeout.ms() && own != config.bus().lossDetectionMs()) {
      LOG.warn(
          "Ignoring 'loss-detection: {}' in node.yaml: the cluster-wide value takes precedence."
              + " Remove the line, and use 'rulemaker property set loss-detection=...'",
          new FailureTimeout(own));
    }
    failureTimeout = timeout;
    link.setFailureTimeout((int) timeout.ms());
    witness.setResponseTimeout(WITNESS_RECONNECT_TIMEOUTS * timeout.ms());
    timelineRecorder.setFailureDetectionMs(timeout.ms());
  }

  /** Waits until the node has left the cluster and returns the exit code. */
  public int awaitShutdown() {
    return end.await();
  }

  /**
   * Begins a graceful shutdown: moves the resources to other nodes, then leaves the cluster. Use
   * {@link #awaitShutdown} to wait for completion.
   */
  public void leave() {
    end.handOver(
        config.node(), loop, timers, why -> handleOutput(new MemberOutput.Leave(false, why)));
  }

  @Override
  public void viewed(ClusterView view) {
    watchdog.join();
    eventLogger.viewed(view);
    connections.see(view.members());
    manager.status(
        view.cutOff()
            ? "Disconnected from the brokers; reconnecting"
            : "Connected members: " + String.join(", ", view.members()));
    loop.offer(new MemberInput.ViewChanged(view));
  }

  @Override
  public void linked(List<PeerLink> now) {
    links.linked(now);
  }

  @Override
  public void outranked(String why) {
    loop.offer(new MemberInput.Outranked(why));
  }

  @Override
  public void received(String sender, Message message) {
    if (!reports.took(sender, message)) {
      loop.offer(new MemberInput.MessageReceived(sender, message));
    }
  }

  private void happened(Event event) {
    eventLogger.finished(event);
    loop.offer(new MemberInput.LocalEvent(event));
  }

  /** Handles an output of the member, on the member thread. */
  private void handleOutput(MemberOutput output) {
    if (output instanceof MemberOutput.Send message) {
      link.send(message.to(), message.message());
    } else if (output instanceof MemberOutput.Broadcast message) {
      link.broadcast(message.message());
    } else if (output instanceof MemberOutput.SendToWitness ask) {
      witness.ask(ask.address(), ask.request());
    } else if (output instanceof MemberOutput.Store storeRequest) {
      current.set(storeRequest.document().cib());
      policies.configured(ConfiguredPolicies.of(storeRequest.document().cib()));
      disk.store(storeRequest);
    } else if (output instanceof MemberOutput.Decide request) {
      decisions.begin(request);
    } else if (output instanceof MemberOutput.AdvanceTerm promise) {
      worker.obey(promise.term());
    } else if (output instanceof MemberOutput.Perform perform) {
      actionDispatcher.perform(perform);
    } else if (output instanceof MemberOutput.Fence fence) {
      actionDispatcher.fence(fence);
    } else if (output instanceof MemberOutput.EndWatchdogWait wait) {
      actionDispatcher.cancelWatchdogWait(wait);
    } else if (output instanceof MemberOutput.UpdateMembers memberUpdate) {
      members = memberUpdate.members().names();
      link.know(memberUpdate.members().addresses());
      timers.after(0, () -> membersFile.write(memberUpdate.members()));
    } else if (output instanceof MemberOutput.SetFailureTimeout change) {
      useFailureTimeout(change.timeout());
    } else if (output instanceof MemberOutput.Publish publish) {
      eventLogger.logEffect(publish.effect());
    } else if (output instanceof MemberOutput.Alert alert) {
      alerts.dispatch(alert.event());
    } else if (output instanceof MemberOutput.ProbeStarted request) {
      worker.probeStartedResources(request.instance());
    } else if (output instanceof MemberOutput.CheckPolicies request) {
      timers.after(
          0,
          () ->
              loop.offer(
                  new MemberInput.PoliciesChecked(
                      request.requestId(), policies.problem(request.policies()))));
    } else if (output instanceof MemberOutput.SaveInput input) {
      inputs.keep(input);
      if (!current.integrations().isEmpty()) {
        reasons.keep(input.decision(), input.cib());
      }
    } else if (output instanceof MemberOutput.Failed failure) {
      LOG.error("Internal error [{}] during {}", failure.id(), failure.during(), failure.cause());
    } else if (output instanceof MemberOutput.Leave leave) {
      eventLogger.leaving(leave.clean(), leave.reason());
      worker.refuse("this node left the cluster");
      if (leave.clean()) {
        sbd.release();
      } else if (leave.fenced()) {
        watchdog.fenced();
      }
      // A fenced node uses a distinct exit code: a restart would unfence it while its resources are
      // still running.
      int failure = leave.fenced() ? ExitCodes.UNAVAILABLE : ExitCodes.PROBLEM_FOUND;
      end(leave.clean() ? ExitCodes.OK : failure);
    } else {
      throw new IllegalStateException("unhandled output " + output);
    }
  }

  /** Called when this member gains or loses leadership. */
  private void leads(boolean leads) {
    link.lead(leads);
  }

  /**
   * Shuts the service down after an internal error in the member, which must take no further
   * action.
   */
  private void handleFatalError(Throwable defect) {
    LOG.error("Internal error; shutting down the service", defect);
    worker.refuse("the node service failed");
    end(ExitCodes.INTERNAL);
  }

  private void end(int exitCode) {
    List<AutoCloseable> parts = new ArrayList<>(List.of(link, witness));
    if (https != null) {
      parts.add(https);
    }
    parts.addAll(
        List.of(
            server,
            tools,
            timelineRecorder,
            integrations,
            inputs,
            idle,
            loop,
            decisions,
            disk,
            timers,
            worker,
            sbd,
            storageProbe,
            alerts));
    if (exitCode == ExitCodes.OK) {
      parts.add(restartGuard);
    }
    end.begin(exitCode, parts);
  }
}
