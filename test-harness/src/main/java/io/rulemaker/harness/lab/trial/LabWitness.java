package io.rulemaker.harness.lab.trial;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.transport.ClusterKey;
import io.rulemaker.transport.witness.WitnessAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the witness for a two-member lab on the client. */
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
      this.address =
          lab.plan().clientAddress()
              + ":"
              + WitnessAddress.PORT
              + "/"
              + WitnessAddress.fingerprint(ClusterKey.read(keyFile).certificate());
    } catch (IOException | LinkException e) {
      throw new LabException("cannot prepare a witness: " + e.getMessage(), e);
    }
    List<String> program = Stream.of("witness", "run", "--data", directory.toString()).toList();
    this.command =
        lab.inside(
            Lab.CLIENT, Stream.concat(lab.plan().program().stream(), program.stream()).toList());
    start();
  }

  /** Returns the witness address, as set in the cluster property. */
  public String address() {
    return address;
  }

  /** Starts or restarts the witness process. */
  void start() throws LabException {
    try {
      Path log = directory.resolve("log");
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
    } catch (IOException e) {
      throw new LabException("cannot start a witness: " + e.getMessage(), e);
    }
  }

  ProcessHandle process() {
    return process.toHandle();
  }

  @Override
  public void close() throws LabException {
    process.destroyForcibly().onExit().join();
    try {
      PrivateFiles.delete(directory);
    } catch (IOException e) {
      throw new LabException("cannot remove [" + directory + "]: " + e.getMessage(), e);
    }
  }
}
