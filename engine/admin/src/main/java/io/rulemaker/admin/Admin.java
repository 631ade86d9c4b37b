package io.rulemaker.admin;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.change.IntegrityCheck;
import io.rulemaker.admin.change.PreviewOutdatedException;
import io.rulemaker.admin.change.RemoteChangeValidator;
import io.rulemaker.admin.change.WatchdogGuard;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.connection.TimeLimitedConnection;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The entry point of the admin API, for one caller and one connection. Operations return records
 * that Jackson can serialize, never print, and report failures with {@link AdminException}.
 *
 * <pre>{@code
 * Admin admin = new Admin(connection, Caller.local());
 * ChangeResult result = admin.apply(ResourceChanges.stop(List.of("web")), ChangeOptions.DEFAULT);
 * }</pre>
 */
public final class Admin {
  private final LiveConnection connection;
  private final Caller caller;
  private final Analyzer analyzer;

  /**
   * Creates a client. The connection must be authenticated as the caller; this class does not close
   * it.
   */
  public Admin(LiveConnection connection, Caller caller) {
    this(connection, caller, Analyzer.IN_PROCESS);
  }

  /** Creates a client that passes previews, validation and other analyses to an analyzer. */
  public Admin(LiveConnection connection, Caller caller, Analyzer analyzer) {
    this.connection = connection;
    this.caller = caller;
    this.analyzer = analyzer;
  }

  /** Returns a client that waits at most this long for each reply of the cluster. */
  public Admin withTimeout(Duration limit) {
    return new Admin(new TimeLimitedConnection(connection, limit), caller, analyzer);
  }

  /** Applies a change from {@link ResourceChanges}, {@link NodeChanges} or a similar class. */
  public ChangeResult apply(Change change, ChangeOptions options) {
    return apply(change, options, ChangeListener.NONE);
  }

  /** Applies a change and reports its progress. */
  public ChangeResult apply(Change change, ChangeOptions options, ChangeListener listener) {
    return ChangeContext.execute(change, connection, caller, analyzer, options, listener);
  }

  /**
   * Applies a change if it still has the effect that a dry run has predicted.
   *
   * @param previewId the {@link ChangeResult#previewId} of that dry run
   * @throws PreviewOutdatedException if the effect differs; it has the new preview
   */
  public ChangeResult applyConfirmed(
      Change change, String previewId, ChangeOptions options, ChangeListener listener) {
    return ChangeContext.executeConfirmed(
        change, previewId, connection, caller, analyzer, options, listener);
  }

  /**
   * Forwards a command of a remote client to the member. A configuration change is attributed to
   * the caller and, unless it is forced, validated as in {@link #apply}.
   */
  public Reply forward(Command command) {
    caller.requireOperator();
    if (!(command instanceof Command.ChangeConfiguration change)) {
      return connection.ask(command);
    }
    IntegrityCheck.require(() -> connection.state().cib(), change.configuration());
    Reply conflict =
        change.forced() ? null : analyze(new RemoteChangeValidator(connection.state(), change));
    if (conflict == null && !change.forced()) {
      WatchdogGuard.require(connection, connection.state(), change.configuration());
    }
    return conflict != null ? conflict : connection.ask(change.withOriginUser(caller.name()));
  }

  /** Returns the cluster status. Available to viewers. */
  public StatusView status() {
    return StatusView.of(connection.state());
  }

  /** Returns the queries for resources, nodes and votes. Available to viewers. */
  public ClusterQueries cluster() {
    return new ClusterQueries(connection);
  }

  /** Returns the queries that evaluate the current state with the active policies. */
  public SchedulerQueries scheduler() {
    return new SchedulerQueries(connection, caller, analyzer);
  }

  /** Returns the queries for the configuration. Requires the operator role. */
  public ConfigurationQueries configuration() {
    caller.requireOperator();
    return new ConfigurationQueries(connection);
  }

  /** Returns the queries for custom policies. */
  public PolicyQueries policies() {
    return new PolicyQueries(connection, caller, analyzer);
  }

  /** Returns the queries for past configurations, incidents and diagnostics. */
  public HistoryQueries history() {
    return new HistoryQueries(connection, caller);
  }

  /** Runs an analysis with this client's analyzer. */
  public <R> R analyze(Analysis<R> analysis) {
    return analyzer.run(analysis);
  }

  /** Returns the raw state including the whole CIB, as input for simulations and explanations. */
  public Reply.State state() {
    caller.requireOperator();
    return connection.state();
  }

  /**
   * Queries the power state of every node through the fence devices of this machine, and records
   * the outcome in the cluster.
   *
   * @param socket the socket of the node service, for agents that call the low-level tools
   * @param progress receives the result for each node as soon as it is known
   */
  public FenceCheck checkFencing(
      Path socket, Consumer<FenceCheck.NodeResult> progress, ChangeListener listener) {
    AtomicReference<FenceCheck> result = new AtomicReference<>();
    apply(
        context -> result.set(FenceChecker.run(context, socket, progress)),
        ChangeOptions.DEFAULT,
        listener);
    return result.get();
  }
}
