package io.rulemaker.cli.adopt;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A section of {@code corosync.conf}, or the whole file. Tracks which options were read, so that
 * the unread ones can be reported.
 */
final class Section {
  private final Path file;
  private final String name;
  private final Map<String, String> options = new LinkedHashMap<>();
  private final Set<String> read = new HashSet<>();
  private final List<Section> children = new ArrayList<>();

  private Section(Path file, String name) {
    this.file = file;
    this.name = name;
  }

  /**
   * Parses the lines of a file.
   *
   * @throws AdminException with the number of the first line that is not valid
   */
  static Section parse(Path file, List<String> lines) {
    Deque<Section> open = new ArrayDeque<>(List.of(new Section(file, "")));
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String[] pair = line.split("\\s*:\\s*", 2);
      if (line.matches("[\\w.-]+\\s*\\{")) {
        Section child = new Section(file, line.replaceFirst("\\s*\\{", ""));
        open.element().children.add(child);
        open.push(child);
      } else if (line.equals("}") && open.size() > 1) {
        open.pop();
      } else if (pair.length == 2 && pair[0].matches("[\\w.-]+")) {
        open.element().options.put(pair[0], pair[1]);
      } else {
        throw INVALID_INPUT.exception(
            "%s:%d: expected 'option: value', 'section {' or the '}' of an open section",
            file, i + 1);
      }
    }
    if (open.size() > 1) {
      throw INVALID_INPUT.exception(
          "%s: section '%s' has no closing '}'", file, open.element().name);
    }
    return open.element();
  }

  List<Section> all(String child) {
    return children.stream().filter(section -> section.name.equals(child)).toList();
  }

  /**
   * Returns the named subsection, or an empty section if there is none. Subsections with the same
   * name are merged.
   */
  Section section(String child) {
    Section merged = new Section(file, child);
    for (Section section : all(child)) {
      merged.options.putAll(section.options);
      merged.read.addAll(section.read);
      merged.children.addAll(section.children);
      children.remove(section);
    }
    children.add(merged);
    return merged;
  }

  Optional<String> text(String option) {
    read.add(option);
    return Optional.ofNullable(options.get(option));
  }

  /**
   * Returns the value of a numeric option, or {@code absent} if it is not set.
   *
   * @throws AdminException if the value is not a non-negative integer
   */
  long number(String option, long absent) {
    String value = text(option).orElse(Long.toString(absent));
    if (!value.matches("\\d{1,10}")) {
      throw INVALID_INPUT.exception(
          "%s: invalid %s.%s '%s': expected a non-negative integer", file, name, option, value);
    }
    return Long.parseLong(value);
  }

  /** Returns the value of a boolean (0 or 1) votequorum option. */
  boolean flag(String option, boolean absent) {
    return number(option, absent ? 1 : 0) != 0;
  }

  /**
   * Returns the dotted names, such as {@code totem.token}, of the unread options in this section
   * and its subsections.
   */
  List<String> unread() {
    List<String> names = new ArrayList<>(options.keySet());
    names.removeAll(read);
    children.forEach(child -> names.addAll(child.unread()));
    return names.stream()
        .map(childName -> name.isEmpty() ? childName : name + "." + childName)
        .distinct()
        .toList();
  }
}
