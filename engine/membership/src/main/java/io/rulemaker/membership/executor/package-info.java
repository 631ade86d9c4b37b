/** The state machine of an executor, which is a node without a vote. */
@NullMarked
package io.rulemaker.membership.executor;

import org.jspecify.annotations.NullMarked;
