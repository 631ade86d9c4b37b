package io.rulemaker.common;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Provides the product version that was recorded at build time. */
public final class Version {
  private Version() {}

  /** Returns the name of the program and its version. */
  public static String text() {
    return "Rulemaker " + number();
  }

  /** Returns the version number without the product name. */
  public static String number() {
    Properties properties = new Properties();
    try (InputStream in = Version.class.getResourceAsStream("/rulemaker-version.properties")) {
      if (in == null) {
        throw new IllegalStateException("the version resource is missing: rebuild the program");
      }
      properties.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties.getProperty("version");
  }
}
