/**
 * Replicates the configuration one change at a time. A change is committed once a quorum has
 * persisted it.
 */
package io.rulemaker.engine.member.configuration;
