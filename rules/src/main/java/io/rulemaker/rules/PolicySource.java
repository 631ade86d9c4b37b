package io.rulemaker.rules;

import io.rulemaker.rules.compiler.Fingerprints;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The source text of a policy.
 *
 * @param file the file path, used in messages
 * @param text the DRL source
 */
public record PolicySource(String file, String text) {
  private static final int DIGEST_BYTES = 8;

  private static final String STRING = "\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\n]++|\\\\.)*+'";

  /** Matches a string (group 1) or a comment. The text need not be valid DRL. */
  private static final Pattern STRING_OR_COMMENT =
      Pattern.compile("(" + STRING + ")|//[^\n]*+|/\\*(?s:.*?)(?:\\*/|\\z)");

  /** Matches the header of a rule with its name (group 1), or else a string. */
  private static final Pattern RULE_OR_STRING =
      Pattern.compile("(?<![\\w$.])rule\\b\\s*(" + STRING + "|\\w++)|" + STRING);

  private static final Pattern PACKAGE = Pattern.compile("^\\W*package\\s+([\\w.]+)");

  /** Returns the file name without its directory, which identifies the policy in a cluster. */
  public String name() {
    return file.substring(file.lastIndexOf('/') + 1);
  }

  /** Returns whether any of the files has the name of the given one, in whatever directory. */
  public static boolean replaces(List<PolicySource> files, String file) {
    return files.stream().anyMatch(each -> ("/" + file).endsWith("/" + each.name()));
  }

  /** Returns the loaded policies that no file replaces by name, followed by the files. */
  public static List<PolicySource> replace(List<PolicySource> loaded, List<PolicySource> files) {
    return Stream.concat(
            loaded.stream().filter(each -> !replaces(files, each.file)), files.stream())
        .toList();
  }

  /** Returns the policy without its comments. Line numbers stay the same. */
  public PolicySource withoutComments() {
    return new PolicySource(
        file,
        STRING_OR_COMMENT
            .matcher(text)
            .replaceAll(
                match -> match.group(1) != null ? "$0" : match.group().replaceAll("[^\n]+", " ")));
  }

  /** Returns the names of the rules in file order, even if the policy does not compile. */
  public List<String> ruleNames() {
    return RULE_OR_STRING
        .matcher(withoutComments().text)
        .results()
        .map(match -> match.group(1))
        .filter(Objects::nonNull)
        .map(name -> name.replaceAll("^[\"']|[\"']$", ""))
        .toList();
  }

  /** Returns the declared package, or an empty string, even if the policy does not compile. */
  public String packageName() {
    Matcher statement = PACKAGE.matcher(withoutComments().text);
    return statement.find() ? statement.group(1) : "";
  }

  /** Returns a short digest of the text, in hexadecimal. */
  public String digest() {
    int length = text.getBytes(StandardCharsets.UTF_8).length;
    return Fingerprints.of(length + "\n" + text).substring(0, 2 * DIGEST_BYTES);
  }

  /**
   * Reads policy files. A directory is expanded to the {@code .drl} files in it, sorted by name. An
   * empty directory is valid, so that an operator can delete the last policy.
   *
   * @throws PolicyException if a path cannot be read, or two files have the same name
   */
  public static List<PolicySource> read(List<Path> paths) throws PolicyException {
    List<String> problems = new ArrayList<>();
    List<PolicySource> sources = read(paths, problems);
    if (!problems.isEmpty()) {
      throw new PolicyException(problems);
    }
    return sources;
  }

  /** Returns the files that {@link #read(List)} does not reject, so that they can be checked. */
  public static List<PolicySource> readable(List<Path> paths) {
    return read(paths, new ArrayList<>());
  }

  private static List<PolicySource> read(List<Path> paths, List<String> problems) {
    List<PolicySource> sources = new ArrayList<>();
    Map<Path, Path> byName = new HashMap<>();
    for (Path path : paths) {
      for (Path file : expand(path, problems)) {
        Path earlier = byName.putIfAbsent(file.getFileName(), file);
        if (earlier != null) {
          problems.add(
              "%s:1: '%s' has the same name, which identifies a policy; rename one file, or specify only one"
                  .formatted(file, earlier));
          continue;
        }
        try {
          // A syntax error would quote whichever private file the link leads to.
          if (Files.isSymbolicLink(file)
              && isPolicyFile(file)
              && !file.toRealPath().toString().matches("(?is).*\\.drl")) {
            problems.add(
                file + ": is a symbolic link to a file that is no policy (.drl); remove the link");
          } else {
            sources.add(new PolicySource(file.toString(), Files.readString(file)));
          }
        } catch (IOException e) {
          problems.add(describe(file, e));
        }
      }
    }
    return sources;
  }

  /** Returns whether a directory entry is a policy. Hidden files, such as an editor's, are not. */
  public static boolean isPolicyFile(Path entry) {
    return entry.getFileName().toString().matches("(?i)[^.].*\\.drl");
  }

  /** Returns the policy files in a directory, or the path itself if it is not a directory. */
  private static List<Path> expand(Path path, List<String> problems) {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> entries = Files.list(path)) {
      return entries.filter(PolicySource::isPolicyFile).sorted().toList();
    } catch (IOException e) {
      problems.add(describe(path, e));
      return List.of();
    }
  }

  private static String describe(Path path, IOException e) {
    return e instanceof CharacterCodingException
        ? path + ": not UTF-8 text; save the policy as UTF-8"
        : path + ": cannot read the file (" + e.getMessage() + "); check the path and permissions";
  }
}
