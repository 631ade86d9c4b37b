package io.rulemaker.harness.lab.cluster;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the distribution's Corosync and Pacemaker, for comparison. */
public final class PacemakerStack implements ClusterStack {
  private static final String FILE = "/tmp/configuration.xml";

  private static final String SERVICE =
      """
      #!/bin/bash
      mkdir -p /var/lib/corosync /var/log/corosync /var/log/pacemaker /run/pacemaker
      chown hacluster:haclient /run/pacemaker /var/log/pacemaker
      corosync -f > /dev/null 2>&1 &
      until corosync-cfgtool -s > /dev/null 2>&1; do sleep 0.05; done
      exec pacemakerd
      """;

  /**
   * A wrapper that works around a bug in {@code crm_attribute} 2.1.5, which parses "-v" as the
   * value of "-p" when agents pass {@code -p -v -INFINITY}. Without the wrapper, the PostgreSQL
   * agent never starts.
   */
  private static final String PROMOTION_WRAPPER =
      """
      #!/bin/sh
      case "$1 $2" in
        "-p -"*) shift; exec crm_attribute.packaged -p "$OCF_RESOURCE_INSTANCE" "$@" ;;
      esac
      exec crm_attribute.packaged "$@"
      """;

  /** Corosync's token timeout, or null for its default. */
  private Duration token;

  /** The size of Pacemaker's IPC buffers in bytes, or 0 for its default. */
  private int ipcBufferBytes;

  /** Returns the reason why this machine cannot run Corosync and Pacemaker; empty if it can. */
  public static Optional<String> unmetRequirement() {
    return Stream.of("corosync", "pacemakerd", "crm_resource", "cibadmin")
        .filter(program -> !LabRequirements.has(program))
        .findFirst()
        .map(program -> "'" + program + "' is not installed (packages corosync and pacemaker)");
  }

  @Override
  public String name() {
    return "Corosync + Pacemaker";
  }

  @Override
  public PacemakerStack lossDetection(Duration timeout) {
    token = timeout;
    return this;
  }

  /** Sets {@code PCMK_ipc_buffer}, whose default is too small for a large CIB. */
  public PacemakerStack ipcBuffer(int bytes) {
    ipcBufferBytes = bytes;
    return this;
  }

  @Override
  public void install(Lab lab) throws LabException {
    String text = corosyncConfiguration(lab.plan());
    if (token != null) {
      // Without a coefficient of 0, the timeout grows with each node after the second.
      String settings = " token: %d\n token_coefficient: 0\n".formatted(token.toMillis());
      text = text.replace("totem {\n", "totem {\n" + settings);
    }
    for (LabHost host : lab.plan().hosts()) {
      lab.write(host.name(), "/etc/corosync/corosync.conf", "644", text);
      lab.write(host.name(), "/var/lib/lab/service", "755", service());
      lab.run(host.name(), "mv", "/usr/sbin/crm_attribute", "/usr/sbin/crm_attribute.packaged");
      lab.write(host.name(), "/usr/sbin/crm_attribute", "755", PROMOTION_WRAPPER);
    }
  }

  private String service() {
    return ipcBufferBytes == 0
        ? SERVICE
        : SERVICE.replace("exec ", "PCMK_ipc_buffer=" + ipcBufferBytes + " exec ");
  }

  /** Starts Corosync and Pacemaker on a host without making them its cluster service. */
  void startUnsupervised(Lab lab, String host) throws LabException {
    lab.write(host, "/etc/corosync/corosync.conf", "644", corosyncConfiguration(lab.plan()));
    lab.write(host, "/tmp/pacemaker", "755", service());
    lab.run(host, "mkdir", "-p", "/etc/corosync/uidgid.d"); // required by pcs
    lab.script(host, "setsid /tmp/pacemaker > /dev/null 2>&1 &");
  }

  /** Returns the text of {@code corosync.conf}. */
  static String corosyncConfiguration(LabPlan plan) {
    StringBuilder text = new StringBuilder();
    text.append("totem {\n version: 2\n cluster_name: lab\n transport: knet\n}\nnodelist {\n");
    int id = 1;
    for (LabHost host : plan.hosts()) {
      text.append(" node {\n  ring0_addr: ").append(host.address());
      text.append("\n  name: ").append(host.name());
      text.append("\n  nodeid: ").append(id++).append("\n }\n");
    }
    text.append("}\nquorum {\n provider: corosync_votequorum\n");
    if (plan.hosts().size() == 2) {
      text.append(" two_node: 1\n");
    }
    text.append("}\nlogging {\n to_logfile: yes\n logfile: /var/log/corosync.log\n");
    text.append(" to_syslog: no\n timestamp: hires\n}\n");
    return text.toString();
  }

