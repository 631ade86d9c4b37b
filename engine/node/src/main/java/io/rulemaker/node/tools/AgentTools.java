package io.rulemaker.node.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.tools.Tools;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/**
 * Installs the client of {@link ToolServer} for agents, under the name of each tool. Agents thus
 * reach this service even if the host has no tools, or Pacemaker's.
 */
public final class AgentTools {
  public static final String SYSTEM_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** The name of the tools directory within the data directory. */
  public static final String DIRECTORY = "tools";

  private static final String CLIENT = "tool-client";

  private AgentTools() {}

  /**
   * Replaces the content of a directory with the tools.
   *
   * @param programs the directory; must allow execution, which {@code /run} does not on some hosts
   * @param socket the main socket of the node service
   * @param launcher the {@code rulemaker} program, for calls that need their own process
   */
  public static void install(Path programs, Path socket, String launcher) throws IOException {
    String text;
    try (InputStream client = AgentTools.class.getResourceAsStream(CLIENT)) {
      text = new String(client.readAllBytes(), UTF_8);
    }
    text =
        text.replace(quote(LiveClient.SOCKET), quote(socket.toAbsolutePath()))
            .replace("{RULEMAKER} || ''", "{RULEMAKER} || " + quote(launcher));
    PrivateFiles.delete(programs);
    Files.createDirectories(programs, PrivateFiles.DIRECTORY_PERMISSIONS);
    Path program = Files.writeString(programs.resolve(CLIENT), text);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    for (String name : Tools.names()) {
      Files.createSymbolicLink(programs.resolve(name), Path.of(CLIENT));
    }
  }

  /** Returns the environment variables that agents need to find the tools in a directory. */
  public static Map<String, String> environment(Path programs) {
    return Map.of("PATH", programs + ":" + SYSTEM_PATH, "HA_SBIN_DIR", programs.toString());
  }

  /** Returns a Perl string literal. */
  private static String quote(Object value) {
    return "'" + value.toString().replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
