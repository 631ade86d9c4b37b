package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import java.util.function.Consumer;

/**
 * A client's valid change that cannot be written until the peer of a two-node cluster is fenced.
 *
 * @param proposed the CIB with the change applied; not persisted anywhere
 * @param refusal withdraws the change and sends the client a reason; does nothing if the change is
 *     no longer waiting
 */
public record BlockedChange(Element proposed, Consumer<String> refusal) {}