  @Override
  public void configure(Lab lab, String host, String configuration) throws LabException {
    lab.write(host, FILE, "644", configuration);
    lab.run(host, "cibadmin", "--replace", "--scope", "configuration", "--xml-file", FILE);
  }

  @Override
  public boolean isSettled(Lab lab, String host, List<LabHost> on) throws LabException {
    String status = lab.attempt(host, "crm_mon", "-1", "--output-as", "xml").output();
    long online =
        status.lines().filter(line -> line.matches(".*<node .*online=\"true\".*")).count();
    String leader = leader(status);
    if (online != on.size() || leader.equals("none")) {
      return false;
    }
    String state = lab.attempt(host, "crmadmin", "-q", "-S", leader).output();
    return state.contains("S_IDLE");
  }

  @Override
  public String leader(Lab lab, String host) throws LabException {
    return leader(lab.attempt(host, "crm_mon", "-1", "--output-as", "xml").output());
  }

  private static String leader(String status) {
    return status
        .lines()
        .filter(line -> line.matches(".*<current_dc present=\"true\".*"))
        .map(line -> line.replaceAll(".* name=\"([^\"]*)\".*", "$1"))
        .findFirst()
        .orElse("none");
  }

  @Override
  public Map<String, String> diagnosticScripts() {
    return Map.of("status", "crm_mon -1 -A -f", "cib", "cibadmin --query");
  }

  @Override
  public List<String> logs() {
    return List.of("/var/log/corosync.log", "/var/log/pacemaker/pacemaker.log");
  }

  @Override
  public void move(Lab lab, String host, String resource, String node) throws LabException {
    lab.run(host, "crm_resource", "--move", "-r", resource, "-N", node);
  }

  @Override
  public void clearMove(Lab lab, String host, String resource) throws LabException {
    lab.run(host, "crm_resource", "--clear", "-r", resource);
  }

  @Override
  public String status(Lab lab, String host) throws LabException {
    return lab.run(host, "crm_mon", "-1", "--output-as", "xml");
  }

  @Override
  public void load(Lab lab, String host, String text) throws LabException {
    Element cib =
        LabIo.get("parse the configuration", () -> ClusterReader.parse(text, "lab", Status.NONE));
    for (Element section : cib.child("configuration").children()) {
      if (!section.children().isEmpty()) {
        lab.write(host, FILE, "644", CibWriter.write(section));
        lab.run(host, "cibadmin", "-M", "-c", "-o", section.name(), "-x", FILE);
      }
    }
  }

  @Override
  public void setParameter(Lab lab, String host, String resource, String name, String value)
      throws LabException {
    lab.run(host, "crm_resource", "-r", resource, "--set-parameter", name, "-v", value);
  }

  @Override
  public void standby(Lab lab, String host, String node, boolean standby) throws LabException {
    lab.run(host, "crm_standby", "-N", node, "-v", standby ? "on" : "off");
  }

  @Override
  public void cleanUp(Lab lab, String host) throws LabException {
    lab.run(host, "crm_resource", "--cleanup");
  }

  @Override
  public void delete(Lab lab, String host, List<String> resources) throws LabException {
    lab.run(host, "cibadmin", "--replace", "--scope", "constraints", "-X", "<constraints/>");
    for (String resource : resources) {
      // Deleting a group or clone also deletes its members.
      String path = "//resources//*[@id='" + resource + "']";
      lab.run(host, "cibadmin", "--delete-all", "--force", "--xpath", path);
    }
  }

  @Override
  public boolean writeMarker(Lab lab, String host, String value) throws LabException {
    return lab.attempt(host, "crm_attribute", "-t", "crm_config", "-n", "lab-mark", "-v", value)
        .succeeded();
  }

  @Override
  public Optional<String> readMarker(Lab lab, String host) throws LabException {
    String value =
        lab.attempt(host, "crm_attribute", "-t", "crm_config", "-n", "lab-mark", "-G", "-q")
            .output()
            .strip();
    return value.isEmpty() ? Optional.empty() : Optional.of(value);
  }
}
