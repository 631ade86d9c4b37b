package io.rulemaker.engine.member.configuration;

import io.rulemaker.engine.cib.Element;
import java.util.function.Consumer;

/**
 * A client's valid change that cannot be written until the peer of a two-node cluster is fenced.
 *
 * @param proposed the CIB with the change; it is on no disk
 * @param refusal withdraws the change and sends the client a reason; does nothing if the change no
 *     longer waits
 */
public record BlockedChange(Element proposed, Consumer<String> refusal) {}
