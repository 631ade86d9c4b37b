package io.rulemaker.harness.lab;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Support for lab hosts that run their own kernel (User-Mode Linux). The kernel is a process in the
 * namespaces of an ordinary lab host, so power and network faults work as for any other host.
 */
public final class Guests {
  /** Two empty block devices that are attached to all guests. */
  public static final List<String> SHARED_DISKS = List.of("/dev/ubdc", "/dev/ubdd");

  /** The guest's IP address on the private link that connects it to its host's namespace. */
  public static final String MANAGEMENT_ADDRESS = "169.254.0.2";

  /**
   * The failure detection timeout for guests. A guest has a single slow CPU and, under load, can
   * miss heartbeats for longer than the default of one second.
   */
  public static final Duration FAILURE_DETECTION_TIMEOUT = Duration.ofSeconds(4);

  private static final long DISK_BYTES = 160L << 20;
  private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(3);

  private final Lab lab;

  Guests(Lab lab) {
    this.lab = lab;
  }

  /** Creates the disks and the SSH key used to run commands in guests. */
  void build() throws LabException {
    for (LabHost host : lab.plan().hosts()) {
      createDisk(lab.hostDirectory(host.name()).resolve("disk/local"));
    }
    for (int number = 1; number <= SHARED_DISKS.size(); number++) {
      createDisk(lab.directory().resolve("shared-disk-" + number));
    }
    String key = lab.directory().resolve("guest/key").toString();
    LocalCommandRunner.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key);
  }

  private static void createDisk(Path file) throws LabException {
    try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
      disk.setLength(DISK_BYTES);
    } catch (IOException e) {
      throw new LabException("cannot create '" + file + "': " + e.getMessage(), e);
    }
  }

  /** Waits until a powered-on guest accepts commands. */
  void awaitBoot(String host) throws LabException {
    long deadline = System.nanoTime() + BOOT_TIMEOUT.toNanos();
    for (String status = lab.status(host); !status.equals("on"); status = lab.status(host)) {
      if (status.equals("off") || System.nanoTime() - deadline > 0) {
        throw new LabException("guest '" + host + "' did not boot: " + consoleTail(host));
      }
      Lab.pause(200);
    }
  }

  private String consoleTail(String host) throws LabException {
    Path console = lab.hostDirectory(host).resolve("console");
    return String.join(
        " | ", LocalCommandRunner.run("tail", "-n", "5", console + "").lines().toList());
  }

  /** Returns the command line that runs {@code command} in a guest. */
  List<String> inside(String host, List<String> command) {
    String socket = lab.hostDirectory(host).resolve("ssh.sock").toString();
    String quoted = LabFiles.quote(command);
    // Without ProxyCommand, ssh would fall back to this machine's network when the guest is off.
    return List.of(
        "ssh",
        "-Fnone",
        "-oProxyCommand=false",
        "-S" + socket,
        host,
        "LC_ALL=C.UTF-8 exec " + quoted);
  }

  /** Returns the socket on this machine that is forwarded to a guest's cluster service. */
  Path serviceSocket(String host) {
    return lab.hostDirectory(host).resolve("node.sock");
  }

  /**
   * Sends a signal to a guest's kernel process only. The guest's own processes are traced by that
   * kernel, which would deliver the signal to them inside the guest.
   */
  void signalKernel(String host, String signal) throws LabException {
    String pidFile = lab.hostDirectory(host).resolve("uml/" + host + "/pid").toString();
    String init = String.valueOf(lab.initPid(host));
    LocalCommandRunner.run(
        "nsenter", "-t", init, "--pid", "sh", "-c", "kill -$0 $(cat $1)", signal, pidFile);
  }
}
