package io.rulemaker.node.integration;

import com.google.common.net.InetAddresses;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.status.NodeState;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the cluster node that an external system identifies by a host name or an IP address. */
final class NodeMatcher {
  /** Matches an optional URL scheme, the host with an optional port, and an optional path. */
  private static final Pattern TARGET =
      Pattern.compile("(?:\\w+://)?([^/]*)(?:/.*)?", Pattern.DOTALL);

  /** The name of each node, followed by the hosts of its links. */
  private final Map<String, Set<String>> hosts = new LinkedHashMap<>();

  private final Map<String, List<InetAddress>> resolved = new HashMap<>();
  private final Function<String, List<InetAddress>> resolver;

  NodeMatcher(Element cib, Function<String, List<InetAddress>> resolver) {
    this.resolver = resolver;
    Map<String, List<String>> links = Members.of(cib).map(Members::addresses).orElse(Map.of());
    for (NodeState node : NodeState.all(cib)) {
      Set<String> names = new LinkedHashSet<>(List.of(node.name().toLowerCase(Locale.ROOT)));
      links.getOrDefault(node.name(), List.of()).forEach(link -> names.add(host(link)));
      hosts.put(node.name(), names);
    }
  }

  /** Returns the addresses of a host name from the system's resolver; none if it is unknown. */
  static List<InetAddress> lookUp(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  Set<String> nodes() {
    return hosts.keySet();
  }

  /** Returns the node for a host, which may include a domain and a port; empty if ambiguous. */
  Optional<String> node(String target) {
    if (hosts.containsKey(target)) {
      return Optional.of(target);
    }
    String host = host(target);
    if (InetAddresses.isInetAddress(host)) {
      InetAddress address = InetAddresses.forString(host);
      // Names often resolve to a loopback address here, which means another host to the sender.
      return only(each -> InetAddresses.isInetAddress(each) && addresses(each).contains(address))
          .or(
              () ->
                  only(each -> !address.isLoopbackAddress() && addresses(each).contains(address)));
    }
    return only(host::equals)
        .or(() -> only(withoutDomain(host)::equals))
        .or(
            () ->
                only(
                    each ->
                        !InetAddresses.isInetAddress(each) && withoutDomain(each).equals(host)));
  }

  private Optional<String> only(Predicate<String> matches) {
    List<String> found =
        hosts.entrySet().stream()
            .filter(node -> node.getValue().stream().anyMatch(matches))
            .map(Map.Entry::getKey)
            .toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  private List<InetAddress> addresses(String host) {
    return InetAddresses.isInetAddress(host)
        ? List.of(InetAddresses.forString(host))
        : resolved.computeIfAbsent(host, resolver);
  }

  private static String host(String target) {
    Matcher parts = TARGET.matcher(target);
    String authority = parts.matches() ? parts.group(1) : target;
    String host =
        InetAddresses.isInetAddress(authority) ? authority : authority.replaceFirst(":\\d+$", "");
    // The zone of an IPv6 address names an interface of the sender.
    return host.replaceAll("^\\[|(%[^\\]]*)?\\]$|%.*", "").toLowerCase(Locale.ROOT);
  }

  private static String withoutDomain(String host) {
    return host.replaceFirst("\\..*", "");
  }
}
