/** Stores and runs custom policies, and applies their conclusions. */
package io.rulemaker.scheduler.policy;
