package io.rulemaker.rules.compiler;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the resources that the build generates from the built-in policies. */
public final class BuiltInSources {
  private static final String DIRECTORY = "/META-INF/policies/";

  private static SortedMap<String, String> all;

  private BuiltInSources() {}

  /** Returns the text of each file, keyed by a name such as {@code place/stickiness.drl}. */
  public static synchronized SortedMap<String, String> all() {
    if (all == null) {
      SortedMap<String, String> texts = new TreeMap<>();
      read(DIRECTORY + "files").lines().forEach(file -> texts.put(file, read(DIRECTORY + file)));
      all = Collections.unmodifiableSortedMap(texts);
    }
    return all;
  }

  /** Reads a resource, which must exist. */
  public static String read(String resource) {
    try (InputStream in = BuiltInSources.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException(
            "Missing resource '" + resource + "'; build the rules module with Maven");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
