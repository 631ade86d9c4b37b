package io.rulemaker.cli.demo;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.ConfigurationFiles;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cli.cluster.ClusterCommand;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.process.ConfinedJvm;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.https.ServerCertificate;
import io.rulemaker.node.https.User;
import io.rulemaker.node.https.UserRole;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.NodeKey;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** The private directory of a demo. Its files are resources with {@code @NAME@} placeholders. */
final class DemoFiles {
  static final List<String> NODES = List.of("n1", "n2", "n3");
  static final String POLICY = "policy.drl";

  /** A directory that needs no quoting, and is short enough for the path of a socket. */
  private static final String USABLE_PARENT = "/[\\w./-]{0,55}";

  /** These ports are below the range that Linux assigns to outgoing connections. */
  private static final int MIN_PORT = 10_000;

  private static final int MAX_PORT = 32_000;
  private static final int MAX_PORT_ATTEMPTS = 100;

  private final String clusterId = KeyFiles.newClusterId();
  private final Map<String, String> values = new HashMap<>();
  private final Path directory;

  /** How to reach a running demo. */
  record Access(String web, String console, String user, String token, String directory) {}

  /** Creates the directory with only the power switch, which can delete it again. */
  DemoFiles() throws IOException {
    String parent =
        Stream.of(System.getenv("TMPDIR"), System.getenv("XDG_RUNTIME_DIR"))
            .filter(
                path ->
                    path != null && path.matches(USABLE_PARENT) && Files.isWritable(Path.of(path)))
            .findFirst()
            .orElse("/tmp");
    directory =
        Files.createDirectory(
            Path.of(parent, "rulemaker-demo-" + clusterId.substring(0, 8)),
            PrivateFiles.DIRECTORY_PERMISSIONS);
    values.put("DEMO", directory.toString());
    if (!Files.isExecutable(install("power", "power"))) {
      PrivateFiles.delete(directory);
      throw CANNOT_WRITE.exception(
          "Cannot run the demo's agents: '%s' is mounted with noexec. Set TMPDIR to another directory.",
          parent);
    }
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  /** Writes the remaining files. Without a Kafka broker (null), the nodes connect directly. */
  Access populate(HostPort broker) throws IOException, CommandFailure, GeneralSecurityException {
    int port = freePorts();
    Access access =
        new Access(
            "http://127.0.0.1:" + port + "/",
            "https://127.0.0.1:" + (port + 1) + "/",
            "demo",
            User.newToken(),
            directory.toString());
    values.putAll(
        Map.of(
            "WEB_PORT", "" + port, "CONSOLE_PORT", "" + (port + 1), "BUS_PORT", "" + (port + 2)));
    values.putAll(
        Map.of("WEB", access.web(), "CONSOLE", access.console(), "TOKEN", access.token()));
    values.put(
        "BUS",
        broker == null ? "jgroups" : "{kafka: {bootstrap: '" + broker + "', replication: 1}}");
    // An installed launcher reports only its name, which the PATH could resolve to the demo's
    // script.
    values.put(
        "LAUNCHER",
        Program.quoted(Path.of("/usr/bin").resolve(ClusterCommand.launcher()).toString()));
    values.put("JAVA", Program.quoted(System.getProperty("java.home") + "/bin/java"));
    values.put("CLASS_PATH", Program.quoted(ConfinedJvm.location(DemoWebServer.class).toString()));
    ServerCertificate.make(file("https.pem"), NODES.stream().map(DemoFiles::host).toList());
    values.put("FINGERPRINT", ServerCertificate.read(file("https.pem")).fingerprint());
    for (String name :
        List.of(
            "rulemaker",
            "fence_demo",
            "ocf/resource.d/demo/web",
            "ocf/resource.d/demo/db",
            "cluster.crm",
            POLICY,
            "help.txt")) {
      install(name, name);
    }
    User user = User.make(access.user(), UserRole.OPERATOR, access.token());
    createNodes(configuration(new ConsoleSettings(port + 1, Map.of(user.name(), user.account()))));
    return access;
  }

  private MemberDocument configuration(ConsoleSettings console) {
    MemberDocument document = ClusterFiles.initialDocument("demo", NODES, Map.of());
    Element configuration = document.cib().child("configuration");
    ConfigurationFiles sources = ConfigurationFiles.read(List.of(directory.toString()));
    try {
      sources.addTo(configuration);
    } catch (EditException e) {
      throw AdminException.of(e);
    }
    console.writeTo(configuration);
    EffectivePolicies.of(sources.policies()); // Fills the compiler's cache for all three nodes.
    return document;
  }

  private void createNodes(MemberDocument document) throws IOException, CommandFailure {
    KeyList keys = KeyList.EMPTY;
    for (String node : NODES) {
      values.putAll(Map.of("NODE", node, "HOST", host(node)));
      install("node.yaml", node + "/node.yaml");
      ClusterFiles.storeInitialDocument(file(node + "/data"), document);
      NodeKey key = NodeKey.create(clusterId, node, Certificates.newKeyPair());
      key.write(file(node).resolve(KeyFiles.KEY));
      keys = keys.enroll(key.publicKey(), NODES.indexOf(node) + 1);
    }
    for (String node : NODES) {
      KeyFiles.writeList(file(node).resolve(KeyFiles.LIST), keys);
    }
  }

  private Path install(String resource, String name) throws IOException {
    String text = BundledFiles.text(DemoFiles.class, resource);
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace("@" + value.getKey() + "@", value.getValue());
    }
    Files.createDirectories(file(name).getParent(), PrivateFiles.DIRECTORY_PERMISSIONS);
    DurableFile.create(file(name), text.getBytes(UTF_8), DurableFile.Access.PRIVATE);
    // As root, a preview runs the agents as another user. The directory keeps them private.
    return Files.setPosixFilePermissions(
        file(name),
        PosixFilePermissions.fromString(text.startsWith("#!") ? "rwxr-xr-x" : "rw-------"));
  }

  private static String host(String node) {
    return "127.0.0." + (NODES.indexOf(node) + 1);
  }

  /** Returns the first of three consecutive ports that are free on the addresses of all nodes. */
  private static int freePorts() throws IOException {
    for (int attempt = 1; ; attempt++) {
      int first = ThreadLocalRandom.current().nextInt(MIN_PORT, MAX_PORT);
      try {
        for (String node : NODES) {
          InetAddress address = InetAddress.getByName(host(node));
          for (int port = first; port < first + 3; port++) {
            new ServerSocket(port, 1, address).close();
            new DatagramSocket(port, address).close();
          }
        }
        return first;
      } catch (BindException e) {
        if (attempt == MAX_PORT_ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
