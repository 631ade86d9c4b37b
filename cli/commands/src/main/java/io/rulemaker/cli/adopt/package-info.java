/**
 * Examines clusters run by Corosync, Pacemaker or Heartbeat and determines which settings can be
 * carried over.
 */
package io.rulemaker.cli.adopt;
