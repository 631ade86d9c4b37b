package io.rulemaker.cli.live;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.connection.LiveConnection;

/** Locates and connects to the member that commands talk to. */
@FunctionalInterface
public interface LiveConnector {

  /** Connects to the selected member; throws {@link AdminException} if it is unreachable. */
  LiveConnection open(MemberOptions member);

  /** Returns the admin API of the selected member, for the user of this process. */
  default Admin admin(MemberOptions member) {
    return new Admin(open(member), Caller.local());
  }
}
