package io.rulemaker.node.tools;

import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.tools.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installs the client of {@link ToolServer} for agents, under the name of each tool. Agents thus
 * reach this service even if the host has no tools, or Pacemaker's.
 */
public final class AgentTools {
  private static final Logger LOG = LoggerFactory.getLogger(AgentTools.class);

  /** The name of the tools directory within the data directory. */
  public static final String DIRECTORY = "tools";

  private static final String CLIENT = "tool-client";

  private AgentTools() {}

  /**
   * Replaces the content of a directory with the tools. If it is full, read-only or mounted with
   * {@code noexec}, agents use the tools of the installation, which the launcher names.
   *
   * @param socket the main socket of the node service
   * @param launcher the {@code rulemaker} program, for calls that need their own process
   * @return the environment variables with which agents find the tools
   */
  public static Map<String, String> install(Path programs, Path socket, String launcher)
      throws IOException {
    try {
      write(programs, socket, launcher);
      return Map.of("PATH", programs.toString(), "HA_SBIN_DIR", programs.toString());
    } catch (IOException e) {
      Map<String, String> installed = AgentEnvironment.installedTools(socket);
      if (installed.isEmpty()) {
        throw e;
      }
      LOG.info("Agents use the tools in '{}': {}", installed.get("PATH"), e.getMessage());
      return installed;
    }
  }

  private static void write(Path programs, Path socket, String launcher) throws IOException {
    String text =
        BundledFiles.text(AgentTools.class, CLIENT)
            .replace(quote(LiveClient.SOCKET), quote(socket.toAbsolutePath()))
            .replace("{RULEMAKER} || ''", "{RULEMAKER} || " + quote(launcher));
    PrivateFiles.delete(programs);
    Files.createDirectories(programs, PrivateFiles.DIRECTORY_PERMISSIONS);
    Path program = Files.writeString(programs.resolve(CLIENT), text);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    if (!Files.isExecutable(program)) {
      throw new IOException("'" + programs + "' is mounted with noexec");
    }
    for (String name : Tools.names()) {
      Files.createSymbolicLink(programs.resolve(name), Path.of(CLIENT));
    }
  }

  /** Returns a Perl string literal. */
  private static String quote(Object value) {
    return "'" + value.toString().replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
