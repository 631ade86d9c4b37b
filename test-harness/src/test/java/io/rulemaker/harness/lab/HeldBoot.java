package io.rulemaker.harness.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Blocks the boot of a lab's hosts until this object is closed. */
final class HeldBoot implements AutoCloseable {
  private final Lab lab;
  private final Path script;
  private final Path real;
  private final Path go;

  HeldBoot(Lab lab) throws IOException {
    this.lab = lab;
    script = lab.directory().resolve("host");
    real = lab.directory().resolve("host-real");
    go = lab.directory().resolve("go");
    Files.deleteIfExists(go);
    Files.copy(
        script, real, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
    String waits = "#!/bin/bash\nuntil [ -e '%s' ]; do sleep 0.01; done\nexec '%s' \"$@\"\n";
    Files.writeString(script, waits.formatted(go, real));
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Runs the power script to boot a host. Returns the script's process once the boot has begun. */
  Process begin(String host) throws IOException, LabException, InterruptedException {
    String power = lab.directory().resolve("power").toString();
    Process process =
        new ProcessBuilder(power, lab.directory().toString(), "on", host)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    while (process.isAlive()
        && !(lab.status(host).equals("booting") && starter(host).children().count() > 0)) {
      Thread.sleep(10);
    }
    return process;
  }

  /**
   * Returns the process that launched the host. That process runs outside the host and exits when
   * the host does.
   */
  ProcessHandle starter(String host) throws IOException {
    String known = Files.readString(lab.hostDirectory(host).resolve("starter"));
    return ProcessHandle.of(Long.parseLong(known.split(" ")[0])).orElseThrow();
  }

  @Override
  public void close() throws IOException {
    // Keep the copy of the script, because the blocked boots are still running it.
    Files.copy(
        real, script, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
    Files.createFile(go);
  }
}
