package io.rulemaker.harness.soak;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.soak.UsageHistory.Gauge;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures the node service of a lab host, its worker for decisions, and its files. */
final class ServiceGauges {
  private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");

  /** Prints the PID of the service's oldest child JVM. The other workers exit when idle. */
  private static final String WORKER = "$(pgrep -o -P $(lab-service pid) java)";

  private static final String SERVICE = "$(lab-service pid)";

  private final Lab lab;
  private final String host;
  private final List<Probe> probes = new ArrayList<>();

  /** A gauge, and a shell script that prints its value on the host. */
  private record Probe(Gauge gauge, String script) {}

  ServiceGauges(Lab lab, String host) {
    this.lab = lab;
    this.host = host;
    // A histogram counts only live objects. A worker's sandbox does not allow jcmd to attach.
    add(
        new Gauge("service: live heap, KiB", 5, 0),
        JCMD + " " + SERVICE + " GC.class_histogram | awk '/^Total/ {print int($3 / 1024)}'");
    addProcess("service", SERVICE);
    addProcess("worker", WORKER);
    // Incident reports are limited to 100, which a test of a few hours does not reach.
    // Count bytes, because the number of blocks doubles when many files outgrow their first block.
    add(
        new Gauge("data without incidents, KiB", 10, 0),
        "du -sk --apparent-size --exclude=incidents /var/lib/rulemaker | cut -f1");
    add(
        new Gauge("KiB per incident file", 50, 16),
        "cd /var/lib/rulemaker/incidents; echo $(($(du -sk | cut -f1) / $(ls | wc -l)))");
  }

  private void addProcess(String name, String pid) {
    String directory = "/proc/" + pid;
    add(
        new Gauge(name + ": resident, MiB", 10, 0),
        "awk '/^VmRSS/ {print int($2 / 1024)}' " + directory + "/status");
    add(new Gauge(name + ": threads", 0, 3), "ls " + directory + "/task | wc -l");
    add(new Gauge(name + ": file descriptors", 0, 3), "ls " + directory + "/fd | wc -l");
  }

  private void add(Gauge gauge, String script) {
    probes.add(new Probe(gauge, script));
  }

  /** Returns the PIDs of the service and the worker, which change if either is restarted. */
  String processes() throws LabException {
    return lab.script(host, "echo " + SERVICE + " " + WORKER).strip();
  }

  /** Records the value of each gauge, and returns the values. */
  List<Long> sample(UsageHistory usage, long atMs) throws LabException {
    List<Long> values = new ArrayList<>();
    for (Probe probe : probes) {
      String text = lab.script(host, "set -o pipefail; " + probe.script()).strip();
      if (!text.matches("\\d{1,18}")) {
        throw new LabException("cannot measure '" + probe.gauge().name() + "': " + text);
      }
      values.add(Long.parseLong(text));
      usage.record(probe.gauge(), atMs, Long.parseLong(text));
    }
    return values;
  }
}
