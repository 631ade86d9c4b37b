package io.rulemaker.admin.recipe;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.regex.Pattern;

/** The type of a recipe parameter, which determines the valid values. */
public enum ParameterType {
  /** A single line of text. */
  @JsonProperty("text")
  TEXT("[^\\p{Cntrl}\"\\\\]*", "a single line without quotation marks"),

  /** A single line of text that is never displayed. */
  @JsonProperty("password")
  PASSWORD("[^\\p{Cntrl}\"\\\\]+", "a single line without quotation marks"),

  /** An IPv4 or IPv6 address. */
  @JsonProperty("address")
  ADDRESS(
      "((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}|(?=.*:.*:)[0-9a-fA-F:]{2,39}",
      "an IP address such as 10.0.0.100"),

  /** A non-negative integer. */
  @JsonProperty("number")
  NUMBER("\\d{1,9}", "an integer"),

  /** An absolute path to a file or directory. */
  @JsonProperty("path")
  PATH("/[^\\p{Cntrl}\"\\\\]*", "an absolute path"),

  /** A resource agent name, as written in the configuration. */
  @JsonProperty("agent")
  AGENT("(systemd|lsb|service|ocf:[\\w.-]+):[\\w.@-]+", "an agent such as systemd:nginx"),

  /** A resource ID. */
  @JsonProperty("name")
  NAME("[A-Za-z_][\\w.-]*", "a name of letters, digits, dots and hyphens");

  private final Pattern form;
  private final String description;

  ParameterType(String form, String description) {
    this.form = Pattern.compile(form);
    this.description = description;
  }

  /** Returns whether a value is valid for this type. */
  boolean fits(String value) {
    return form.matcher(value).matches();
  }

  /** Returns a human-readable description, such as {@code an IP address such as 10.0.0.100}. */
  String description() {
    return description;
  }
}
