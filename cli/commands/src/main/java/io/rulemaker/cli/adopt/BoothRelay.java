package io.rulemaker.cli.adopt;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.rulemaker.cib.Element;
import io.rulemaker.common.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Routes the {@code crm_ticket} calls of boothd to Rulemaker. An adopted boothd would otherwise
 * keep calling Pacemaker's program, and could neither renew nor revoke a ticket.
 */
@NullMarked
public final class BoothRelay {
  private static final Path DIRECTORY = Path.of("/usr/local/sbin");
  private static final Path FILE = DIRECTORY.resolve("crm_ticket");

  /** A copy of the tool client, because the user of boothd may be unable to read Rulemaker. */
  private static final Path CLIENT = Path.of("/usr/local/lib/rulemaker/crm_ticket");

  private static final String CLIENT_RESOURCE = "/io/rulemaker/node/tools/tool-client";

  private static final String HEADER =
      "#!/bin/sh\n# Created by 'rulemaker cluster adopt', so that boothd reaches Rulemaker.\n";

  private static final String SCRIPT =
      HEADER
          + """
          [ ! -S /run/rulemaker/node.sock ] || exec /usr/local/lib/rulemaker/crm_ticket "$@"
          exec /usr/sbin/crm_ticket "$@"
          """;

  private BoothRelay() {}

  /** Installs the relay if the cluster runs booth. Fails if boothd would not use it. */
  public static void install(Element cib) throws IOException {
    if (BoothSite.configurationFiles(cib).isEmpty()) {
      return;
    }
    if (Files.exists(FILE, LinkOption.NOFOLLOW_LINKS) && !isInstalled()) {
      throw CONDITION_NOT_MET.exception(
          "booth could not revoke its tickets in Rulemaker, because '%s' exists. Remove that file.",
          FILE);
    }
    Optional<String> bypass =
        ProcessHandle.allProcesses()
            .filter(process -> process.info().command().orElse("").contains("/boothd"))
            .flatMap(process -> searchPath(process).stream())
            .filter(path -> !findsRelay(path))
            .findFirst();
    if (bypass.isPresent()) {
      throw CONDITION_NOT_MET.exception(
          "booth could not revoke its tickets in Rulemaker, because boothd runs with PATH=%s. Put"
              + " %s first in Pacemaker's PATH, and restart Pacemaker on this host.",
          bypass.get(), DIRECTORY);
    }
    makeExecutable(Files.createDirectories(Path.of("/usr/local/lib/rulemaker")));
    try (InputStream client = BoothRelay.class.getResourceAsStream(CLIENT_RESOURCE)) {
      DurableFile.write(CLIENT, client.readAllBytes(), DurableFile.Access.PUBLIC);
    }
    makeExecutable(CLIENT);
    DurableFile.write(FILE, SCRIPT.getBytes(ISO_8859_1), DurableFile.Access.PUBLIC);
    makeExecutable(FILE);
  }

  private static void makeExecutable(Path path) throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Removes the relay if it is installed. */
  public static void remove() throws IOException {
    if (isInstalled()) {
      Files.delete(FILE);
      Files.deleteIfExists(CLIENT);
    }
  }

  private static boolean isInstalled() throws IOException {
    return Files.isRegularFile(FILE) && Files.readString(FILE, ISO_8859_1).startsWith(HEADER);
  }

  /** Returns the {@code PATH} of a process; empty if it has exited, or uses the shell's default. */
  private static Optional<String> searchPath(ProcessHandle process) {
    try {
      String variables = Files.readString(Path.of("/proc/" + process.pid(), "environ"), ISO_8859_1);
      return Stream.of(variables.split("\0"))
          .filter(variable -> variable.startsWith("PATH="))
          .map(variable -> variable.substring("PATH=".length()))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns whether a search path has the relay before any other {@code crm_ticket}. */
  static boolean findsRelay(String searchPath) {
    return Stream.of(searchPath.split(":"))
        .map(directory -> Path.of(directory, "crm_ticket"))
        .filter(program -> program.equals(FILE) || Files.isExecutable(program))
        .findFirst()
        .filter(FILE::equals)
        .isPresent();
  }
}
