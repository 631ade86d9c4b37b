/** The components of a leader that all its higher layers build on. */
package io.rulemaker.membership.leader.context;
