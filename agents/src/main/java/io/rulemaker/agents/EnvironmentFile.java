package io.rulemaker.agents;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads files of {@code NAME=VALUE} lines, such as those in {@code /etc/default}. */
public final class EnvironmentFile {
  /** The directories in {@code /etc} that Debian and the RPM-based distributions use. */
  private static final List<String> DIRECTORIES = List.of("default", "sysconfig");

  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?m)^\\h*(\\w+)\\h*=\\h*(?:'([^']*)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|(.*))");

  private EnvironmentFile() {}

  /** Returns the variables in a text. Like systemd, this method expands no variables. */
  public static Map<String, String> parse(String text) {
    Map<String, String> variables = new TreeMap<>();
    for (Matcher line = ASSIGNMENT.matcher(text.replace("\\\n", "")); line.find(); ) {
      String value = line.group(2);
      if (line.group(3) != null) {
        value = line.group(3).replaceAll("\\\\([\"\\\\`$])", "$1");
      } else if (value == null) {
        value = line.group(4).strip().replaceAll("\\\\(.)", "$1");
      }
      variables.put(line.group(1), value);
    }
    return variables;
  }

  /** Returns the variables of some services, from those of their files that this user can read. */
  public static Map<String, String> read(Path etc, String... services) {
    Map<String, String> variables = new TreeMap<>();
    for (String service : services) {
      for (String directory : DIRECTORIES) {
        try {
          byte[] content = Files.readAllBytes(etc.resolve(directory).resolve(service));
          variables.putAll(parse(new String(content, StandardCharsets.UTF_8)));
        } catch (IOException e) {
          // Each file is optional.
        }
      }
    }
    return variables;
  }
}
