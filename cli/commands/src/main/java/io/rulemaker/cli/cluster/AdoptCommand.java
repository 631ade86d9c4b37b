package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.Adoption;
import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cli.adopt.AdoptionPlan;
import io.rulemaker.cli.adopt.PreviousClusterSettings;
import io.rulemaker.cli.live.MutatingSession;
import io.rulemaker.cli.live.PacemakerCluster;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.scheduler.config.FailureTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Take over a running Pacemaker cluster, or hand it back. No resources are stopped.",
      "  on one host:    rulemaker cluster adopt --check, then without an option",
      "                  rulemaker cluster invite, for the others",
      "  on every host:  rulemaker cluster adopt --switch",
      "  on the first:   rulemaker cluster adopt --finish",
      "To hand the cluster back, run --back --switch on every host, then --back --finish."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:the step succeeded; with --check, the cluster can be adopted",
      "1:refused, because something would break or move; the reasons are printed",
      "65:a file is unreadable or invalid",
      "108:this host already belongs to a Rulemaker cluster"
    })
public final class AdoptCommand implements Callable<Integer> {
  private static final String MAINTENANCE = "maintenance-mode";

  /** The file next to node.yaml that stores Pacemaker's CIB from before the takeover. */
  private static final String PACEMAKER_CIB_FILE = "pacemaker.xml";

  /** The file next to node.yaml that stores this cluster's CIB from when it was handed back. */
  private static final String HANDBACK_CIB_FILE = "handed-back.xml";

  private static final List<Path> SBD_SETTINGS =
      List.of(Path.of("/etc/default/sbd"), Path.of("/etc/sysconfig/sbd"));

  /** The time in seconds allowed for the new cluster manager to probe the running resources. */
  private static final int TIMEOUT_SECONDS = 60;

  @ParentCommand private ClusterCommand cluster;
  @Mixin private MutatingSession session;

  @ArgGroup private Step step = new Step();

  /** The step to run; if none is given, this host is prepared. */
  private static final class Step {
    @Option(
        names = "--check",
        description = "Only report the differences and the issues that block adoption.")
    private boolean check;

    @Option(
        names = "--switch",
        description = "Switch this host: stop the old cluster service and start the new one.")
    private boolean change;

    @Option(
        names = "--finish",
        description =
            "After all hosts are switched, end maintenance mode if all resources can stay"
                + " in place.")
    private boolean finish;
  }

  @Option(
      names = "--back",
      description = "With --switch or --finish, hand the cluster back to Pacemaker.")
  private boolean back;

