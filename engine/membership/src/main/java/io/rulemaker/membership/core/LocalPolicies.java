package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Holds this node's loaded custom policies and its pending checks of new policies. */
public final class LocalPolicies {
  private final Outbox out;
  private final Map<Long, Consumer<@Nullable String>> pendingChecks = new HashMap<>();
  private MemberInput.PoliciesLoaded loaded =
      new MemberInput.PoliciesLoaded(List.of(), new TreeMap<>(), 0, null);

  public LocalPolicies(Outbox out) {
    this.out = out;
  }

  public MemberInput.PoliciesLoaded loaded() {
    return loaded;
  }

  public void handleLoaded(MemberInput.PoliciesLoaded policies) {
    loaded = policies;
  }

  /** Checks whether this node can use policies; the callback receives the problem, or null. */
  public void check(Element policies, Consumer<@Nullable String> callback) {
    long request = out.nextRequestId();
    pendingChecks.put(request, callback);
    out.add(new MemberOutput.CheckPolicies(request, policies));
  }

  public void handleChecked(MemberInput.PoliciesChecked result) {
    Consumer<@Nullable String> callback = pendingChecks.remove(result.requestId());
    if (callback != null) {
      callback.accept(result.problem());
    }
  }
}
