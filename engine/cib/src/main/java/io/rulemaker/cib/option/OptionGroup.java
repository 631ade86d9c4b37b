package io.rulemaker.cib.option;

import io.rulemaker.cib.option.OptionDefinition.Flag;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The sections of the option table, {@code options.txt}, which also describes its format. */
public enum OptionGroup {
  /** The cluster properties that Pacemaker's scheduler describes. */
  SCHEDULER,
  /** The cluster properties that Pacemaker's controller describes. */
  CONTROLLER,
  /** The cluster properties that Pacemaker's CIB manager describes. */
  CIB,
  /** The meta attributes that any resource can have. */
  PRIMITIVE,
  /** The meta attributes that relate the members of a group or clone. */
  GROUP,
  /** The meta attributes that only a clone reads. */
  CLONE,
  /** The options of an operation. */
  OPERATION,
  /** The parameters that every fence device has. */
  FENCING,
  /** The meta attributes of an alert or its recipient. */
  ALERT;

  private static final String OBSOLETE = "~";
  private static final Map<OptionGroup, List<OptionDefinition>> TABLE = readTable();

  /** Returns the options of this group, in the order of the table. */
  public List<OptionDefinition> options() {
    return List.copyOf(TABLE.get(this));
  }

  /** Returns all cluster properties. */
  public static List<OptionDefinition> clusterProperties() {
    return optionsOf(SCHEDULER, CONTROLLER, CIB);
  }

  /** Returns all meta attributes of resources. */
  public static List<OptionDefinition> metaAttributes() {
    return optionsOf(PRIMITIVE, GROUP, CLONE);
  }

  private static List<OptionDefinition> optionsOf(OptionGroup... groups) {
    return Stream.of(groups).flatMap(group -> TABLE.get(group).stream()).toList();
  }

  private static Map<OptionGroup, List<OptionDefinition>> readTable() {
    Map<OptionGroup, List<OptionDefinition>> table = new EnumMap<>(OptionGroup.class);
    List<OptionDefinition> section = new ArrayList<>();
    try (InputStream in = OptionGroup.class.getResourceAsStream("options.txt")) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
        if (line.startsWith("[")) {
          section = new ArrayList<>();
          table.put(
              valueOf(line.substring(1, line.indexOf(']')).toUpperCase(Locale.ROOT)), section);
        } else if (!line.isEmpty() && !line.startsWith("#")) {
          section.add(parse(line.split("\\|", -1)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return table;
  }

  private static OptionDefinition parse(String[] columns) {
    String[] names = columns[0].strip().split(" ", -1);
    String type = columns[1].strip();
    List<String> values = new ArrayList<>();
    List<String> obsolete = new ArrayList<>();
    if (type.contains(",")) {
      for (String value : type.replaceFirst(",$", "").split(",", -1)) {
        values.add(value.replace(OBSOLETE, ""));
        if (value.startsWith(OBSOLETE)) {
          obsolete.add(value.substring(1));
        }
      }
    }
    Set<Flag> flags = EnumSet.noneOf(Flag.class);
    for (String flag : columns[3].split(" ", -1)) {
      if (!flag.isEmpty()) {
        flags.add(Flag.valueOf(flag.toUpperCase(Locale.ROOT)));
      }
    }
    return new OptionDefinition(
        names[0],
        names.length > 1 ? names[1] : "",
        values.isEmpty() ? type : "select",
        List.copyOf(values),
        List.copyOf(obsolete),
        columns[2].strip(),
        Set.copyOf(flags),
        flags.contains(Flag.IGNORED)
            ? "Accepted for compatibility; has no effect"
            : columns[4].strip());
  }
}
