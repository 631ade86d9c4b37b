package io.rulemaker.common;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the text files that are packaged with the classes. */
public final class BundledFiles {
  private BundledFiles() {}

  /** Returns the content of a file, whose name is relative to the package of {@code owner}. */
  public static String text(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the lines of a table, without blank lines and comments. */
  public static List<String> rows(Class<?> owner, String name) {
    return text(owner, name).lines().filter(row -> !row.isEmpty() && !row.startsWith("#")).toList();
  }
}
