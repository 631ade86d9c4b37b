package io.rulemaker.cli.live;

/** The help texts for the exit codes of live-cluster commands. */
final class LiveExitCodes {
  static final String DONE = "0:success";
  static final String CONDITION_NOT_MET =
      "1:a check failed, or the requested state was not reached";
  static final String USAGE = "64:invalid option or argument";
  static final String BAD_INPUT = "65:unreadable input or invalid request";
  static final String TEMPORARY =
      "75:the cluster has no leader, or another change was made concurrently; try again";
  static final String DENIED = "77:authentication failed or permission denied";
  static final String CONFIGURATION =
      "78:the configuration failed validation or has an unknown schema";
  static final String NOT_CONNECTED = "102:no cluster member is reachable";
  static final String OUTDATED = "103:the change conflicts with a newer configuration version";
  static final String NO_SUCH_THING = "105:the resource, node or other named object does not exist";
  static final String NO_QUORUM = "106:no quorum, so the configuration is read-only";
  static final String UNSAFE = "107:the operation is unsafe and was not confirmed";
  static final String EXISTS = "108:the object to create already exists";
  static final String TIMEOUT = "124:timed out waiting for the cluster";

  private LiveExitCodes() {}
}
