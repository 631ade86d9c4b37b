package io.rulemaker.scenarios;

import java.util.List;
import java.util.stream.Stream;

/** A condition that must hold throughout a scenario, whatever its steps are. */
public sealed interface Invariant {

  /** Returns the file and line of the invariant's definition. */
  Source source();

  /** Returns the resources that the invariant names. */
  default List<String> resources() {
    return List.of();
  }

  /** Returns the nodes that the invariant names. */
  default List<String> nodes() {
    return List.of();
  }

  /** Returns the node attribute that the invariant reads, or null if it reads none. */
  default String attribute() {
    return null;
  }

  /** A line of a file. */
  record Source(String file, int line) {
    @Override
    public String toString() {
      return file + ":" + line;
    }
  }

  /** No service moves repeatedly in an otherwise idle cluster. */
  record NoOscillation(Source source) implements Invariant {}

  /**
   * No service stays down when it could be running.
   *
   * @param mayStop resources whose outages are never reported
   * @param mustRun resources that policies must not keep down, even if that appears to be intended
   */
  record NoNeedlessOutage(Source source, List<String> mayStop, List<String> mustRun)
      implements Invariant {
    @Override
    public List<String> resources() {
      return Stream.concat(mayStop.stream(), mustRun.stream()).toList();
    }
  }

  /** No outage of a resource lasts longer than {@code limitMs}. */
  record MaxDowntime(Source source, String resource, long limitMs) implements Invariant {
    @Override
    public List<String> resources() {
      return List.of(resource);
    }
  }

  /**
   * At most {@code max} of the resources run on one node, or in one failure domain. If there is
   * only one resource, it is a clone, and its instances are counted.
   *
   * @param attribute the node attribute that defines the domain, such as a rack; null for nodes
   */
  record Apart(Source source, List<String> resources, String attribute, int max)
      implements Invariant {}

  /**
   * A resource shares its node, or its failure domain, with at least one of its partners.
   *
   * @param attribute the node attribute that defines the domain, such as a rack; null for nodes
   */
  record Together(Source source, String resource, List<String> partners, String attribute)
      implements Invariant {
    @Override
    public List<String> resources() {
      return Stream.concat(Stream.of(resource), partners.stream()).toList();
    }
  }

  /**
   * A resource runs, or is promoted, only on certain nodes.
   *
   * @param nodes the allowed nodes; empty if only the attribute restricts them
   * @param attribute the attribute that an allowed node has, or null
   * @param values the allowed values of the attribute; empty for any value
   * @param min the lowest allowed value, or null; if set, the value must be a number
   * @param max the highest allowed value, or null; if set, the value must be a number
   */
  record OnlyOn(
      Source source,
      String resource,
      boolean promoted,
      List<String> nodes,
      String attribute,
      List<String> values,
      Double min,
      Double max)
      implements Invariant {
    @Override
    public List<String> resources() {
      return List.of(resource);
    }
  }
}
