package io.rulemaker.harness.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.harness.lab.LocalCommandRunner.Outcome;
import io.rulemaker.node.channel.LiveClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * A set of simulated hosts on one machine. Each host has its own processes, network and files, and
 * all are connected to one switch together with a client. Requires root on Linux; see {@link
 * LabRequirements}.
 *
 * <p>A host sees the machine's files. The host's own file changes survive a power-off; its
 * processes, {@code /run}, {@code /tmp}, addresses and connections do not. If the plan has a guest
 * image, hosts run their own kernel and file system instead; see {@link Guests}.
 */
public final class Lab implements AutoCloseable {
  /** The name to pass as the host in order to run a command on the client. */
  public static final String CLIENT = "client";

  private static final Path LABS_DIRECTORY = Path.of("/run/rulemaker-lab");
  private static final Duration LIMIT = Duration.ofSeconds(120);

  private static volatile boolean exiting;

  private final LabPlan plan;
  private final Path dir;

  private Lab(LabPlan plan) {
    this.plan = plan;
    dir = LABS_DIRECTORY.resolve(plan.name());
  }

  /**
   * Creates a lab and powers on its hosts. The cluster services are not started, because node.yaml
   * does not exist yet.
   */
  public static Lab create(LabPlan plan) throws LabException {
    if (exiting) {
      throw new LabException("cannot create a lab, because this process is exiting");
    }
    if (Files.exists(LABS_DIRECTORY.resolve(plan.name()))) {
      throw new LabException(
          "lab '%s' is already running: remove it with 'rulemaker lab down', or choose another name"
              .formatted(plan.name()));
    }
    Lab lab = new Lab(plan);
    try {
      lab.build();
      for (LabHost host : plan.hosts()) {
        lab.power("on", host.name());
      }
      for (LabHost host : plan.hosts()) {
        lab.awaitBoot(host.name());
      }
    } catch (LabException e) {
      lab.close();
      throw e;
    }
    return lab;
  }

  public static Lab open(String name) throws LabException {
    Path file = LABS_DIRECTORY.resolve(name).resolve("lab.json");
    if (!Files.exists(file)) {
      throw LabException.objectNotFound(
          "lab '" + name + "' not found: create one with 'rulemaker lab up 3'");
    }
    return new Lab(
        LabIo.get(
            "read " + file, () -> new ObjectMapper().readValue(file.toFile(), LabPlan.class)));
  }

  /** Returns the names of all labs on this machine, including abandoned ones. */
  public static List<String> names() throws LabException {
    return LabFiles.list(LABS_DIRECTORY).stream()
        .map(path -> path.getFileName().toString())
        .toList();
  }

  /** Removes the labs whose owner process died without cleaning up, and returns their names. */
  public static List<String> removeAbandoned() throws LabException {
    return removeIfOwner(process -> ProcessHandle.of(process).isEmpty());
  }

  /** Removes the labs that this process owns, and prevents it from creating more. */
  public static void removeOwnOnExit() throws LabException {
    exiting = true;
    removeIfOwner(process -> process == ProcessHandle.current().pid());
  }

  private static List<String> removeIfOwner(LongPredicate matches) throws LabException {
    List<String> removed = new ArrayList<>();
    for (String name : names()) {
      Path owner = LABS_DIRECTORY.resolve(name).resolve("owner");
      try {
        long process = Files.exists(owner) ? Long.parseLong(Files.readString(owner).strip()) : 0;
        if (process != 0 && matches.test(process)) {
          LabTeardown.remove(LABS_DIRECTORY.resolve(name));
          removed.add(name);
        }
      } catch (IOException | NumberFormatException e) {
        throw new LabException("cannot read '" + owner + "': " + e.getMessage(), e);
      }
    }
    return removed;
  }

  private void build() throws LabException {
    LabIo.run("write " + dir, () -> LabFiles.write(dir, plan));
    for (LabHost host : plan.hosts()) {
      String disk = hostDirectory(host.name()).resolve("disk").toString();
      String size = "size=" + plan.diskMegabytes() + "m,mode=755";
      LocalCommandRunner.run("mount", "-t", "tmpfs", "-o", size, "rmlab-" + host.name(), disk);
    }
    network().build();
    if (plan.hasGuests()) {
      guests().build();
    }
    Path pipes = dir.resolve("power-switch");
    LocalCommandRunner.run("mkfifo", pipes.resolve("requests").toString());
    for (LabHost host : plan.hosts()) {
      LocalCommandRunner.run("mkfifo", pipes.resolve("watchdog." + host.name()).toString());
    }
    LabIo.run("start the power switch", this::startPowerSwitch);
  }

