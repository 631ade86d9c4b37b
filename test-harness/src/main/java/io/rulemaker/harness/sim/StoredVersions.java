package io.rulemaker.harness.sim;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps each member's configuration history, which the node service would read from its disk. */
final class StoredVersions implements Watcher {
  private static final int MAX_VERSIONS = 10;

  private final Map<String, Deque<Element>> history = new HashMap<>();

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Store store && store.document().cib() != null) {
      Element cib = store.document().cib();
      Deque<Element> cibs = of(node);
      cibs.removeIf(earlier -> version(earlier).equals(version(cib)));
      cibs.addFirst(cib);
      if (cibs.size() > MAX_VERSIONS) {
        cibs.removeLast();
      }
    }
  }

  /** Returns the versions that a member has stored, newest first. */
  List<String> names(String node) {
    return of(node).stream().map(StoredVersions::version).toList();
  }

  /** Returns one version of a member, or all of them if {@code version} is null. */
  Reply.Versions read(String node, String version) {
    return new Reply.Versions(
        of(node).stream()
            .filter(cib -> version == null || version.equals(version(cib)))
            .map(
                cib ->
                    Reply.StoredVersion.of(
                        cib, version == null ? null : cib.child("configuration").copy()))
            .toList());
  }

  private Deque<Element> of(String node) {
    return history.computeIfAbsent(node, name -> new ArrayDeque<>());
  }

  private static String version(Element cib) {
    return CibVersion.of(cib).configuration();
  }
}
