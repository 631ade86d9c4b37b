package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Commands that inject and clear faults on the hosts of a lab. */
abstract class LabFaultCommands extends HarnessCommand {

  @Option(
      names = "--lab",
      paramLabel = "NAME",
      defaultValue = LabPlan.DEFAULT_NAME,
      scope = ScopeType.INHERIT,
      description = "Name of the lab (default: ${DEFAULT-VALUE}).")
  String labName;

  LabFaultCommands(Console console) {
    super(console);
  }

  @Command(
      name = "power-off",
      description = "Power off a host: kill all its processes and take its link down.")
  public void powerOff(
      @Parameters(paramLabel = "HOST", description = "Name of the lab host, such as node1.")
          String host)
      throws CommandFailure {
    open(host).powerOff(host);
  }

  @Command(name = "power-on", description = "Boot a host from its existing disk.")
  public void powerOn(
      @Parameters(paramLabel = "HOST", description = "Name of the lab host, such as node1.")
          String host)
      throws CommandFailure {
    open(host).powerOn(host);
  }

  @Command(name = "unplug", description = "Disconnect all network links of a host, or one of them.")
  public void unplug(
      @Parameters(paramLabel = "HOST", description = "Name of the lab host, such as node1.")
          String host,
      @Option(
              names = "--link",
              paramLabel = "NUMBER",
              description =
                  "Disconnect only this link, numbered from 0, in a lab with several networks.")
          Integer link)
      throws CommandFailure {
    Lab lab = open(host);
    if (link == null) {
      lab.network().unplug(host);
    } else {
      lab.network().unplug(host, link);
    }
  }

  @Command(
      name = "cut",
      description = {
        "Drop all traffic between a host and other hosts. The client can still reach"
            + " all of them.",
        "If no other hosts are given, the host is isolated from all hosts."
      })
  public void cut(
      @Parameters(
              index = "0",
              paramLabel = "HOST",
              description = "Name of the lab host, such as node1.")
          String host,
      @Parameters(
              index = "1..*",
              arity = "0..*",
              paramLabel = "OTHER",
              description = "Hosts from which to isolate the first host.")
          List<String> others,
      @Option(names = "--one-way", description = "Drop only the traffic that the host sends.")
          boolean oneWay)
      throws CommandFailure {
    Lab lab = open(host);
    for (String other : others == null ? lab.plan().hostsExcept(host) : others) {
      if (oneWay) {
        lab.network().cutOneWay(host, other);
      } else {
        lab.network().cut(host, other);
      }
    }
  }

  @Command(
      name = "slow",
      description = "Delay a host's outgoing traffic (requires netem in the kernel).")
  public void slow(
      @Parameters(
              index = "0",
              paramLabel = "HOST",
              description = "Name of the lab host, such as node1.")
          String host,
      @Parameters(
              index = "1",
              paramLabel = "MS",
              description = "Delay to add to each packet, in milliseconds.")
          int delay)
      throws CommandFailure {
    open(host).network().slowDown(host, delay);
  }

  @Command(
      name = "heal",
      description = "Restore all links that were cut, unplugged or slowed down.")
  public void heal() throws CommandFailure {
    open().network().heal();
  }

  @Command(
      name = "kill",
      description = "Kill a host's cluster service (signal 9); its resources keep running.")
  public void kill(
      @Parameters(paramLabel = "HOST", description = "Name of the lab host, such as node1.")
          String host)
      throws CommandFailure {
    open(host).faults().killService(host);
  }

  @Command(
      name = "service",
      description = "Start or gracefully stop the cluster service of a host.")
  public void service(
      @Parameters(
              index = "0",
              paramLabel = "HOST",
              description = "Name of the lab host, such as node1.")
          String host,
      @Parameters(
              index = "1",
              paramLabel = "start|stop",
              description = "Whether to start or stop the service.")
          String action)
      throws CommandFailure {
    if (!action.matches("start|stop")) {
      throw new CommandFailure(
          ExitCodes.USAGE, "unknown action '" + action + "': expected start or stop");
    }
    open(host).run(host, "lab-service", action);
  }

  @Command(name = "freeze", description = "Suspend all processes of a host (SIGSTOP).")
  public void freeze(
      @Parameters(paramLabel = "HOST", description = "Name of the lab host, such as node1.")
          String host,
      @Option(names = "--service", description = "Suspend only the cluster service.")
          boolean service)
      throws CommandFailure {
    Lab lab = open(host);
    if (service) {
      lab.faults().freezeService(host);
    } else {
      lab.faults().freeze(host);
    }
  }

  @Command(name = "thaw", description = "Resume all processes of a frozen host.")
  public void thaw(
      @Parameters(paramLabel = "HOST", description = "Name of the lab host, such as node1.")
          String host)
      throws CommandFailure {
    open(host).faults().thaw(host);
  }

  @Command(name = "disk", description = "Fill the disk of a host, or free the space again.")
  public void disk(
      @Parameters(
              index = "0",
              paramLabel = "HOST",
              description = "Name of the lab host, such as node1.")
          String host,
      @Parameters(
              index = "1",
              paramLabel = "fill|empty",
              description = "Whether to fill the disk or free the space.")
          String action)
      throws CommandFailure {
    if (!action.matches("fill|empty")) {
      throw new CommandFailure(
          ExitCodes.USAGE, "unknown action '" + action + "': expected fill or empty");
    }
    Lab lab = open(host);
    if (action.equals("fill")) {
      lab.faults().fillDisk(host);
    } else {
      lab.faults().freeDiskSpace(host);
    }
  }

  @Command(
      name = "agent",
      description = {
        "Make an agent action fail or hang on a host, or restore its normal behavior.",
        "Example:",
        "  rulemaker lab agent node1 ocf:heartbeat:apache stop fail"
      })
  public void agent(
      @Parameters(
              index = "0",
              paramLabel = "HOST",
              description = "Name of the lab host, such as node1.")
          String host,
      @Parameters(
              index = "1",
              paramLabel = "AGENT",
              description = "Agent to affect: ocf:PROVIDER:TYPE, lsb:TYPE, or fence_lab.")
          String agent,
      @Parameters(
              index = "2",
              paramLabel = "ACTION",
              description = "Agent action, such as start, stop or off.")
          String action,
      @Parameters(
              index = "3",
              paramLabel = "fail|hang|RC|ok",
              description =
                  "Make the action fail, hang, exit with code RC, or work normally again (ok).")
          String behavior)
      throws CommandFailure {
    Lab lab = open(host);
    if (agent.equals("fence_lab")) {
      lab.faults().fenceAgent(host, action, behavior);
    } else {
      lab.faults().agent(host, agent, action, behavior);
    }
  }

  /** Opens the lab selected by the {@code --lab} option. */
  final Lab open() throws LabException {
    return Lab.open(labName);
  }

  /** Opens the lab and checks that it contains the given host. */
  final Lab open(String host) throws LabException {
    Lab lab = open();
    lab.plan().host(host);
    return lab;
  }
}