  private void startPowerSwitch() throws IOException {
    Path log = dir.resolve("power-switch.log");
    Process process =
        new ProcessBuilder("setsid", dir.resolve("power-switch.sh").toString(), dir.toString())
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(log.toFile())
            .redirectError(log.toFile())
            .start();
    Files.writeString(dir.resolve("power-switch.pid"), process.pid() + "\n");
  }

  public LabPlan plan() {
    return plan;
  }

  public LabNetwork network() {
    return new LabNetwork(this);
  }

  /** Returns the injector for host faults other than power and network failures. */
  public LabFaults faults() {
    return new LabFaults(this);
  }

  /** Boots a host; does nothing if the host is already on. */
  public void powerOn(String host) throws LabException {
    power("on", host);
    awaitBoot(host);
  }

  private void awaitBoot(String host) throws LabException {
    if (plan.hasGuests()) {
      guests().awaitBoot(host);
    }
  }

  Guests guests() {
    return new Guests(this);
  }

  /**
   * Reboots a host with systemd as its init process, and keeps systemd for later boots. Services
   * that are enabled on this machine are not started on the host.
   */
  public void useSystemd(String host) throws LabException {
    script(
        host,
        "rm -f /etc/systemd/system/*.{target.wants,service.requires}/*.service;"
            + " : > /var/lib/lab/systemd");
    powerOff(host);
    powerOn(host);
    script(
        host,
        "until systemctl is-system-running | grep -q 'running\\|degraded'; do sleep 0.1; done");
  }

  /** Kills all processes of a host at once, without closing their connections. */
  public void powerOff(String host) throws LabException {
    power("off", host);
  }

  /** Returns whether a host is powered on and has booted, so that commands can run on it. */
  public boolean isOn(String host) throws LabException {
    // Read the state files directly, because running the power script on every call is too slow.
    Path directory = hostDirectory(plan.host(host).name());
    return Files.exists(directory.resolve("booted"))
        && HostProcesses.runningInit(directory).isPresent();
  }

  /** Returns the power state of a host: {@code on}, {@code off} or {@code booting}. */
  String status(String host) throws LabException {
    return power("status", host);
  }

  /**
   * Returns the power events, one per line: milliseconds since the epoch, {@code on} or {@code
   * off}, and the host.
   */
  public List<String> powerLog() throws LabException {
    Path log = dir.resolve("power.log");
    return Files.exists(log) ? LabIo.get("read " + log, () -> Files.readAllLines(log)) : List.of();
  }

  /**
   * Plugs in or unplugs a network cable of a powered-on host. This goes through the power script to
   * avoid a race with a concurrent boot, which also reconfigures the cables.
   */
  void setCablePlugged(String host, int link, boolean plugged) throws LabException {
    power(plugged ? "plug" : "unplug", host, String.valueOf(link));
  }

  private String power(String action, String host, String... more) throws LabException {
    plan.host(host);
    List<String> command = List.of(dir.resolve("power").toString(), dir.toString(), action, host);
    return LocalCommandRunner.run(command, more).strip();
  }

  /** Runs a command on a host or on the client and returns its outcome, even if it fails. */
  public Outcome attempt(String host, String... command) throws LabException {
    return LocalCommandRunner.attempt(inside(host, List.of(command)), LIMIT);
  }

  /** Runs a command on a host or on the client and returns its output; throws if it fails. */
  public String run(String host, String... command) throws LabException {
    return attempt(host, command).outputOrThrow(host + ": '" + String.join(" ", command) + "'");
  }

  /** Like {@link #run}, for a command that needs more than the usual two minutes. */
  public String runWithin(Duration limit, String host, String... command) throws LabException {
    return LocalCommandRunner.attempt(inside(host, List.of(command)), limit)
        .outputOrThrow(host + ": '" + command[0] + " ...'");
  }

  /** Runs a bash script like {@link #run}. The script fails if any of its commands fails. */
  public String script(String host, String text) throws LabException {
    String firstLine = text.strip().lines().findFirst().orElse("");
    return attempt(host, "bash", "-ec", text)
        .outputOrThrow("%s: the script '%s ...'".formatted(host, firstLine));
  }

