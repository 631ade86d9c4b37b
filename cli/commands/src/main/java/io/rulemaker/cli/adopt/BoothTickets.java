package io.rulemaker.cli.adopt;

import io.rulemaker.admin.AdoptedTickets;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cli.adopt.BoothSite.Held;
import io.rulemaker.cli.adopt.BoothSite.Lease;
import io.rulemaker.cli.adopt.BoothSite.NotHeld;
import io.rulemaker.cli.adopt.BoothSite.Unknown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Copies the tickets of booth in a handover, in either direction. booth writes a ticket only when
 * it renews or revokes it, and what it writes while no cluster manager runs is lost. The former CIB
 * therefore proves no grant, and booth must confirm each one.
 *
 * @param current supplies the CIB of the cluster manager that takes over
 * @param program runs a program, and throws if it fails
 * @param messages receives the reason why a ticket is not granted
 */
@NullMarked
public record BoothTickets(
    Supplier<Element> current, Consumer<String[]> program, Consumer<String> messages) {
  /** The attributes that belong to a grant. The others, such as standby, outlast it. */
  private static final Set<String> GRANT =
      Set.of("id", "granted", "last-granted", "expires", "owner", "term");

  /**
   * Returns why a handover of this site is unsafe; empty if it is safe. No cluster manager stops a
   * resource during a handover, but booth can grant its ticket to another site at any time.
   */
  public static List<String> risks(Element cib) {
    Set<String> stopping =
        cib.childrenOf("configuration", "constraints").stream()
            .flatMap(constraints -> constraints.children("rsc_ticket").stream())
            .filter(constraint -> !"freeze".equals(constraint.get("loss-policy")))
            .map(constraint -> constraint.get("ticket", ""))
            .collect(Collectors.toSet());
    return AdoptedTickets.ofBooth(cib).stream()
        .filter(state -> Booleans.isTrue(state.get("granted")) && stopping.contains(state.id()))
        .map(
            state ->
                ("booth has granted ticket '%s' to this site, and its loss during the handover would"
                        + " leave resources active at two sites: move the ticket to another site"
                        + " first")
                    .formatted(state.id()))
        .toList();
  }

  /**
   * Copies the tickets once the new cluster manager has found boothd. Its host has then been
   * switched, so its later revocations reach that manager.
   */
  public void copyFrom(Element former, int timeoutSeconds) {
    List<Element> states = AdoptedTickets.ofBooth(former);
    if (states.isEmpty()) {
      return;
    }
    if (!ConvergenceWaiter.poll(timeoutSeconds, () -> BoothSite.isActive(current.get()))) {
      messages.accept("The tickets of booth are not copied, because no booth resource is active");
      return;
    }
    for (Element state : states) {
      copy(state, granted -> BoothSite.lease(BoothSite.configurationFiles(former), granted));
    }
  }

  /** Copies one {@code ticket_state}. What the current CIB already has is newer. */
  void copy(Element former, Function<Element, Lease> booth) {
    Element now = AdoptedTickets.state(current.get(), former.id());
    Map<String, String> lasting = new TreeMap<>();
    former.forEachAttribute(lasting::put);
    lasting.keySet().removeIf(name -> GRANT.contains(name) || now.has(name));
    if (!lasting.isEmpty()) {
      update(former, List.of(), lasting);
    }
    if (!Booleans.isTrue(former.get("granted"))) {
      return;
    }
    Lease lease = booth.apply(former);
    boolean revoke = lease instanceof NotHeld && Booleans.isTrue(now.get("granted"));
    if (lease instanceof Held held && !now.has("granted")) {
      grant(former, held);
      // The grant may have overwritten a revocation that booth has written in the meantime.
      lease = booth.apply(former);
      revoke = !(lease instanceof Held);
    }
    if (revoke) {
      update(former, List.of("--revoke"), Map.of());
    }
    if (lease instanceof Unknown unknown) {
      messages.accept("Cannot confirm ticket " + former.id() + ": " + unknown.reason());
    } else if (lease instanceof NotHeld) {
      messages.accept("booth no longer grants ticket " + former.id() + " to this site");
    }
  }

  private void grant(Element former, Held held) {
    Map<String, String> values = new TreeMap<>();
    former.forEachAttribute(values::put);
    values.keySet().retainAll(Set.of("expires", "owner", "term"));
    held.expires().ifPresent(time -> values.put("expires", Long.toString(time.getEpochSecond())));
    update(former, List.of("--grant"), values);
  }

  private void update(Element ticket, List<String> options, Map<String, String> values) {
    List<String> command = new ArrayList<>(List.of("crm_ticket", "--force", "-t", ticket.id()));
    command.addAll(options);
    values.forEach((name, value) -> command.addAll(List.of("-S", name, "--attr-value=" + value)));
    program.accept(command.toArray(new String[0]));
  }
}
