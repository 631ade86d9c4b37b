/** The shared components that the other leader packages depend on. */
package io.rulemaker.membership.leader.context;
