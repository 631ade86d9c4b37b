package io.rulemaker.transport.jgroups;

import io.rulemaker.common.ThreadShortageException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.PerDestinationBundler;

/**
 * Stops the sender threads of all destinations that are not in the view. JGroups stops a thread
 * only once, shortly after its member has left, and a later retransmission starts it again. Each
 * restart of another node would therefore leak a thread and its queue.
 *
 * <p>This class is public because JGroups instantiates it by name.
 */
public final class PruningBundler extends PerDestinationBundler {
  private volatile View current;

  @Override
  public void viewChange(View view) {
    super.viewChange(view);
    current = view;
    // A node that is joining or merging is not in the view yet, so check again after a delay.
    List<Address> absent = dests.keySet().stream().filter(this::isAbsent).toList();
    if (!absent.isEmpty()) {
      transport
          .getTimer()
          .schedule(
              () -> removeLeftMembers(absent.stream().filter(this::isAbsent).toList()),
              remove_delay,
              TimeUnit.MILLISECONDS);
    }
  }

  /** JGroups would keep a queue whose thread has failed to start, and never send from it. */
  @Override
  public void doSend(Message message) throws Exception { // JGroups declares the generic Exception.
    try {
      super.doSend(message);
    } catch (ThreadShortageException e) {
      dests.remove(message.dest() == null ? NULL : message.dest());
      throw e;
    }
  }

  private boolean isAbsent(Address destination) {
    return destination != NULL && !current.containsMember(destination);
  }
}
