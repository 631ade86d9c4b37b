package io.rulemaker.node.tools;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.BackgroundUpdates;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import java.util.List;
import java.util.concurrent.Executors;

/** Runs tools against the local member, with the access that each user has to it. */
public final class ServiceTools implements ToolServer.Handler {
  private final String node;
  private final MemberAccess members;
  private final Analyzer analyzer;
  private final BackgroundUpdates updates =
      new BackgroundUpdates(
          Executors.newSingleThreadExecutor(task -> new DaemonThread(task, "dampened-attributes")));

  private record LocalMember(Admin admin, String localNode, BackgroundUpdates backgroundUpdates)
      implements LiveCluster {}

  public ServiceTools(String node, MemberAccess members, Analyzer analyzer) {
    this.node = node;
    this.members = members;
    this.analyzer = analyzer;
  }

  @Override
  public int run(String user, List<String> words, CallingProcess process) {
    if (!Tools.names().contains(words.get(0))) {
      process.requireOwnProcess(); // the installed program may be newer than the running service
    }
    Caller caller = new Caller(user, Caller.Role.OPERATOR);
    Admin admin = new Admin(members.forUser(user).connection(), caller, analyzer);
    List<String> arguments = words.subList(1, words.size());
    return Tools.run(
        new Invocation(words.get(0), arguments, process, new LocalMember(admin, node, updates)));
  }
}
