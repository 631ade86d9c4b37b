package io.rulemaker.admin.common;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Configuration files and policy files that are loaded together.
 *
 * @param name describes the files in the configuration history
 * @param hasDirectory whether some of the files were found by searching a directory
 */
public record ConfigurationFiles(
    String name,
    List<ConfigurationSource> sources,
    List<PolicySource> policies,
    boolean hasDirectory) {
  private static final String FILE_NAMES = "[^.].*\\.(crm|crmsh|xml|drl)";
  private static final Pattern LINE = Pattern.compile("\\bline (\\d{1,9})");

  /** Reads files as {@link ConfigurationSource#read} does, and directories in name order. */
  public static ConfigurationFiles read(List<String> arguments) {
    List<String> names = new ArrayList<>();
    List<ConfigurationSource> sources = new ArrayList<>();
    List<PolicySource> policies = new ArrayList<>();
    for (String argument : arguments) {
      boolean directory = new File(argument).isDirectory();
      for (String file : directory ? list(argument) : List.of(argument)) {
        ConfigurationSource source = ConfigurationSource.read(file);
        if (file.matches("(?is).*\\.drl")) {
          policies.add(new PolicySource(new File(file).getName(), source.text()));
        } else {
          sources.add(source);
        }
        names.add(directory ? argument : source.name());
      }
    }
    String more = arguments.size() > 1 ? " and " + (arguments.size() - 1) + " more" : "";
    boolean hasDirectory = arguments.stream().anyMatch(each -> new File(each).isDirectory());
    return new ConfigurationFiles(names.get(0) + more, sources, policies, hasDirectory);
  }

  /**
   * Returns whether the files specify the set of policies. A crmsh file, or a CIB from another
   * program, cannot contain policies, so it does not show that they are unwanted.
   */
  public boolean declaresPolicies() {
    return hasDirectory
        || !policies.isEmpty()
        || sources.stream()
            .anyMatch(each -> !ConfiguredPolicies.in(each.configuration()).isEmpty());
  }

  /** Lists the files in a directory and its subdirectories, except hidden ones such as .git. */
  private static List<String> list(String directory) {
    List<String> files = new ArrayList<>();
    collect(Path.of(directory), files);
    if (files.isEmpty()) {
      throw INVALID_INPUT.exception(
          "Directory '%s' contains no .crm, .crmsh, .xml or .drl files.", directory);
    }
    return files;
  }

  private static void collect(Path directory, List<String> files) {
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.sorted().toList()) {
        String name = entry.getFileName().toString();
        if (Files.isDirectory(entry) && !name.startsWith(".")) {
          collect(entry, files);
        } else if (name.matches(FILE_NAMES)) {
          files.add(entry.toString());
        }
      }
    } catch (IOException e) {
      throw AdminException.cannotRead(directory.toString(), e);
    }
  }

  /**
   * Adds the objects and policies to a configuration, replacing those with the same ID. The crmsh
   * files are loaded last and as one text, so that they can refer to objects in any other file.
   */
  public void addTo(Element configuration) throws EditException {
    List<ConfigurationSource> scripts = new ArrayList<>();
    for (ConfigurationSource source : sources) {
      Element xml = source.configuration();
      if (xml == null) {
        scripts.add(source);
      } else {
        ConfigurationMerger.into(configuration, xml);
      }
    }
    String text =
        scripts.stream().map(ConfigurationFiles::terminated).collect(Collectors.joining());
    try {
      new ConfigurationSource(name, text).applyTo(configuration);
    } catch (EditException e) {
      throw scripts.size() > 1 ? located(e, scripts) : e;
    }
    policies.forEach(policy -> ConfiguredPolicies.put(configuration, policy));
  }

  /** Returns the text with an empty last line, which ends any continued statement. */
  private static String terminated(ConfigurationSource script) {
    return script.text() + "\n\n";
  }

  /** Converts the line numbers in an error, which refer to the joined text, to files and lines. */
  private static EditException located(EditException error, List<ConfigurationSource> scripts) {
    String message =
        LINE.matcher(error.getMessage())
            .replaceAll(
                match -> Matcher.quoteReplacement(place(Long.parseLong(match.group(1)), scripts)));
    return new EditException(error.kind(), message);
  }

  private static String place(long line, List<ConfigurationSource> scripts) {
    long length = terminated(scripts.get(0)).lines().count();
    return line <= length || scripts.size() == 1
        ? "line " + line + " of " + scripts.get(0).name()
        : place(line - length, scripts.subList(1, scripts.size()));
  }
}
