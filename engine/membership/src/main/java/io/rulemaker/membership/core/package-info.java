/** The components that a member has in every state: identity, disk, view, quorum and watchdog. */
@NullMarked
package io.rulemaker.membership.core;

import org.jspecify.annotations.NullMarked;
