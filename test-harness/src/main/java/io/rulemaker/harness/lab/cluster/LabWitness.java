package io.rulemaker.harness.lab.cluster;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import io.rulemaker.transport.witness.EnrolledClusters;
import io.rulemaker.transport.witness.WitnessAddress;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the quorum witness of a two-member cluster in the lab's client namespace. */
public final class LabWitness implements AutoCloseable {
  private static final String ENROLLED = "enrolled";

  private final Path directory;
  private final List<String> command;
  private final String address;
  private Process process;

  /** Creates and starts the witness. */
  public LabWitness(Lab lab) throws LabException {
    try {
      this.directory = Files.createTempDirectory("rulemaker-witness");
      NodeKey key = NodeKey.create(KeyFiles.newClusterId(), "witness", Certificates.newKeyPair());
      key.write(directory.resolve("witness.key"));
      String fingerprint = WitnessAddress.fingerprint(key.certificate());
      this.address = lab.plan().clientAddress() + ":" + WitnessAddress.PORT + "/" + fingerprint;
    } catch (IOException e) {
      throw new LabException("cannot prepare a witness: " + e.getMessage(), e);
    }
    List<String> program = new ArrayList<>(lab.plan().program());
    program.addAll(List.of("witness", "run", "--data", directory.toString()));
    program.addAll(List.of("--enrolled", directory.resolve(ENROLLED).toString()));
    this.command = lab.inside(Lab.CLIENT, program);
    start();
  }

  /** Allows the cluster of a member to use this witness. */
  public void enroll(PublicNodeKey member) throws IOException {
    EnrolledClusters.enroll(directory.resolve(ENROLLED), member);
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

  /** Enrolls the running cluster of a host, and configures this witness in it. */
  public void join(Lab lab, String host) throws LabException {
    String key = lab.run(host, "rulemaker", "cluster", "keys", "list", "--own").strip();
    LabIo.run("enroll the cluster", () -> enroll(PublicNodeKey.parse(key).orElseThrow()));
    lab.run(host, "rulemaker", "property", "set", PeerLink.WITNESS + "=" + address());
  }
}
