package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;

/**
 * An entry of the failed-operations list (ST-32).
 *
 * @param key the operation's key as recorded
 * @param resource the ID of the resource or clone instance
 * @param node the node's name
 * @param xml the history entry
 */
public record FailedOperationEntry(String key, String resource, String node, Element xml) {}
