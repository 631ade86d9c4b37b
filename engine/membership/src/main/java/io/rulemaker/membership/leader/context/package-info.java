/** The shared components that the other leader packages depend on. */
@NullMarked
package io.rulemaker.membership.leader.context;

import org.jspecify.annotations.NullMarked;
