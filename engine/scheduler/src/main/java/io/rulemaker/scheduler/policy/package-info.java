/** Runs user policies: collects their facts and applies their conclusions. */
package io.rulemaker.scheduler.policy;
