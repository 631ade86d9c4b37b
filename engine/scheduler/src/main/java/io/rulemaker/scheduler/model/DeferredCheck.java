package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;

/**
 * A deferred comparison of the recorded and configured parameters of a bundle's connection, whose
 * address is not known until its container is assigned (BR-10.6).
 *
 * @param resource the connection
 * @param node the node where the operation was recorded
 * @param operation the history entry
 * @param lastFailure true if the entry is a failure, so that a parameter change clears the fail
 *     count instead of causing a restart
 */
public record DeferredCheck(
    Primitive resource, Node node, Element operation, boolean lastFailure) {}
