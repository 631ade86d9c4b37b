package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.change.PreviewOutdatedException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;

/**
 * The options that all live-cluster commands share: the member to connect to and the output format.
 */
public class LiveSession {

  private final LiveConnector connector;
  private final LiveConnection connection;

  @Mixin public final Output output;
  @Mixin private final MemberOptions member = new MemberOptions();

  public LiveSession(Console console, LiveConnector connector) {

    this.output = new Output(console);
    this.connector = connector;
    this.connection = new ReconnectingConnection(() -> connector.open(member));
  }

  /** Returns the admin API of the selected member. The connection is opened on first use. */
  public Admin admin() {
    return connector.admin(connection);
  }

  /** Returns the file that {@code CIB_file} selects instead of a member; null if none. */
  public Path cibFile() {
    return member.cibFile();
  }

  /** Returns the socket of the local node service. */
  Path socket() {
    return member.socketPath();
  }

  /** Fails on a file, whose parameters could otherwise run programs or send secrets elsewhere. */
  void requireRunningCluster(String command) {
    if (connection.isOffline()) {
      throw INVALID_ARGUMENT.exception(
          "'%s' requires a running cluster: omit -f and unset CIB_file.", command);
    }
  }

  /** Applies a change and prints its result. */
  public void apply(Change change, ChangeOptions options) {
    if (!connector.takeOver(change, options)) {
      output.show(execute(change, options));
    }
  }

  /**
   * Applies a change and returns its result. In text format, prints each step as it completes; in
   * JSON format, prints nothing to standard output.
   */
  public ChangeResult execute(Change change, ChangeOptions options) {
    output.rejectXml();
    ChangeResult result = admin().apply(change, options, printer(options));
    printPrediction(result);
    return result;
  }

  private ChangeListener printer(ChangeOptions options) {
    String prefix = options.dryRun() ? "[dry run] " : "";
    return new ChangeListener(message -> output.progress(prefix + message), output.console::warn);
  }

  private void printPrediction(ChangeResult result) {
    if (result.dryRun() && result.changed()) {
      result.prediction().lines().forEach(output::progress);
    }
  }

  /** Shows what a change would do, and applies it if the user confirms that effect. */
  void applyAfterConfirmation(Change change, ChangeOptions options, String question) {
    if (connector.takeOver(change, options)) {
      return;
    }
    if (!output.isText()) {
      throw UNCONFIRMED.exception("Cannot prompt with this output format. Use --yes or --dry-run.");
    }
    ChangeResult preview =
        execute(change, ChangeOptions.DEFAULT.withDryRun(true).withForce(options.force()));
    output.show(preview);
    while (true) {
      output.console.confirm(question);
      try {
        output.show(admin().applyConfirmed(change, preview.previewId(), options, printer(options)));
        return;
      } catch (PreviewOutdatedException e) {
        preview = e.preview();
        output.console.warn(e.getMessage());
        preview.warnings().forEach(output.console::warn);
        printPrediction(preview);
      }
    }
  }

  void line(String text) {
    output.console.line(text);
  }
}
