package io.rulemaker.common.yaml;

/** Thrown if a YAML file is invalid. The message is one line: {@code file:line: problem}. */
public final class YamlException extends Exception {
  private static final long serialVersionUID = 1L;

  public YamlException(String message, Throwable cause) {
    super(message, cause);
  }

  static YamlException at(String file, int line, String problem) {
    return new YamlException(file + ":" + line + ": " + problem, null);
  }
}
