package io.rulemaker.cli.adopt;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.rulemaker.admin.common.ActiveNodes;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.node.host.HostCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/** Asks the boothd of a cluster whether its site holds a ticket. */
@NullMarked
final class BoothSite {
  private static final Pattern SITE = Pattern.compile("(?m)^\\s*site\\s*=\\s*\"?([^\\s\"#]+)");

  /** A grant whose commit is pending has further text, and is not in effect yet. */
  private static final Pattern GRANT =
      Pattern.compile(
          "(\\S+?)(?:, expires: (\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d))?( \\[manual mode])?");

  /** What booth reports about a ticket. */
  sealed interface Lease {}

  /** The site holds the ticket. A manual ticket has no expiry. */
  record Held(Optional<Instant> expires) implements Lease {}

  /** The ticket is revoked or expired, or another site holds it. */
  record NotHeld() implements Lease {}

  /** booth has given no answer. */
  record Unknown(String reason) implements Lease {}

  private BoothSite() {}

  /** Returns the configuration file of each booth resource; empty if the cluster has none. */
  static List<Path> configurationFiles(Element cib) {
    return resources(cib).map(use -> fileOf(configurationName(use))).toList();
  }

  private static String configurationName(AgentUse use) {
    String type = use.agent().type();
    return type.equals("booth-site")
        ? use.given().getOrDefault("config", "booth")
        : type.replaceAll("^booth@|\\.service$", "");
  }

  /** Returns whether the status of a CIB shows an active booth resource. */
  static boolean isActive(Element cib) {
    Set<String> ids = resources(cib).map(AgentUse::resource).collect(Collectors.toSet());
    return Cibs.observe(cib).resources.stream()
        .flatMap(resource -> resource.primitives().stream())
        .filter(primitive -> ids.contains(InstanceIds.stripInstanceNumber(primitive.id)))
        .anyMatch(primitive -> !ActiveNodes.of(primitive).isEmpty());
  }

  private static Stream<AgentUse> resources(Element cib) {
    return AgentUse.of(cib.child("configuration")).stream()
        .filter(use -> use.agent().type().matches("booth(-site|@.*)"));
  }

  private static Path fileOf(String name) {
    return name.contains("/")
        ? Path.of(name)
        : Path.of("/etc/booth", name.endsWith(".conf") ? name : name + ".conf");
  }

  /**
   * Asks the site that owned a ticket whether it still does.
   *
   * @param granted a {@code ticket_state} that booth has granted to the cluster
   */
  static Lease lease(List<Path> configurationFiles, Element granted) {
    String owner = granted.get("owner", "");
    String reason =
        "no site in " + configurationFiles + " has the ID " + owner + " and this ticket";
    for (Path file : configurationFiles) {
      try {
        Optional<String> site = siteWithId(Files.readString(file, ISO_8859_1), owner);
        if (site.isPresent()) {
          Optional<Lease> lease =
              parse(list(file, site.get()), granted.id(), site.get(), Instant.now());
          if (lease.isPresent()) {
            return lease.get();
          }
        }
      } catch (IOException e) {
        reason = e.toString();
      }
    }
    return new Unknown(reason);
  }

  /** Returns the address of the site with an ID, as {@code booth list} prints it. */
  private static Optional<String> siteWithId(String configuration, String id) throws IOException {
    Matcher sites = SITE.matcher(configuration);
    while (sites.find()) {
      String name = sites.group(1);
      InetAddress address = InetAddress.getByName(name);
      boolean ipv6 = name.contains(":");
      if (id.equals(idOf(address.getAddress(), ipv6))) {
        return Optional.of(ipv6 ? name : address.getHostAddress());
      }
    }
    return Optional.empty();
  }

  /** booth identifies a site by the CRC-32 of its binary address, without the highest bit. */
  private static String idOf(byte[] address, boolean ipv6) {
    CRC32 checksum = new CRC32();
    if (ipv6 && address.length == 4) { // Java drops the prefix of an IPv4-mapped address.
      checksum.update(HexFormat.of().parseHex("00000000000000000000ffff"));
    }
    checksum.update(address);
    return Long.toString(checksum.getValue() & Integer.MAX_VALUE);
  }

  private static List<String> list(Path file, String site) throws IOException {
    Process booth = HostCommand.await("booth", "list", "-c", file.toString(), "-s", site);
    if (booth.exitValue() != 0) {
      throw new IOException("'booth list -s " + site + "' exited with " + booth.exitValue());
    }
    return booth.inputReader().lines().toList();
  }

  /** Finds a ticket in the output of {@code booth list}, which has local times. */
  static Optional<Lease> parse(List<String> lines, String ticket, String site, Instant now) {
    String prefix = "ticket: " + ticket + ", leader: ";
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .findFirst()
        .map(line -> leaseOf(line.substring(prefix.length()).strip(), site, now));
  }

  private static Lease leaseOf(String text, String site, Instant now) {
    Matcher grant = GRANT.matcher(text);
    if (!grant.matches()) {
      return new Unknown("booth reports '" + text + "'");
    }
    Optional<Instant> expires =
        Optional.ofNullable(grant.group(2))
            .map(day -> LocalDateTime.parse(day + "T" + grant.group(3)))
            .map(time -> time.atZone(ZoneId.systemDefault()).toInstant());
    boolean valid = expires.map(now::isBefore).orElse(grant.group(4) != null);
    return valid && grant.group(1).equals(site) ? new Held(expires) : new NotHeld();
  }
}
