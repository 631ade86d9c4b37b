package io.rulemaker.harness.lab.cluster;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.transport.ClusterKey;
import io.rulemaker.transport.witness.WitnessAddress;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the quorum witness of a two-member cluster in the lab's client namespace. */
public final class LabWitness implements AutoCloseable {
  private final Path directory;
  private final List<String> command;
  private final String address;
  private Process process;

  /** Creates and starts the witness. */
  public LabWitness(Lab lab) throws LabException {
    try {
      this.directory = Files.createTempDirectory("rulemaker-witness");
      Path keyFile = directory.resolve("witness.key");
      ClusterKey.generate(keyFile);
      String fingerprint = WitnessAddress.fingerprint(ClusterKey.read(keyFile).certificate());
      this.address = lab.plan().clientAddress() + ":" + WitnessAddress.PORT + "/" + fingerprint;
    } catch (IOException | LinkException e) {
      throw new LabException("cannot prepare a witness: " + e.getMessage(), e);
    }
    List<String> program = new ArrayList<>(lab.plan().program());
    program.addAll(List.of("witness", "run", "--data", directory.toString()));
    this.command = lab.inside(Lab.CLIENT, program);
    start();
  }

  /** Returns the witness address in the format of the {@code witness} cluster property. */
  public String address() {
    return address;
  }

  /** Starts or restarts the witness process. */
  void start() throws LabException {
    Redirect log = Redirect.appendTo(directory.resolve("log").toFile());
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log);
    process = LabIo.get("start a witness", builder::start);
  }

  ProcessHandle process() {
    return process.toHandle();
  }

  @Override
  public void close() throws LabException {
    process.destroyForcibly().onExit().join();
    LabIo.run("remove " + directory, () -> PrivateFiles.delete(directory));
  }
}
