package io.rulemaker.cli.live;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.connection.LiveConnection;
import java.nio.file.Path;

/** Locates and connects to the member that commands talk to. */
@FunctionalInterface
public interface LiveConnector {

  /** Connects to the selected member; throws {@link AdminException} if it is unreachable. */
  LiveConnection open(MemberOptions member);

  /** Returns the file that {@code -f} has selected instead of a running cluster; null if none. */
  default Path file() {
    return null;
  }

  /** Returns a connector that operates on a file instead of a running cluster. */
  static LiveConnector onFile(Path file) {
    return new LiveConnector() {
      @Override
      public LiveConnection open(MemberOptions member) {
        return new FileCluster(file);
      }

      @Override
      public Path file() {
        return file;
      }
    };
  }

  /** Lets the connector take over a change. If it returns true, the command does not apply it. */
  default boolean takeOver(Change change, ChangeOptions options) {
    return false;
  }

  /** Returns the admin API on a connection, for the user who runs the command. */
  default Admin admin(LiveConnection connection) {
    return new Admin(connection, Caller.local());
  }
}
