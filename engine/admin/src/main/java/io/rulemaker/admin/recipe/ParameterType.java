package io.rulemaker.admin.recipe;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.regex.Pattern;

/** The type of a recipe parameter, which determines the valid values. */
public enum ParameterType {
  TEXT("[^\\p{Cntrl}\"\\\\]*", "a single line without quotation marks"),

  /** A single line of text that is never displayed. */
  PASSWORD("[^\\p{Cntrl}\"\\\\]+", "a single line without quotation marks"),

  ADDRESS(
      "((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}|(?=.*:.*:)[0-9a-fA-F:]{2,39}",
      "an IP address such as 10.0.0.100"),

  NUMBER("\\d{1,9}", "an integer"),

  PATH("/[^\\p{Cntrl}\"\\\\]*", "an absolute path"),

  /** A program or file that must exist on every node, so it is not on shared storage. */
  INSTALLED("/[^\\p{Cntrl}\"\\\\]*", "an absolute path"),
  AGENT("(systemd|lsb|service|ocf:[\\w.-]+):[\\w.@-]+", "an agent such as systemd:nginx"),

  /** A resource ID. */
  NAME("[A-Za-z_][\\w.-]*", "a name of letters, digits, dots and hyphens");

  private final Pattern form;
  private final String description;

  ParameterType(String form, String description) {
    this.form = Pattern.compile(form);
    this.description = description;
  }

  /** Returns the name of this type in a recipe file. */
  @JsonValue
  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean accepts(String value) {
    return form.matcher(value).matches();
  }

  /** Describes the valid values for error messages, for example {@code an absolute path}. */
  String description() {
    return description;
  }
}
