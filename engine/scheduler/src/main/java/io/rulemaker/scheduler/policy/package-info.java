/** Stores and runs user policies, and applies their conclusions. */
package io.rulemaker.scheduler.policy;
