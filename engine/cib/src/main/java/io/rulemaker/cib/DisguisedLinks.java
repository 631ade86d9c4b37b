package io.rulemaker.cib;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Detects a symbolic link to a file of another type than its name suggests. Syntax errors quote
 * their input, so such a link in someone else's project could reveal a private file.
 */
public final class DisguisedLinks {
  /** The error that replaces a syntax error, after the name of the link. */
  public static final String PROBLEM =
      "is a symbolic link to a file with another extension; specify that file directly";

  private DisguisedLinks() {}

  /** Returns false for a name without an extension, such as {@code /dev/stdin}. */
  public static boolean isDisguised(Path file) {
    try {
      return Files.isSymbolicLink(file)
          && !extension(file).isEmpty()
          && !extension(file).equals(extension(file.toRealPath()));
    } catch (IOException e) {
      return false; // Its reader reports that.
    }
  }

  private static String extension(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.contains(".") ? name.substring(name.lastIndexOf('.')).replace(".yml", ".yaml") : "";
  }
}
