package io.rulemaker.harness.lab.trial;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cluster manager that can be installed on the hosts of a lab. */
public interface ClusterStack extends AutoCloseable {
  /** Returns the name for reports, with the settings that affect the results. */
  String name();

  /**
   * Writes the cluster manager's settings on all hosts and installs it as each host's cluster
   * service.
   */
  void install(Lab lab) throws LabException;

  /**
   * Replaces the configuration.
   *
   * @param host on which the command runs
   * @param configuration the element {@code configuration} of a CIB
   */
  void configure(Lab lab, String host, String configuration) throws LabException;

  /**
   * Returns whether a host sees a leader and all powered-on hosts, and no action is in progress.
   *
   * @param on the hosts that are powered on
   */
  boolean isSettled(Lab lab, String host, List<LabHost> on) throws LabException;

  /** Returns the leader as reported by a host; the host's own name if it reports none. */
  String leader(Lab lab, String host) throws LabException;

  /** Moves a resource to a node; returns once the command has been accepted. */
  void move(Lab lab, String host, String resource, String node) throws LabException;

  /** Removes the constraints created by {@link #move}. */
  void clearMove(Lab lab, String host, String resource) throws LabException;

  /** Returns the status, as the XML of {@code crm_mon}. */
  String status(Lab lab, String host) throws LabException;

  /**
   * Adds resources and constraints to the configuration.
   *
   * @param text the definitions, in crmsh syntax
   */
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

  /**
   * Writes a marker value into the configuration.
   *
   * @return whether the cluster acknowledged the change
   */
  boolean mark(Lab lab, String host, String value) throws LabException;

  /** Returns the number of message brokers that tests can fail; 0 if there are none. */
  default int brokers() {
    return 0;
  }

  /** Kills the given number of brokers, choosing different ones on each call. */
  default void killBrokers(int count) throws LabException {
    throw new LabException(name() + " has no brokers");
  }

  /** Starts the killed brokers again. */
  default void startBrokers() throws LabException {
    throw new LabException(name() + " has no brokers");
  }

  /** Returns whether there is a witness that tests can fail. */
  default boolean hasWitness() {
    return false;
  }

  /** Returns the process of the witness. */
  default ProcessHandle witness() throws LabException {
    throw new LabException(name() + " has no witness");
  }

  /** Starts the witness again. */
  default void startWitness() throws LabException {
    throw new LabException(name() + " has no witness");
  }

  /** Returns whether hosts can be executors. */
  default boolean hasExecutors() {
    return false;
  }

  /**
   * Returns shell scripts that collect diagnostics from a host after a failure, by output file
   * name.
   */
  Map<String, String> questions();

  /** Returns the paths of the cluster service's log files on a host. */
  List<String> logs();

  /** Terminates the processes that run outside the hosts. */
  @Override
  default void close() throws LabException {}

  /** Returns the last marker value as seen by a host; empty if the host does not respond. */
  Optional<String> mark(Lab lab, String host) throws LabException;
}
