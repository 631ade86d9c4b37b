package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cluster manager that can be installed on the hosts of a lab. */
public interface ClusterStack extends AutoCloseable {
  /** Returns the name for reports. */
  String name();

  /**
   * Sets how long a node may be silent before it is considered lost, instead of the manager's
   * default. Call it before {@link #install}.
   *
   * @return this stack
   */
  ClusterStack lossDetection(Duration timeout);

  /** Writes the settings on all hosts and installs the manager as their cluster service. */
  void install(Lab lab) throws LabException;

  /** Replaces the {@code configuration} element of the CIB, with a command on the given host. */
  void configure(Lab lab, String host, String configuration) throws LabException;

  /**
   * Returns whether the cluster is idle as seen by a host: it has a leader, all powered-on hosts
   * have joined, and no action is in progress.
   *
   * @param on the hosts that are powered on
   */
  boolean isSettled(Lab lab, String host, List<LabHost> on) throws LabException;

  /** Returns the leader as reported by a host. */
  String leader(Lab lab, String host) throws LabException;

  /** Moves a resource to a node; returns once the command has been accepted. */
  void move(Lab lab, String host, String resource, String node) throws LabException;

  /** Removes the constraints created by {@link #move}. */
  void clearMove(Lab lab, String host, String resource) throws LabException;

  /** Returns the status, as the XML of {@code crm_mon}. */
  String status(Lab lab, String host) throws LabException;

  /** Adds resources and constraints, given in crmsh syntax, to the configuration. */
  void load(Lab lab, String host, String text) throws LabException;

  /** Changes a parameter of a resource, which may be running. */
  void setParameter(Lab lab, String host, String resource, String name, String value)
      throws LabException;

  /** Puts a node in standby or brings it back online. */
  void standby(Lab lab, String host, String node, boolean standby) throws LabException;

  /** Cleans up all failures. */
  void cleanUp(Lab lab, String host) throws LabException;

  /**
   * Deletes resources, running or not, together with their constraints. Groups and clones are
   * listed before their members.
   */
  void delete(Lab lab, String host, List<String> resources) throws LabException;

  /** Stores a test marker in a cluster property. Returns true if the write was acknowledged. */
  boolean writeMarker(Lab lab, String host, String value) throws LabException;

  /**
   * Returns the number of message brokers into which tests can inject faults; 0 if there are none.
   */
  default int brokerCount() {
    return 0;
  }

  /** Returns whether the stack has a witness into which tests can inject faults. */
  default boolean hasWitness() {
    return false;
  }

  /** Returns whether hosts can be executors. */
  default boolean hasExecutors() {
    return false;
  }

  /** Returns shell scripts that collect diagnostics from a host, by output file name. */
  Map<String, String> diagnosticScripts();

  /** Returns the paths of the cluster service's log files on a host. */
  List<String> logs();

  /** Terminates the helper processes that run outside the hosts, such as brokers or a witness. */
  @Override
  default void close() throws LabException {}

  /** Reads the marker that {@link #writeMarker} stored; empty if the host does not report one. */
  Optional<String> readMarker(Lab lab, String host) throws LabException;
}
