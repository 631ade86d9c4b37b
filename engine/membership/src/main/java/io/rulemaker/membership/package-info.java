/**
 * The inputs and outputs of a cluster node: messages, client commands and replies, as described in
 * {@code docs/design/protocol.md}. The subpackages contain the state machines.
 */
@NullMarked
package io.rulemaker.membership;

import org.jspecify.annotations.NullMarked;