  /** Returns the command line that runs {@code command} on a host or on the client. */
  public List<String> inside(String host, List<String> command) throws LabException {
    List<String> words = new ArrayList<>();
    if (host.equals(CLIENT)) {
      words.addAll(List.of("ip", "netns", "exec", plan.namespace(CLIENT)));
    } else if (plan.hasGuests()) {
      requirePoweredOn(host);
      return guests().inside(host, command);
    } else {
      String init = String.valueOf(initPid(host));
      words.addAll(
          List.of("nsenter", "-t", init, "--mount", "--uts", "--ipc", "--net", "--pid", "--"));
      words.addAll(List.of("env", "-i", "HOME=/root", "LC_ALL=C.UTF-8"));
      words.add("TERM=" + System.getenv().getOrDefault("TERM", "dumb"));
      words.add("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    }
    words.addAll(command);
    return words;
  }

  /** Writes a text file on a host, creating its parent directories. */
  public void write(String host, String path, String mode, String text) throws LabException {
    write(host, path, mode, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a binary file on a host, creating its parent directories. */
  public void write(String host, String path, String mode, byte[] content) throws LabException {
    try {
      Path source = Files.createTempFile(dir, "file", "");
      Files.write(source, content);
      // The shell on this machine opens the source file before entering the host's namespaces.
      List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" < \"$0\""));
      command.add(source.toString());
      String script = "mkdir -p \"$(dirname \"$0\")\" && cat > \"$0\" && chmod \"$1\" \"$0\"";
      command.addAll(inside(host, List.of("sh", "-c", script, path, mode)));
      Outcome outcome = LocalCommandRunner.attempt(command, LIMIT);
      Files.delete(source);
      outcome.outputOrThrow(host + ": writing " + path);
    } catch (IOException e) {
      throw new LabException("cannot write in '" + dir + "': " + e.getMessage(), e);
    }
  }

  private void requirePoweredOn(String host) throws LabException {
    if (!isOn(host)) {
      throw new LabException(
          "host '" + host + "' is powered off or still booting; see 'rulemaker lab power-on'");
    }
  }

  /** Returns the PID of a host's init process, as seen from this machine. */
  long initPid(String host) throws LabException {
    requirePoweredOn(host);
    Path file = hostDirectory(host).resolve("init");
    try {
      return Long.parseLong(Files.readString(file).split(" ")[0]);
    } catch (IOException | NumberFormatException e) {
      throw new LabException("cannot read '" + file + "': " + e.getMessage(), e);
    }
  }

  /** Returns the processes of all powered-on hosts. */
  public List<ProcessHandle> processes() throws LabException {
    List<ProcessHandle> processes = new ArrayList<>();
    for (String host : plan.hostNames()) {
      if (isOn(host)) {
        ProcessHandle.of(initPid(host))
            .ifPresent(init -> init.descendants().forEach(processes::add));
      }
    }
    return processes;
  }

  /**
   * Returns the path through which this machine can access a file inside a host. The host must be
   * powered on and must not be a User-Mode Linux guest.
   */
  public Path file(String host, String path) throws LabException {
    return Path.of("/proc/" + initPid(host) + "/root" + path);
  }

  /** Returns the path through which this machine can reach a host's cluster service socket. */
  public Path serviceSocket(String host) throws LabException {
    return plan.hasGuests()
        ? guests().serviceSocket(host)
        : file(host, LiveClient.SOCKET.toString());
  }

  /** Returns the directory on this machine with the disk, state and console output of a host. */
  public Path hostDirectory(String host) {
    return dir.resolve("hosts").resolve(host);
  }

  /** Returns the path of a file in a host's writable layer, readable even if the host is off. */
  Path disk(String host, String path) {
    return hostDirectory(host).resolve("disk/upper" + path);
  }

  /** Returns the directory on this machine that all hosts have as {@code /shared}. */
  public Path sharedDirectory() {
    return dir.resolve("shared");
  }

  /**
   * Returns the target of each {@code off} or {@code reboot} request of a fence agent, in order.
   */
  public List<String> fencedHosts() throws LabException {
    Path log = dir.resolve("power-switch.log");
    return LabIo.get("read " + log, () -> Files.readAllLines(log)).stream()
        .filter(line -> line.matches(".* asks: (off|reboot) .*"))
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .toList();
  }

  Path directory() {
    return dir;
  }

  public static void pause(long milliseconds) throws LabException {
    LabIo.run("sleep", () -> Thread.sleep(milliseconds));
  }

  /** Tears down the lab, removing all its processes, namespaces, mounts and files. */
  @Override
  public void close() throws LabException {
    LabTeardown.remove(dir);
  }
}
