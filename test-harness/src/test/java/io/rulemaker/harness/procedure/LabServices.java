package io.rulemaker.harness.procedure;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabFiles;
import io.rulemaker.harness.lab.LabIo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** The services on the hosts of a lab, accessed through the files of {@code traced-agent}. */
record LabServices(Lab lab) {
  private static final String DIRECTORY = "/run/traced";

  void installAgents(String node) throws LabException {
    String agents = "/usr/lib/ocf/resource.d/lab/";
    lab.write(node, agents + "Traced", "755", LabIo.resource(LabServices.class, "traced-agent"));
    lab.run(node, "cp", agents + "Traced", agents + "Other");
  }

  /** Starts or stops a service without the cluster. */
  void setRunning(String service, String node, boolean running) throws LabException {
    change(
        node,
        "rm -f %1$s.broken; echo %2$s > .new; mv .new %1$s"
            .formatted(service, running ? "started" : "stopped"));
  }

  /** Makes the monitors of a running service fail until its role changes. */
  void breakService(String service, String node) throws LabException {
    change(node, ": > " + service + ".broken");
  }

  private void change(String node, String script) throws LabException {
    if (lab.isOn(node)) {
      lab.script(node, "mkdir -p %1$s; cd %1$s; %2$s".formatted(DIRECTORY, script));
    }
  }

  void fail(String service, String node, String action, String exitCode) throws LabException {
    LabIo.run(
        "inject a fault",
        () -> {
          Path draft =
              Files.writeString(Files.createDirectories(faults()).resolve(".new"), exitCode + "\n");
          Files.move(
              draft,
              faults().resolve(String.join(".", service, node, action)),
              StandardCopyOption.ATOMIC_MOVE);
        });
  }

  void repair() throws LabException {
    for (Path fault : LabFiles.list(faults())) {
      LabIo.run("delete " + fault, () -> Files.delete(fault));
    }
  }

  private Path faults() {
    return lab.sharedDirectory().resolve("faults");
  }

  List<String> running() throws LabException {
    List<String> instances = new ArrayList<>();
    for (String node : Procedure.NODES) {
      for (Path file :
          lab.isOn(node) ? LabFiles.list(lab.file(node, DIRECTORY)) : List.<Path>of()) {
        String role = LabIo.get("read " + file, () -> Files.readString(file)).strip();
        if (role.matches("started|promoted")) {
          instances.add(
              StepResult.instance(file.getFileName().toString(), node, role.equals("promoted")));
        }
      }
    }
    return instances;
  }
}
