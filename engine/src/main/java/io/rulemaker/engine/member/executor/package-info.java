/**
 * Executors (non-voting nodes), and how a new leader learns their state before starting resources.
 */
package io.rulemaker.engine.member.executor;
