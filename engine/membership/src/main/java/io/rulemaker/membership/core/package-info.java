/** The components that a member has in every state: identity, disk, view, quorum and watchdog. */
package io.rulemaker.membership.core;
