package io.rulemaker.admin.status;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether an integration that receives messages can be reached by them. */
public enum ConnectionState {
  /** The broker responds, and the subscription is active. */
  CONNECTED,
  /** The HTTPS server of at least one member accepts requests for a webhook. */
  LISTENING,
  /** The first attempt to connect is in progress. */
  CONNECTING,
  DISCONNECTED,
  /** There is no leader, or it has not reported the state yet. */
  UNKNOWN;

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
