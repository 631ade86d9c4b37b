package io.rulemaker.tools.common;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completes the metadata of a fence agent, so that it also describes a resource. */
public final class FenceMetadata {
  private FenceMetadata() {}

  /** Adds the actions that the cluster performs for a fence agent, unless it declares them. */
  public static String withLifecycleActions(String metadata) {
    String missing =
        Stream.of("stop", "start")
            .filter(action -> !metadata.contains("<action name=\"" + action + "\""))
            .map(action -> "\t<action name=\"" + action + "\" timeout=\"20s\"/>\n")
            .collect(Collectors.joining());
    return metadata.replace("</actions>", missing + "</actions>");
  }
}
