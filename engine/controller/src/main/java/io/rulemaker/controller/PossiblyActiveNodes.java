package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the nodes that may be running resources. The list is an attribute of the CIB root, so it
 * is persisted on a quorum along with the configuration, and the newest copy takes precedence. A
 * node is listed before it receives its first action, and stays listed until it is known to be
 * down.
 */
public final class PossiblyActiveNodes {
  private static final String NAMES = "nodes-up";
  private static final String STOPPED = "nodes-stopped";

  private PossiblyActiveNodes() {}

  /** Returns the nodes listed in a CIB; empty if the CIB predates this attribute. */
  public static Set<String> of(@Nullable Element cib) {
    return read(cib, NAMES);
  }

  /** Returns the members that shut down with no resource running, and have not rejoined. */
  public static Set<String> stopped(Element cib) {
    return read(cib, STOPPED);
  }

  private static Set<String> read(@Nullable Element cib, String attribute) {
    String names = cib == null ? "" : cib.get(attribute, "");
    return names.isEmpty() ? Set.of() : new TreeSet<>(List.of(names.split(" ")));
  }

  public static void write(Element cib, Collection<String> names) {
    cib.set(NAMES, String.join(" ", new TreeSet<>(names)));
  }

  public static void writeStopped(Element cib, Collection<String> names) {
    cib.set(STOPPED, names.isEmpty() ? null : String.join(" ", new TreeSet<>(names)));
  }
}
