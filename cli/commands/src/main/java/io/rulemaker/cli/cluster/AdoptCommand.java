package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.AdoptedTickets;
import io.rulemaker.admin.Adoption;
import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cli.adopt.AdoptionPlan;
import io.rulemaker.cli.adopt.AdoptionReport;
import io.rulemaker.cli.adopt.BoothRelay;
import io.rulemaker.cli.adopt.BoothTickets;
import io.rulemaker.cli.adopt.HostSettings;
import io.rulemaker.cli.adopt.PreviousClusterSettings;
import io.rulemaker.cli.live.ClusterWitnessCommand;
import io.rulemaker.cli.live.MutatingSession;
import io.rulemaker.cli.live.PacemakerCluster;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlEditor;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.safety.WatchdogRisks;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Takes over a running cluster from Pacemaker, and hands it back, without stopping resources. */
@Command(
    name = "adopt",
    description = {
      "Migrate a running Pacemaker cluster to Rulemaker, or back, without stopping resources.",
      "  on the first host:  rulemaker cluster adopt --check",
      "                      rulemaker cluster adopt",
      "                      rulemaker cluster invite",
      "  on every host:      rulemaker cluster adopt --switch",
      "  on the first host:  rulemaker cluster adopt --finish",
      "To return to Pacemaker, run 'adopt --back --switch' on every host, then 'adopt --back"
          + " --finish' on the first host."
    },
    exitCodeList = {
      "0:the step succeeded; with --check, the cluster can be adopted",
      "1:the cluster uses an unsupported feature, or resources would move",
      "65:a file is unreadable or invalid",
      "108:this host already belongs to a Rulemaker cluster"
    })
public final class AdoptCommand implements Callable<Integer> {
  private static final String MAINTENANCE = "maintenance-mode";

  /** The file next to node.yaml that stores Pacemaker's CIB from before the takeover. */
  private static final String PACEMAKER_CIB_FILE = "pacemaker.xml";

  /**
   * The file next to node.yaml that stores Rulemaker's CIB at the time the cluster is handed back
   * to Pacemaker. While it exists, a retried switch skips the freeze, because Rulemaker may already
   * be stopped. Every step that returns control to Rulemaker must therefore delete it.
   */
  private static final String HANDBACK_CIB_FILE = "handed-back.xml";

  private static final List<Path> SBD_SETTINGS =
      List.of(Path.of("/etc/default/sbd"), Path.of("/etc/sysconfig/sbd"));

  /** The time in seconds allowed for the new cluster manager to probe the running resources. */
  private static final int TIMEOUT_SECONDS = 60;

  @ParentCommand private ClusterCommand cluster;
  @Mixin private MutatingSession session;

  @ArgGroup private Step step = new Step();

  /** The adoption step to run. If no step is given, the command prepares this host for adoption. */
  private static final class Step {
    @Option(
        names = "--check",
        description =
            "Report the settings that prevent the migration or would behave differently"
                + " under Rulemaker. Changes nothing.")
    private boolean check;

    @Option(
        names = "--switch",
        description =
            "Stop Pacemaker and start Rulemaker on this host, or the reverse with --back."
                + " Resources keep running.")
    private boolean switchHost;

    @Option(
        names = "--finish",
        description =
            "End maintenance mode after --switch has run on all hosts. Fails if a resource would"
                + " move.")
    private boolean finish;
  }

  @Option(
      names = "--back",
      description = "With --switch or --finish, hand the cluster back to Pacemaker.")
  private boolean back;

  @Option(
      names = "--force",
      description =
          "Proceed even if the cluster uses unsupported features, holds a ticket of booth, or"
              + " resources would move.")
  private boolean force;

  @Option(
      names = "--membership",
      paramLabel = "FILE",
      defaultValue = "/etc/corosync/corosync.conf",
      description = "Path to corosync.conf or Heartbeat's ha.cf (default: ${DEFAULT-VALUE}).")
  private Path membership;

  @Option(
      names = "--cib",
      paramLabel = "FILE",
      description = "Read the CIB from this file (default: query Pacemaker on this host).")
  private Path file;