  @Option(
      names = "--force",
      description = "Proceed even if there are blockers or resources would move.")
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
      description =
          "Read the CIB from this file if Pacemaker is not running on this host (default:"
              + " query Pacemaker).")
  private Path file;

  @Option(
      names = "--sbd",
      paramLabel = "FILE",
      description = "Path to the sbd settings (default: /etc/default/sbd or /etc/sysconfig/sbd).")
  private Path sbd;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Name of this node (default: the host name).")
  private String node;

  @Option(
      names = "--port",
      defaultValue = "7800",
      description = "Port on which members listen (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "/var/lib/rulemaker",
      description = "Directory for persistent data (default: ${DEFAULT-VALUE}).")
  private Path data;

  @Option(
      names = "--pacemaker",
      paramLabel = "COMMAND",
      defaultValue = "systemctl %s corosync pacemaker",
      description =
          "Command that stops and starts Pacemaker; %%s is replaced by 'disable --now' or"
              + " 'enable --now' (default: systemctl).")
  private String pacemaker;

  @Option(
      names = "--rulemaker",
      paramLabel = "COMMAND",
      defaultValue = "systemctl %s rulemaker",
      description =
          "Command that stops and starts the Rulemaker service, in the same format as"
              + " --pacemaker.")
  private String rulemaker;

  @Override
  public Integer call() throws CommandFailure {
    session.output.requireText();
    if (session.options().dryRun()) {
      throw new CommandFailure(
          ExitCodes.USAGE, "--dry-run is not supported for adoption; use --check");
    }
    if (back && !step.change && !step.finish) {
      throw new CommandFailure(ExitCodes.USAGE, "--back requires --switch or --finish");
    }
    if (step.change) {
      return back ? switchBack() : switchOver();
    }
    if (step.finish) {
      return back ? finishSwitchBack() : finish();
    }
    Element cib = running();
    AdoptionPlan plan = plan(cib);
    boolean possible = check(cib, plan);
    if (step.check) {
      return possible ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
    }
    if (!possible && !force) {
      throw new CommandFailure(
          ExitCodes.PROBLEM_FOUND,
          "adoption would break this cluster (see above); fix the causes, or use --force");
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
      throw new AdminException(INVALID_INPUT, e.getMessage(), e);
    }
  }

  private AdoptionPlan plan(Element cib) throws CommandFailure {
    Path settings =
        sbd != null ? sbd : SBD_SETTINGS.stream().filter(Files::exists).findFirst().orElse(null);
    try (InstalledAgents agents = InstalledAgents.standard()) {
      return new AdoptionPlan(cib, membership, settings, agents::lacks);
    }
  }

  /** Prints what will differ after adoption, and returns whether the takeover can proceed. */
  private boolean check(Element cib, AdoptionPlan plan) throws CommandFailure {
    line("Members of " + plan.former().name() + ": " + plan.former().members());
    plan.adoptedSettings().forEach(setting -> line("carried over: " + setting));
    plan.findings().differences().forEach(difference -> line("difference: " + difference));
    List<String> blockers = plan.findings().blockers();
    blockers.forEach(blocker -> line("blocker: " + blocker));
    List<String> actions = Adoption.actions(cib);
    actions.forEach(action -> line("would run immediately: " + action.strip()));
    if (blockers.isEmpty() && actions.isEmpty()) {
      line("All resources can stay where they are.");
    }
    return blockers.isEmpty() && actions.isEmpty();
  }

  private void prepare(Element cib, AdoptionPlan plan) throws CommandFailure {
    PreviousClusterSettings former = plan.former();
    Map<String, String> members = new LinkedHashMap<>();
    former
        .members()
        .forEach(
            (name, addresses) ->
                members.put(
                    name,
                    String.join(",", addresses.stream().map(host -> host + ":" + port).toList())));
    String self = ClusterCommand.member(node, members.keySet());
    MemberDocument first = new MemberDocument(0, 0, document(cib, plan.failureTimeout()));
    String yaml =
        ClusterFiles.nodeYaml(
            self, former.name(), members, data.toAbsolutePath(), new Bus.JGroups());
    ClusterFiles.write(cluster.file(), withSettings(yaml, plan), false);
    cluster.begin(data, first);
    line("Prepared this host as " + self + "; Pacemaker is still in control. Next:");
    line("  rulemaker cluster invite           for the other hosts");
    line("  rulemaker cluster adopt --switch   on every host, this one first");
    line("  rulemaker cluster adopt --finish   here");
  }

  /** Replaces the default quorum options with the adopted ones, and adds the watchdog settings. */
  private static String withSettings(String yaml, AdoptionPlan plan) {
    StringBuilder text = new StringBuilder(yaml.replaceFirst("(?m)^quorum:\n(  .*\n)*", ""));
    plan.watchdog().forEach((name, value) -> text.append(name + ": " + value + "\n"));
    Map<String, String> quorum = plan.former().quorum();
    text.append(quorum.isEmpty() ? "" : "quorum:\n");
    quorum.forEach((name, value) -> text.append("  " + name + ": " + value + "\n"));
    return text.toString();
  }

  private static Element document(Element cib, FailureTimeout timeout) throws CommandFailure {
    Element document = cib.copy();
    document.removeChildren(child -> true);
    document.add(Adoption.frozen(cib).copy());
    Element configuration =
        new ConfigurationEdit(document)
            .property(FailureTimeout.PROPERTY, timeout.toString())
            .result();
    document.removeChildren(child -> true);
    document.add(configuration.copy());
    return document.set("validate-with", SchemaUpgrade.LATEST_SCHEMA);
  }

  private int switchOver() throws CommandFailure {
    cluster.config();
    maintenance("--update", "true");
    run("crm_resource", "--wait", "--timeout=60s");
    Path saved = cluster.beside(PACEMAKER_CIB_FILE);
    if (!Files.exists(saved)) {
      save(saved, running());
    }
    run("sh", "-c", pacemaker.formatted("disable --now"));
    run("sh", "-c", rulemaker.formatted("enable --now"));
    line(
        "Switched this host to Rulemaker; resources keep running. After all hosts:"
            + " cluster adopt --finish");
    return ExitCodes.OK;
  }

  private int finish() throws CommandFailure {
    Path saved = cluster.beside(PACEMAKER_CIB_FILE);
    session.apply(Adoption.finish(read(saved), force, TIMEOUT_SECONDS));
    line("Next, verify that fencing is enabled and works: rulemaker status; rulemaker fence check");
    return ExitCodes.OK;
  }

  private int switchBack() throws CommandFailure {
    Path saved = cluster.beside(HANDBACK_CIB_FILE);
    if (!Files.exists(saved)) {
      boolean dryRun = session.options().dryRun();
      session.apply(Adoption.freeze(), new ChangeOptions(dryRun, false, true, TIMEOUT_SECONDS, 0));
      save(saved, session.admin().state().cib());
    }
    run("sh", "-c", rulemaker.formatted("disable --now"));
    run("sh", "-c", pacemaker.formatted("enable --now"));
    line(
        "Switched this host to Pacemaker; resources keep running. After all hosts:"
            + " cluster adopt --back --finish");
    return ExitCodes.OK;
  }

  private int finishSwitchBack() throws CommandFailure {
    run("crm_resource", "--wait", "--timeout=60s");
    Element left = read(cluster.beside(HANDBACK_CIB_FILE));
    for (Map.Entry<String, Map<String, String>> nodeAttributes :
        Adoption.attributes(left).entrySet()) {
      for (Map.Entry<String, String> attribute : nodeAttributes.getValue().entrySet()) {
        run(
            "attrd_updater",
            "--node=" + nodeAttributes.getKey(),
            "--name=" + attribute.getKey(),
            "--update=" + attribute.getValue());
      }
    }
    List<String> moved = Adoption.moved(left, this::running, TIMEOUT_SECONDS);
    moved.forEach(this::line);
    if (!moved.isEmpty() && !force) {
      throw new CommandFailure(
          ExitCodes.PROBLEM_FOUND,
          "some resources are not where they were (see above), so Pacemaker stays in"
              + " maintenance mode");
    }
    String former = former();
    if (former.isEmpty()) {
      maintenance("--delete");
    } else {
      maintenance("--update", former);
    }
    try {
      Files.deleteIfExists(cluster.beside(HANDBACK_CIB_FILE));
      Files.deleteIfExists(cluster.beside(PACEMAKER_CIB_FILE));
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, e.toString(), e);
    }
    line("Pacemaker is in control again.");
    return ExitCodes.OK;
  }

  private void maintenance(String... change) throws CommandFailure {
    List<String> command =
        new ArrayList<>(List.of("crm_attribute", "--type", "crm_config", "--name", MAINTENANCE));
    command.addAll(List.of(change));
    run(command.toArray(new String[0]));
  }

  /** Returns Pacemaker's maintenance mode before the takeover; empty if it was not set. */
  private String former() throws CommandFailure {
    String name = "before-adoption-" + MAINTENANCE;
    Element options =
        read(cluster.beside(HANDBACK_CIB_FILE))
            .getOrCreateChild("configuration")
            .getOrCreateChild("crm_config");
    return NameValueBlocks.all(options, "cluster_property_set").getOrDefault(name, "");
  }

  private static void save(Path file, Element cib) throws CommandFailure {
    ClusterFiles.write(file, CibWriter.write(cib), true);
  }

  private static Element read(Path file) throws CommandFailure {
    try {
      return ClusterReader.read(file, ClusterReader.Status.NONE);
    } catch (CibException e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT,
          e.getMessage() + "; run this step on the first host that was switched",
          e);
    }
  }

  private void run(String... arguments) throws CommandFailure {
    HostProgram.run(session.output::progress, arguments);
  }

  private void line(String text) {
    session.output.progress(text);
  }
}
