package io.rulemaker.rules.observe;

/**
 * An offline node, not in maintenance, on which a managed resource was last seen active
 * (specification ST-49).
 *
 * @param guest whether the node is a guest or bundle node
 * @param remote whether the node is a remote node that is not launched by a resource
 * @param connectionFailed whether the connection to the remote node failed
 * @param fencingEnabled the option {@code stonith-enabled}
 */
public record LostNode(
    boolean guest, boolean remote, boolean connectionFailed, boolean fencingEnabled) {}