  @Option(
      names = "--sbd",
      paramLabel = "FILE",
      description = "Path to the sbd settings (default: /etc/default/sbd or /etc/sysconfig/sbd).")
  private Path sbd;

  @Option(
      names = "--witness",
      paramLabel = "HOST[:PORT]",
      description = "Address of the witness that replaces the quorum device.")
  private String witness;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Name of this node (default: the host name).")
  private String node;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "7800",
      description = "Port on which members listen (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "/var/lib/rulemaker",
      description = "Directory for persistent state (default: ${DEFAULT-VALUE}).")
  private Path data;

  @Option(
      names = "--pacemaker",
      paramLabel = "COMMAND",
      description =
          "Command that stops and starts Pacemaker; %%s is replaced by 'disable --now' or 'enable"
              + " --now' (default: 'systemctl %%s corosync pacemaker', and corosync-qdevice if it is configured).")
  private String pacemaker;

  @Option(
      names = "--rulemaker",
      paramLabel = "COMMAND",
      defaultValue = "systemctl %s rulemaker",
      description =
          "Command that stops and starts Rulemaker, in the same format as --pacemaker"
              + " (default: 'systemctl %%s rulemaker').")
  private String rulemaker;

  @Override
  public Integer call() throws CommandFailure, IOException {
    session.output.rejectXml();
    if (session.options().dryRun()) {
      throw INVALID_ARGUMENT.exception("Adoption does not support --dry-run. Use --check.");
    }
    if (back && !step.switchHost && !step.finish) {
      throw INVALID_ARGUMENT.exception("--back requires --switch or --finish");
    }
    if (witness != null && (step.switchHost || step.finish)) {
      throw INVALID_ARGUMENT.exception("--witness cannot be combined with --switch or --finish");
    }
    if (!step.switchHost && !step.finish) {
      return checkAndPrepare();
    }
    if (step.switchHost && back) {
      switchBack();
    } else if (step.switchHost) {
      switchOver();
    } else if (back) {
      finishSwitchBack();
    } else {
      finish();
    }
    return ExitCodes.OK;
  }

  private int checkAndPrepare() throws CommandFailure {
    Element cib = running();
    AdoptionPlan plan = plan(cib);
    AdoptionReport report = plan.report(Adoption.actions(cib));
    session.output.show(report, report.lines());
    if (step.check) {
      return report.adoptable() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
    }
    if (!report.adoptable() && !force) {
      throw CONDITION_NOT_MET.exception(
          "Adoption would break this cluster. Fix the reported causes, or use --force.");
    }
    prepare(cib, plan);
    return ExitCodes.OK;
  }

  private Element running() {
    try {
      return file == null
          ? PacemakerCluster.read().document()
          : ClusterReader.read(file, ClusterReader.Status.NONE);
    } catch (CibException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  private AdoptionPlan plan(Element cib) {
    Path settings =
        sbd != null ? sbd : SBD_SETTINGS.stream().filter(Files::exists).findFirst().orElse(null);
    try (InstalledAgents agents = InstalledAgents.standard()) {
      return new AdoptionPlan(
          cib, membership, settings, witness != null, agents::lacks, WatchdogRisks::virtualMachine);
    }
  }

  private void prepare(Element cib, AdoptionPlan plan) throws CommandFailure {
    PreviousClusterSettings former = plan.former();
    Map<String, String> members = new LinkedHashMap<>();
    for (Map.Entry<String, List<String>> member : former.members().entrySet()) {
      List<String> addresses =
          AddressArgumentParser.read(member.getKey(), String.join(",", member.getValue()), port);
      members.put(member.getKey(), String.join(",", addresses));
    }
    String self = ClusterCommand.member(node, members.keySet());
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put(LossDetection.PROPERTY, plan.lossDetection().toString());
    if (witness != null) {
      properties.put(
          WitnessVote.OPTION, ClusterWitnessCommand.lookUp(witness, members.size()).toString());
    }
    MemberDocument first = new MemberDocument(0, 0, document(cib, properties));
    // The nodes keep the SCSI reservation keys that they have registered under Corosync.
    NodeIndexes.first(former.name(), members.keySet()).writeTo(first.requireCib());
    String yaml =
        ClusterFiles.nodeYaml(
            self, former.name(), members, data.toAbsolutePath(), new Bus.JGroups());
    ClusterFiles.write(cluster.file(), withSettings(yaml, plan), false);
    cluster.begin(data, first);
    line("Prepared this host as " + self + "; Pacemaker is still in control. Next:");
    if (witness != null) {
      line(
          "  rulemaker witness enroll "
              + new HostKeys(cluster.config()).own()
              + "   on the witness");
    }
    line("  rulemaker cluster invite           for the other hosts");
    line("  rulemaker cluster adopt --switch   on every host, this one first");
    line("  rulemaker cluster adopt --finish   here");
  }

  /** Replaces the default quorum options with the adopted ones, and adds the other settings. */
  private static String withSettings(String yaml, AdoptionPlan plan) {
    StringBuilder text = new StringBuilder(new YamlEditor(yaml).remove("quorum").text());
    plan.nodeOptions().forEach((name, value) -> text.append(name + ": " + value + "\n"));
    Map<String, String> quorum = plan.former().quorum();
    text.append(quorum.isEmpty() ? "" : "quorum:\n");
    quorum.forEach((name, value) -> text.append("  " + name + ": " + value + "\n"));
    return text.toString();
  }

  private static Element document(Element cib, Map<String, String> properties) {
    Element frozen = Cibs.with(cib.copyWithoutChildren(), Adoption.frozen(cib));
    ConfigurationEdit edit = new ConfigurationEdit(frozen);
    properties.forEach(edit::property);
    String schema = cib.get("validate-with", "");
    edit.result().set(CibSchema.ADOPTED, CibSchema.isOlder(schema) ? schema : null);
    return Cibs.with(frozen, edit.result()).set("validate-with", SchemaUpgrade.LATEST_SCHEMA);
  }

  private void switchOver() throws CommandFailure, IOException {
    cluster.config();
    requireNoTicketAtRisk(running());
    HostProgram.setPacemakerProperty(session.output, MAINTENANCE, "true");
    SbdHandover handover = new SbdHandover(session.output);
    boolean runsSbd = Booleans.isTrue(Cibs.properties(running()).get("have-watchdog"));
    if (runsSbd) {
      handover.prepareToLeave();
    }
    run("crm_resource", "--wait", "--timeout=60s");
    Path saved = cluster.beside(PACEMAKER_CIB_FILE);
    if (!Files.exists(saved)) {
      save(saved, running());
    }
    Files.deleteIfExists(cluster.beside(HANDBACK_CIB_FILE));
    HostSettings.LOCAL.differences().forEach(difference -> line("difference: " + difference));
    HostSettings.LOCAL.carryOver();
    BoothRelay.install(read(saved));
    run("sh", "-c", pacemakerCommand().formatted("disable --now"));
    if (runsSbd) {
      handover.awaitExit(rulemaker.formatted("enable --now"));
    }
    run("sh", "-c", rulemaker.formatted("enable --now"));
    completed(
        "Switched this host to Rulemaker; resources keep running. After all hosts: cluster adopt"
            + " --finish");
  }

  /** Only the step that enables maintenance mode adds the risk, so later hosts are not refused. */
  private void requireNoTicketAtRisk(Element cib) {
    List<String> risks = BoothTickets.risks(cib);
    if (!risks.isEmpty() && !force && !Booleans.isTrue(Cibs.properties(cib).get(MAINTENANCE))) {
      throw CONDITION_NOT_MET.exception("%s, or use --force.", String.join("; ", risks));
    }
  }

  /** An enabled corosync-qdevice would start Corosync again at the next boot. */
  private String pacemakerCommand() {
    if (pacemaker != null) {
      return pacemaker;
    }
    return "systemctl %s corosync pacemaker"
        + (PreviousClusterSettings.listsQuorumDevice(membership) ? " corosync-qdevice" : "");
  }

  private void finish() throws IOException {
    Path saved = cluster.beside(PACEMAKER_CIB_FILE);
    new BoothTickets(() -> session.admin().state().cib(), this::run, this::line)
        .copyFrom(read(saved), TIMEOUT_SECONDS);
    session.apply(
        Adoption.finish(read(saved), force, TIMEOUT_SECONDS), session.options().withForce(force));
    Files.deleteIfExists(cluster.beside(HANDBACK_CIB_FILE));
    line("Next, verify that fencing is enabled and works: rulemaker status; rulemaker fence check");
  }

  private void switchBack() throws CommandFailure, IOException {
    Path saved = cluster.beside(HANDBACK_CIB_FILE);
    if (!Files.exists(saved)) {
      requireNoTicketAtRisk(session.admin().state().cib());
      session.execute(Adoption.freeze(), ChangeOptions.DEFAULT.awaiting(TIMEOUT_SECONDS));
      save(saved, session.admin().state().cib());
    }
    run("sh", "-c", rulemaker.formatted("disable --now"));
    BoothRelay.remove();
    new SbdHandover(session.output).stopOwnDaemon(cluster.config());
    run("sh", "-c", pacemakerCommand().formatted("enable --now"));
    Files.deleteIfExists(cluster.beside(PACEMAKER_CIB_FILE));
    completed(
        "Switched this host to Pacemaker; resources keep running. After all hosts: cluster adopt"
            + " --back --finish");
  }

  private void finishSwitchBack() throws IOException {
    run("crm_resource", "--wait", "--timeout=60s");
    Element left = read(cluster.beside(HANDBACK_CIB_FILE));
    Adoption.attributes(left).forEach(this::restoreAttributes);
    AdoptedTickets.missing(left, running()).forEach(this::restoreTicket);
    new BoothTickets(this::running, this::run, this::line).copyFrom(left, TIMEOUT_SECONDS);
    List<String> moved = Adoption.moved(left, this::running, TIMEOUT_SECONDS);
    if (!moved.isEmpty() && !force) {
      throw CONDITION_NOT_MET.exception(
          "Resources have moved, so Pacemaker stays in maintenance mode: %s",
          String.join("; ", moved));
    }
    moved.forEach(this::line);
    String former = Cibs.properties(left).getOrDefault("before-adoption-" + MAINTENANCE, "");
    new SbdHandover(session.output).revert(Cibs.properties(running()));
    if (former.isEmpty()) {
      HostProgram.deletePacemakerProperty(session.output, MAINTENANCE);
    } else {
      HostProgram.setPacemakerProperty(session.output, MAINTENANCE, former);
    }
    Files.deleteIfExists(cluster.beside(HANDBACK_CIB_FILE));
    completed("Pacemaker is in control again.");
  }

  private void restoreAttributes(String node, Map<String, String> values) {
    values.forEach(
        (name, value) ->
            run("attrd_updater", "--node=" + node, "--name=" + name, "--update=" + value));
  }

  private void restoreTicket(Element state) {
    String ticket = "--ticket=" + state.id();
    if (Booleans.isTrue(state.get("standby"))) {
      run("crm_ticket", ticket, "--standby");
    }
    if (Booleans.isTrue(state.get("granted"))) {
      run("crm_ticket", ticket, "--grant", "--force");
    }
  }

  private static void save(Path file, Element cib) throws CommandFailure {
    ClusterFiles.write(file, CibWriter.write(cib), true);
  }

  private static Element read(Path file) {
    try {
      return ClusterReader.read(file, ClusterReader.Status.NONE);
    } catch (CibException e) {
      throw INVALID_INPUT.exception(
          e, "%s; run this step on the first host that was switched", e.getMessage());
    }
  }

  private void run(String... arguments) {
    HostProgram.run(session.output, arguments);
  }

  private void line(String text) {
    session.output.progress(text);
  }

  private void completed(String message) {
    session.output.show(Map.of("messages", List.of(message)), message);
  }
}
