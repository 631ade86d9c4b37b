package io.rulemaker.harness.lab.application;

/** The steps of an application's lifecycle test, in execution order. */
public enum LifecycleStep {
  CREATED("created"),
  CHANGED("parameter changed"),
  DAEMON_KILLED("daemon killed"),
  STANDBY("node on standby"),
  ONLINE("online again"),
  MOVED("moved"),
  CLEARED("move cleared"),
  SERVICE_RESTARTED("cluster service restarted"),
  POWER_OFF("host lost power"),
  DELETED("deleted");

  private final String title;

  LifecycleStep(String title) {
    this.title = title;
  }

  /** Returns the step's title, used as a table heading. */
  public String title() {
    return title;
  }
}
