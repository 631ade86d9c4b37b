package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.GuestImage;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Manages a test cluster on this machine whose hosts are Linux namespaces. */
@Command(
    name = "lab",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    subcommands = {
      LabApplicationsCommand.class,
      LabBenchCommand.class,
      LabCompareCommand.class,
      LabFailoverCommand.class,
      LabSoakCommand.class
    },
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Run a test cluster on this machine and inject faults into it. Each host has"
          + " its own processes, network and files. Requires root, Linux and iproute2.",
      "",
      "The host named 'client' is outside the cluster and is never powered off."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:the operation failed; 'exec' returns the exit code of the command",
      "64:invalid option or argument",
      "69:this machine cannot run a lab: not root, or programs are missing",
      "105:no such lab, host or package"
    })
final class LabCommand extends LabFaultCommands {
  @Spec private CommandSpec spec;

  LabCommand(Console console) {
    super(console);
  }

  @Command(
      name = "up",
      description = {
        "Create a lab and start a cluster in it. The cluster fences through the lab's"
            + " power switch and, if the IPaddr2 and apache agents are installed, serves a web"
            + " page at a virtual IP address."
      })
  public void up(
      @Parameters(
              arity = "1..*",
              paramLabel = "COUNT|NAME[=ADDRESS]",
              description =
                  "Number of hosts, or their names with optional addresses. By default, the hosts"
                      + " are node1 at 10.77.0.1, node2 at 10.77.0.2, and so on. All addresses"
                      + " must be in one /24 network.")
          List<String> hosts,
      @Option(
              names = "--disk",
              paramLabel = "MB",
              defaultValue = "256",
              description = "Writable disk space per host, in MB (default: ${DEFAULT-VALUE}).")
          int disk,
      @Option(
              names = "--links",
              paramLabel = "COUNT",
              defaultValue = "1",
              description =
                  "Number of networks that connect the hosts (default: ${DEFAULT-VALUE}). Members"
                      + " communicate over all of them.")
          int links,
      @Option(
              names = "--executors",
              paramLabel = "COUNT",
              defaultValue = "0",
              description =
                  "Number of additional non-voting executor hosts, named x1, x2 ... (default:"
                      + " ${DEFAULT-VALUE}).")
          int executors,
      @Option(
              names = "--bare",
              description = "Create only the hosts, without installing the cluster service.")
          boolean bare,
      @Option(
              names = "--kernel",
              paramLabel = "shared|uml",
              defaultValue = "shared",
              description =
                  "Use the kernel of this machine (default), or boot User-Mode Linux on each host,"
                      + " with Rulemaker installed from its Debian packages.")
          String kernel,
      @Option(
              names = "--packages",
              paramLabel = "DIR",
              description =
                  "With --kernel uml: install the .deb files in this directory (default: "
                      + GuestImage.DEFAULT_PACKAGES
                      + ").")
          Path packages,
      @Option(
              names = "--debian",
              paramLabel = "12|13",
              description =
                  "Run this Debian release on the hosts, with its Pacemaker, pcs, crmsh and agents."
                      + " By default, the hosts see the files of this machine.")
          Integer debian)
      throws CommandFailure {
    requireLab(false);
    LabPlan plan = plan(hosts, executors, disk, links);
    if (debian != null && kernel.equals("uml")) {
      throw new CommandFailure(ExitCodes.USAGE, "--debian requires --kernel shared.");
    }
    if (kernel.equals("uml")) {
      plan = plan.withGuests(guestImage(packages));
    } else if (!kernel.equals("shared")) {
      throw new CommandFailure(
          ExitCodes.USAGE, "Invalid kernel '" + kernel + "': expected shared or uml.");
    } else if (packages != null) {
      throw new CommandFailure(ExitCodes.USAGE, "--packages requires --kernel uml.");
    } else if (debian != null) {
      plan = plan.withRoot(debianRoot(debian));
    }
    Lab.removeAbandoned().forEach(name -> console.error("removed abandoned lab " + name));
    if (bare) {
      Lab.create(plan);
      console.line("The hosts are running; see 'rulemaker lab status --lab " + plan.name() + "'.");
    } else {
      new LabDemo(console::line).start(plan);
    }
  }

  @Command(
      name = "down",
      description = "Remove a lab and all its processes, files and network interfaces.")
  public void down() throws CommandFailure {
    requireLab(false);
    open().close();
  }

  @Command(
      name = "status",
      description =
          "Show the power state of the hosts in all labs on this machine, or only in the lab that"
              + " --lab specifies.")
  public void status() throws CommandFailure {
    requireLab(false);
    boolean named = namesLab(spec.subcommands().get("status"));
    for (String name : named ? List.of(labName) : Lab.names()) {
      Lab lab = Lab.open(name);
      console.line("lab " + name);
      for (LabHost host : lab.plan().hosts()) {
        String role = host.executor() ? " executor " : " ";
        console.line("  " + host.name() + " " + host.address() + role + state(lab, host));
      }
      console.line("  client " + lab.plan().clientAddress());
    }
  }

  /** Returns whether {@code --lab} was specified before or after a subcommand. */
  static boolean namesLab(CommandLine subcommand) {
    return subcommand.getParseResult().hasMatchedOption("--lab")
        || subcommand.getParent().getParseResult().hasMatchedOption("--lab");
  }

  private static String state(Lab lab, LabHost host) throws LabException {
    if (!lab.isOn(host.name())) {
      return "off";
    }
    boolean serves = lab.attempt(host.name(), "lab-service", "pid").succeeded();
    return serves ? "on, service running" : "on, service stopped";
  }

  @Command(
      name = "exec",
      description = {
        "Run a command on a host or on the client.",
        "Examples:",
        "  rulemaker lab exec node1 -- ip address",
        "  rulemaker lab exec client -- curl http://10.77.0.100/"
      })
  public int exec(
      @Parameters(index = "0", paramLabel = "HOST", description = "Name of a host, or 'client'.")
          String host,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "COMMAND",
              description = "Command to run, with its arguments.")
          List<String> command)
      throws CommandFailure {
    Lab lab = host.equals(Lab.CLIENT) ? open() : open(host);
    console.flush();
    ProcessBuilder process = new ProcessBuilder(lab.inside(host, command)).inheritIO();
    return LabIo.get("run '" + command.get(0) + "'", () -> process.start().waitFor());
  }

  private LabPlan plan(List<String> words, int executors, int disk, int links)
      throws CommandFailure {
    try {
      List<LabHost> hosts = new ArrayList<>();
      if (words.size() == 1 && words.get(0).matches("\\d{1,2}")) {
        hosts.addAll(LabPlan.numbered(Integer.parseInt(words.get(0))));
      } else {
        for (int i = 0; i < words.size(); i++) {
          String[] parts = words.get(i).split("=", 2);
          String address = parts.length == 2 ? parts[1] : LabPlan.numbered(i + 1).get(i).address();
          hosts.add(new LabHost(parts[0], address));
        }
      }
      if (executors < 0) {
        throw new IllegalArgumentException(
            "invalid number of executors '" + executors + "': expected 0 or more");
      }
      hosts.addAll(LabPlan.executors(executors, hosts));
      return new LabPlan(labName, hosts, disk, List.of(launcher()), 0, links, null, null);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCodes.USAGE, e.getMessage(), e);
    }
  }
}
